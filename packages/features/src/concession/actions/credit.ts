import { formatInstant } from '@perennial/compose/format';
import type { CreditCommand } from '@perennial/domain/credit/rules';
import { moneyText } from '@perennial/messages/money';
import type { ConcessionDraft } from '@perennial/store/concession/port';
import type { CreditRecord } from '@perennial/store/ports';
import { type Describe, textsOf } from './texts.ts';

/** Waiving a credit, or taking its alternative instead of the money. */
export const creditConcession = (
  { id, customer, contract, currency, timeZone, credit }: CreditRecord,
  command: CreditCommand,
): ConcessionDraft => {
  const { state, amount, dueAt, alternative } = credit;
  const describe: Describe = (t, locale) => {
    const facts = { id, amount: moneyText(amount, currency, locale), time: formatInstant(dueAt, timeZone) };
    const isChoice = command.name === 'choose' && alternative;
    return {
      title: t('creditTitle', { id }),
      lines: [isChoice ? t('choose', { ...facts, note: alternative.note }) : t('waive', facts)],
    };
  };
  return {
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
