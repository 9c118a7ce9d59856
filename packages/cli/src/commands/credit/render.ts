import { locale, named, t } from '@perennial/cli-kit/language';
import {
  formatDuration,
  formatMoney,
  formatTime,
  formatValue,
  joined,
  labelled,
  paragraphs,
  versioned,
} from '@perennial/cli-kit/output/format';
import { dueText } from '@perennial/cli-kit/output/live';
import { facts, heading, table } from '@perennial/cli-kit/output/table';
import type { Credit, CreditDetail } from '@perennial/client/client';
import { concessionMessages } from '@perennial/messages/contracts/concession';
import { baseText, overrunText } from '../contract/sheet.ts';

const stateText = (state: Credit['state'], isDisputed = false): string =>
  joined(
    ' · ',
    named('creditState', state),
    isDisputed && state !== 'disputed' && named('creditState', 'disputed'),
  );

export const creditsTable = (credits: Credit[]): string =>
  table(
    credits.map(({ id, state, disputedByCustomer, level, clock, dueAt, overrunMs, amount, currency }) => ({
      credit: id,
      state: stateText(state, disputedByCustomer),
      level,
      clock: named('clock', clock),
      due: formatTime(dueAt),
      overrun: formatDuration(overrunMs),
      amount: formatMoney(amount, currency),
    })),
    ['credit', 'amount'],
  );

const evidenceText = (one: CreditDetail['evidence'][number], currency: string): string => {
  switch (one.kind) {
    case 'breach': {
      const overrun = `${heading('overrun')} ${formatDuration(one.overrunMs)}`;
      return joined(
        ' ',
        one.ticket,
        one.level,
        named('clock', one.clock),
        one.module,
        dueText(one.dueAt),
        overrun,
        one.availabilityPct !== undefined && `${one.availabilityPct} %`,
        one.event,
      );
    }
    case 'clause': {
      const amount = joined(' + ', baseText(one.clause, currency), overrunText(one.clause, currency));
      return labelled(`${one.contract} v${one.version} ${one.clause.id}`, amount);
    }
    case 'fee':
      return `${heading('annualFee')} ${formatMoney(one.annual, one.currency)}`;
    case 'cap':
      return labelled(
        one.period,
        `${formatMoney(one.usedBefore, currency)} / ${formatMoney(one.cap, currency)}`,
      );
    default:
      return formatValue(one);
  }
};

export const creditSheet = (credit: CreditDetail): string => {
  const { currency, capped, approval } = credit;
  return paragraphs(
    approval && concessionMessages(locale())('requested', { approval }),
    facts({
      credit: credit.id,
      state: stateText(credit.state, credit.disputedByCustomer),
      customer: credit.customer,
      contract: versioned(credit.contract),
      clause: credit.clause,
      ticket: credit.ticket,
      clock: `${credit.level} ${named('clock', credit.clock)}`,
      due: formatTime(credit.dueAt),
      overrun: formatDuration(credit.overrunMs),
      period: credit.month,
      amount: formatMoney(credit.amount, currency),
      beforeCaps: capped && formatMoney(credit.uncapped, currency),
      cappedPer: capped && t(`contract.per.${capped}`),
      alternative: credit.alternative?.note,
      guarantee: credit.guarantee,
      nextSteps: credit.next.join(' '),
    }),
    table(
      credit.evidence.map((one) => ({
        kind: named('creditEvidence', one.kind),
        evidence: evidenceText(one, currency),
      })),
    ),
    table(
      credit.history.map(({ at, actor, from, to, reason, settlement }) => ({
        time: formatTime(at),
        actor: actor.name ?? actor.id,
        oldState: named('creditState', from),
        newState: named('creditState', to),
        reason: reason ?? (typeof settlement === 'object' ? settlement.invoice : settlement),
      })),
    ),
  );
};
