import { dateOf, dayMs, dayOf } from '../contracts/calendar/dates.ts';
import { instantOf, localAt } from '../contracts/calendar/zone.ts';
import type { DateRange } from './rules.ts';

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
