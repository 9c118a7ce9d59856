/** Moves a contract's dated clauses to a later term. */

import { addDays, addMonths, daysIn, includes } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';
import type { ObligationsClause } from '../obligation/rules.ts';
import { nextReminder } from './other-clause/reminder.ts';
import { sharesOfYear } from './payment/shares.ts';
import type { ContractDraft, ContractOf, HoursRef, OtherClause, PaymentShare } from './rules.ts';

/** The phases that are in force on `day` apply for the whole of `term`, and the others not at all. */
export const carriedOver = <C extends ContractOf<HoursRef>>(
  contract: C,
  day: string,
  { from, to }: DateRange,
): C => ({
  ...contract,
  phases: (contract.phases ?? [])
    .filter((phase) => includes(phase, day))
    .map((phase) => ({ ...phase, from, to })),
});

/** The dates of the last year repeat. */
const everyYear = ({ schedule = {}, ...rest }: ObligationsClause, year: DateRange): ObligationsClause => {
  const repeated = Object.entries(schedule).map(([kind, { dates = [], ...clause }]) => {
    const days = dates
      .filter((date) => date.length === 5 || includes(year, date))
      .map((date) => date.slice(-5).replace('02-29', '02-28'));
    return [kind, days.length === 0 ? clause : { ...clause, dates: [...new Set(days)] }];
  });
  return { ...rest, schedule: Object.fromEntries(repeated) };
};

/** The shares of the last year repeat, as long after the start as they were. */
const movedShares = (current: ContractDraft, year: DateRange, from: string): PaymentShare[] => {
  const isWholeYear = addMonths(year.from, 12) === from;
  return sharesOfYear(current, year).map(({ on, milliPct }) => ({
    on: isWholeYear ? addMonths(on, 12) : addDays(on, daysIn({ from: year.from, to: from }) - 1),
    milliPct,
  }));
};

/** A repeating reminder keeps its rhythm. A single one comes a year later, unless that is before the new term. */
const movedClause = ({ reminder, ...clause }: OtherClause, from: string): OtherClause => {
  const on = reminder && nextReminder(reminder.every ? reminder : { on: addMonths(reminder.on, 12) }, from);
  return on ? { ...clause, reminder: { ...reminder, on } } : clause;
};

/** `year` is the last one of `current`. The phases and the payment schedule may be empty, which a file does not allow. */
export const movedToTerm = (
  current: ContractDraft,
  year: DateRange,
  { from, to }: DateRange,
): ContractDraft => {
  const { obligations, otherClauses } = current;
  return {
    ...carriedOver(current, year.to, { from, to }),
    from,
    to,
    ...(obligations && { obligations: everyYear(obligations, year) }),
    paymentSchedule: movedShares(current, year, from),
    ...(otherClauses && { otherClauses: otherClauses.map((clause) => movedClause(clause, from)) }),
  };
};
