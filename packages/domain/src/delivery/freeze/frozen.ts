/** When freezes hold: each rule as the stretches of time it covers. */

import { msg } from '@perennial/messages/message';
import { dayMs, dayOf } from '../../contracts/calendar/dates.ts';
import { dayOfLocal } from '../../contracts/calendar/day-plan.ts';
import { businessHours } from '../../contracts/calendar/hours.ts';
import type { BusinessHours } from '../../contracts/calendar/rules.ts';
import { instantOf, localAt } from '../../contracts/calendar/zone.ts';
import { DomainError } from '../../errors.ts';
import type { Freeze, FreezeWhen, FrozenSpan, SiteSchedule, Span } from './rules.ts';

type Around = { before: number; after: number };

/** The midnight that begins the date of `at`, or one later. Reckoned by date: a clock may skip or repeat what is near it. */
const midnight = (tz: string, at: number, daysLater: 0 | 1): number =>
  instantOf(tz, (dayOfLocal(localAt(tz, at)) + daysLater) * dayMs);

/** From the midnight that begins the `before`th working day ahead to the one that ends the `after`th behind. */
const widened = (hours: BusinessHours, tz: string, { from, to }: Span, { before, after }: Around): Span => ({
  from: midnight(tz, hours.addDays(from, -before), 0),
  to: midnight(tz, hours.addDays(to - 1, after), 1),
});

const monthEnds = (hours: BusinessHours, tz: string, around: Around, within: Span): Span[] => {
  const first = new Date(localAt(tz, within.from));
  const turn = (months: number): Span => {
    const at = instantOf(tz, Date.UTC(first.getUTCFullYear(), first.getUTCMonth() + months, 1));
    return widened(hours, tz, { from: at, to: at }, around);
  };
  const out: Span[] = [];
  // However many working days are asked for: a later turn never begins or ends its freeze earlier.
  for (let n = 0, span = turn(n); span.to > within.from; n -= 1, span = turn(n)) out.unshift(span);
  for (let n = 1, span = turn(n); span.from < within.to; n += 1, span = turn(n)) out.push(span);
  return out;
};

const holidays = (
  hours: BusinessHours,
  tz: string,
  { minDays, ...around }: Around & { minDays: number },
  within: Span,
): Span[] => {
  // From one working day to another, so that no holiday is seen in part.
  const closed = hours.closed(
    hours.addDays(within.from, -around.after - 1),
    hours.addDays(within.to, around.before + 1),
  );
  const runs: { first: number; days: number; holiday: boolean }[] = [];
  for (const { date, kind } of closed) {
    const day = dayOf(date) ?? Number.NaN;
    const holiday = kind === 'holiday' || kind === 'annual-holiday';
    const last = runs.at(-1);
    if (last && day === last.first + last.days) {
      last.days += 1;
      last.holiday ||= holiday;
    } else runs.push({ first: day, days: 1, holiday });
  }
  return runs
    .filter((run) => run.holiday && run.days >= minDays)
    .map(({ first, days }) => ({
      from: instantOf(tz, first * dayMs),
      to: instantOf(tz, (first + days) * dayMs),
    }))
    .map((run) => widened(hours, tz, run, around));
};

/** The instant a span's end names: a date is a day by the site's wall clock. */
const instantFrom = (text: string, timeZone: string, daysLater: 0 | 1): number => {
  const day = dayOf(text);
  return day === undefined ? Date.parse(text) : instantOf(timeZone, (day + daysLater) * dayMs);
};

const spansOf = (when: FreezeWhen, { windows, calendars }: SiteSchedule, within: Span): Span[] => {
  if (when.kind === 'span')
    return [
      { from: instantFrom(when.from, windows.timeZone, 0), to: instantFrom(when.to, windows.timeZone, 1) },
    ];
  const calendar = calendars.find(({ id }) => id === when.calendar);
  if (!calendar) throw new DomainError('request.invalid', msg('calendar.notFound', { id: when.calendar }));
  const { id, version, spec } = calendar;
  const hours = businessHours({ kind: 'calendar', id, version }, () => spec);
  return when.kind === 'month-end'
    ? monthEnds(hours, spec.tz, when, within)
    : holidays(hours, spec.tz, when, within);
};

const frozenBy = (freeze: Freeze, schedule: SiteSchedule, within: Span): FrozenSpan[] =>
  spansOf(freeze.when, schedule, within)
    .filter(({ from, to }) => from < to && from < within.to && within.from < to)
    .map((span) => ({ ...span, freeze: freeze.id }));

/**
 * Every time a freeze holds that [from, to) touches, whole, by its beginning; several may hold at once.
 * @throws DomainError `request.invalid` for a calendar that is not there, or has too few working days.
 */
export const frozenSpans = (schedule: SiteSchedule, from: number, to: number): FrozenSpan[] =>
  schedule.freezes
    .flatMap((freeze) => frozenBy(freeze, schedule, { from, to }))
    .toSorted((a, b) => a.from - b.from);
