import type { CreditCommand } from '@perennial/domain/contracts/credit/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import { contractSummaryMessages } from '@perennial/messages/contracts/contract-summary';
import { amountText, signedAmountText } from '@perennial/messages/format/money';
import { listText } from '@perennial/messages/format/name';
import { formatInstant, timeText } from '@perennial/messages/format/time';
import type { ConcessionDraft } from '@perennial/store/contracts/concession/port';
import type { CreditRecord } from '@perennial/store/contracts/credit/port';
import { type Describe, textsOf } from './texts.ts';

/** Waiving a credit, or taking its alternative instead of the money. */
export const creditConcession = (
  { id, customer, contract, currency, timeZone, credit }: CreditRecord,
  command: CreditCommand,
): ConcessionDraft => {
  const { state, amount, dueAt, alternative } = credit;
  const isChoice = command.name === 'choose' && alternative;
  const describe: Describe = (t, locale) => {
    const facts = {
      id,
      amount: signedAmountText(amount, currency, locale),
      time: formatInstant(dueAt, timeZone),
    };
    return {
      title: t('creditTitle', { id }),
      lines: [isChoice ? t('choose', { ...facts, note: alternative.note }) : t('waive', facts)],
    };
  };
  const tickets = credit.evidence.flatMap((one) => (one.kind === 'breach' && !one.site ? one.ticket : []));
  const summary = summarize(contractSummaryMessages, (t, common, locale) => ({
    title: t('credit.title'),
    request: t('credit.request', { time: timeText(dueAt, timeZone, locale) }),
    changes: [
      isChoice && t('credit.instead', { note: alternative.note }),
      tickets.length > 0 && t('credit.tickets', { list: listText(tickets, locale) }),
      command.reason && common('reason', { text: command.reason }),
    ],
    money: [t('credit.money', { amount: amountText(amount, currency, locale) })],
    time: [common('atOnce')],
    risk: [t('credit.risk')],
    unchecked: [],
    refusal: [t('credit.refusal')],
  }));
  return {
    summary,
    kind: 'credit',
    change: { id, command, state, amount },
    customer,
    contract,
    about: id,
    cost: { amount, currency },
    affects: { from: dueAt, to: dueAt },
    reason: command.reason,
    ...textsOf(describe, command.reason),
  };
};
