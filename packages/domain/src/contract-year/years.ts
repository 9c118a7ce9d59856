/** Divides a contract's term into years and months. They start on the day of the month on which the term does. */
import { dateOf, dayMs, dayOf } from '../calendar/dates.ts';
import { instantOf, localAt } from '../calendar/zone.ts';
import { type DateRange, yearId } from './rules.ts';

export type Term = DateRange & { id: string; timeZone: string };

/** `endsAt` is the first instant after `to`. */
export type YearSpan = DateRange & { id: string; startsAt: number; endsAt: number };

const dayNumber = (date: string): number => dayOf(date) ?? Number.NaN;

export const addDays = (date: string, days: number): string => dateOf(dayNumber(date) + days);

export const daysIn = ({ from, to }: DateRange): number => dayNumber(to) - dayNumber(from) + 1;

/** A day that the month lacks becomes the first of the next month, so a year from 29 February ends on 28 February. */
export const addMonths = (date: string, months: number): string => {
  const [year = 0, month = 1, day = 1] = date.split('-').map(Number);
  return dateOf(Math.min(Date.UTC(year, month - 1 + months, day), Date.UTC(year, month + months, 1)) / dayMs);
};

export const earlier = (a: string, b: string): string => (a < b ? a : b);
export const later = (a: string, b: string): string => (a > b ? a : b);

export const includes = ({ from, to }: DateRange, date: string): boolean => from <= date && date <= to;

export const instantOn = (timeZone: string, date: string, hour = 0): number =>
  instantOf(timeZone, dayNumber(date) * dayMs + hour * 3_600_000);

export const dateAt = (timeZone: string, at: number): string =>
  dateOf(Math.floor(localAt(timeZone, at) / dayMs));

/** Consecutive periods of so many months. The last one may be shorter. */
export const periodsOf = ({ from, to }: DateRange, months: number): DateRange[] => {
  const periods: DateRange[] = [];
  // A term may end on 9999-12-31, after which dates no longer sort as text.
  for (let start = from, i = 1; start <= to && start < '9998'; i += 1) {
    const next = addMonths(from, i * months);
    periods.push({ from: start, to: earlier(addDays(next, -1), to) });
    start = next;
  }
  return periods;
};

export const spanOf = (timeZone: string, { from, to }: DateRange) => ({
  startsAt: instantOn(timeZone, from),
  endsAt: instantOn(timeZone, addDays(to, 1)),
});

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
