/** The part of the annual fee that falls on a range of days. */
import { monthsPer, overlapOf, type PeriodTerms, prorate } from '../../contracts/contract/periods.ts';
import { addDays, addMonths, daysIn } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';

/** An annual fee in minor units, and the first day on which it applies. */
export type FeeStep = { from: string; annual: number };

/** The twelve months of a year add up to `annual` exactly. */
const feeOfMonth = (annual: number, index: number): number => {
  const through = (months: number): bigint => (BigInt(annual) * BigInt(months)) / 12n;
  const inYear = index % monthsPer.year;
  return Number(through(inYear + 1) - through(inYear));
};

/**
 * Each month from the contract's start costs a twelfth of the fee in force, spread over its days. Any ranges that
 * divide a year therefore add up to that year's fee. `steps` are in ascending order.
 */
export const feeOver = (terms: PeriodTerms, steps: readonly FeeStep[], range: DateRange): number => {
  const days = overlapOf(range, terms);
  if (days.to < days.from) return 0;
  let total = 0;
  // No month has more than 31 days, so this skips none of the range.
  let index = Math.floor((daysIn({ from: terms.from, to: days.from }) - 1) / 31);
  // A term may end on 9999-12-31, after which dates no longer sort as text.
  for (let from = addMonths(terms.from, index); from <= days.to && from < '9998'; index += 1) {
    const month = { from, to: addDays(addMonths(terms.from, index + 1), -1) };
    for (const [i, step] of steps.entries()) {
      const next = steps[i + 1];
      const part = overlapOf(overlapOf(month, days), {
        from: step.from,
        to: next ? addDays(next.from, -1) : month.to,
      });
      if (part.from <= part.to) total += prorate(feeOfMonth(step.annual, index), month, part);
    }
    from = addDays(month.to, 1);
  }
  return total;
};
