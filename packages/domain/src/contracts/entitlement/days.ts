/** Work in days. */

import { addDays, dateAt, daysIn, later } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';
import { hourMs } from '../calendar/dates.ts';
import type { Interval } from '../calendar/intervals.ts';

/** Work that runs into the night and ends by 06:00 belongs to the day before. */
export const daySpanOf = (timeZone: string, { from, to }: Interval): DateRange => {
  const first = dateAt(timeZone, from);
  return { from: first, to: later(first, dateAt(timeZone, to - 6 * hourMs - 1)) };
};

/** A day counts once, however many of these fall on it. */
export const daysWorked = (timeZone: string, visits: readonly Interval[]): number => {
  const spans = visits.map((one) => daySpanOf(timeZone, one));
  return new Set(
    spans.flatMap((span) => Array.from({ length: daysIn(span) }, (_, i) => addDays(span.from, i))),
  ).size;
};

/** For work that is recorded by its hours: eight make a day, and a started day counts whole. */
export const daysOfHours = (hours: number): number => Math.max(1, Math.ceil(hours / 8));
