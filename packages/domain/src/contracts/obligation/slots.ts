import { addDays, daysIn, includes } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';
import { splitRange } from '../contract/periods.ts';
import type { Contract } from '../contract/rules.ts';
import type { PlannedObligation } from './rules.ts';

export type Slot = Omit<PlannedObligation, 'id' | 'kind' | 'owner'>;

export const monthsOf = { 'month': 1, 'quarter': 3, 'half-year': 6, 'year': 12 } as const;

/** A period of less than half the usual length owes nothing, and two halves at the ends of a year owe once. */
export const periodicSlots = (
  year: DateRange,
  months: number,
  terms: Pick<Contract, 'from' | 'periods'> = year,
): Slot[] =>
  splitRange(terms, months, year)
    .filter((period) => daysIn(period) >= months * 15)
    .slice(0, 12 / months)
    .map((period) => ({ ...period, dueOn: period.to }));

/** Each date's period starts after the date before it. */
export const datedSlots = (year: DateRange, dates: readonly string[]): Slot[] => {
  const inYear = dates
    .flatMap((date) =>
      date.length > 5 ? date : [year.from, year.to].map((end) => `${end.slice(0, 4)}-${date}`),
    )
    .filter((date) => includes(year, date));
  const sorted = [...new Set(inYear)].sort();
  return sorted.map((dueOn, i) => {
    const before = sorted[i - 1];
    return { from: before ? addDays(before, 1) : year.from, to: dueOn, dueOn };
  });
};
