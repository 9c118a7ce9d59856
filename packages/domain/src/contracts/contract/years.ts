import { addDays, addMonths, dateAt, earlier, periodsOf, spanOf } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';
import { yearId } from '../obligation/rules.ts';

export type Term = DateRange & { id: string; timeZone: string };

/** `endsAt` is the first instant after `to`. */
export type YearSpan = DateRange & { id: string; startsAt: number; endsAt: number };

/** Of an open-ended term, the first 100. */
export const yearRangesOf = ({ from, to }: DateRange): DateRange[] =>
  periodsOf({ from, to: from < '9800' ? earlier(to, addDays(addMonths(from, 1_200), -1)) : to }, 12);

const yearSpan = (term: Term, range: DateRange): YearSpan => ({
  id: yearId(term.id, range),
  ...range,
  ...spanOf(term.timeZone, range),
});

export const yearsOf = (term: Term): YearSpan[] => yearRangesOf(term).map((range) => yearSpan(term, range));

export const findYear = (term: Term, id: string): YearSpan | undefined => {
  const range = yearRangesOf(term).find((one) => yearId(term.id, one) === id);
  return range && yearSpan(term, range);
};

/** A year is planned this long before it starts. */
const leadDays = 30;

/** The running year, and one that is about to start. */
export const currentYearIds = (term: Term, now: number): string[] => {
  const today = dateAt(term.timeZone, now);
  const horizon = addDays(today, leadDays);
  return yearRangesOf(term)
    .filter(({ from, to }) => from <= horizon && today <= to)
    .map((range) => yearId(term.id, range));
};
