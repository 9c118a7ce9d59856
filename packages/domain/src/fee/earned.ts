/** The part of the annual fee that falls on a range of days. */
import { monthsPer, type PeriodTerms, periodsIn, prorate } from '../contract/periods.ts';
import { addDays, earlier, later } from '../time/dates.ts';
import type { DateRange } from '../time/rules.ts';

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
  const months = periodsIn({ ...terms, periods: 'contract' }, 'month', { from: terms.from, to: range.to });
  let total = 0;
  for (const [index, month] of months.entries())
    for (const [i, step] of steps.entries()) {
      const next = steps[i + 1];
      const from = later(later(month.from, range.from), step.from);
      const to = earlier(earlier(month.to, range.to), next ? addDays(next.from, -1) : month.to);
      if (from <= to) total += prorate(feeOfMonth(step.annual, index), month.whole, { from, to });
    }
  return total;
};
