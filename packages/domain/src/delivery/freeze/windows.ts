/**
 * When a site may be worked on. Workflows ask through a local activity: time zones are the host's, so the answer belongs
 * into their history.
 */
import { dayMs, timeOf, weekdayOf } from '../../contracts/calendar/dates.ts';
import { dayOfLocal } from '../../contracts/calendar/day-plan.ts';
import { type Interval, mergeIntervals } from '../../contracts/calendar/intervals.ts';
import { weekdays } from '../../contracts/calendar/rules.ts';
import { instantsWithin, localAt, stretchesOf } from '../../contracts/calendar/zone.ts';
import { runningSpans } from '../../contracts/sla/count/rules.ts';
import { frozenSpans } from './frozen.ts';
import type { MaintenanceWindows, OpenWindow, SiteSchedule } from './rules.ts';

export type Passing = {
  /** An emergency is signed for: freezes that let one in do not hold. */
  emergency?: boolean;
};

/** The weekly windows that begin on a date, as instants; a wall time the clock repeats is open both times. */
const onDay = ({ timeZone, weekly }: MaintenanceWindows, day: number): Interval[] => {
  const midnight = day * dayMs;
  const name = weekdays[weekdayOf(day)];
  return weekly
    .filter(({ days }) => days.some((one) => one === name))
    .map(({ from, to }) => [timeOf(from), timeOf(to)] as const)
    .flatMap(([from, to]) =>
      instantsWithin(
        stretchesOf(timeZone, new Date(midnight).getUTCFullYear()),
        midnight + from,
        midnight + (from < to ? to : to + dayMs),
      ),
    )
    .map(([from, to]) => ({ from, to }));
};

const agreed = (windows: MaintenanceWindows, from: number, to: number): Interval[] => {
  const [first, last] = [from, to].map((at) => dayOfLocal(localAt(windows.timeZone, at)));
  const all = [...windows.extra];
  // The day before may have a window that ends in this one.
  for (let day = (first ?? 0) - 1; day <= (last ?? 0); day += 1) all.push(...onDay(windows, day));
  return mergeIntervals(all)
    .map((span) => ({ from: Math.max(span.from, from), to: Math.min(span.to, to) }))
    .filter((span) => span.from < span.to);
};

/**
 * The stretches of [from, to) in which a site may be worked on, clipped to it, in order and apart. None touches a freeze.
 * @throws DomainError `request.invalid` for a calendar that is not there, or an unknown time zone.
 */
export const openWindows = (
  schedule: SiteSchedule,
  from: number,
  to: number,
  { emergency = false }: Passing = {},
): OpenWindow[] => {
  if (to <= from) return [];
  const freezes = emergency ? schedule.freezes.filter((freeze) => !freeze.emergency) : schedule.freezes;
  const frozen = frozenSpans({ ...schedule, freezes }, from, to).map((span) => ({
    from: span.from,
    to: span.to,
  }));
  return agreed(schedule.windows, from, to).flatMap((window) =>
    runningSpans(window.from, frozen).flatMap((open): OpenWindow[] => {
      if (open.from >= window.to) return [];
      return open.to !== undefined && open.to < window.to
        ? [{ from: open.from, to: open.to, endsWith: 'freeze' }]
        : [{ from: open.from, to: window.to, endsWith: 'window' }];
    }),
  );
};

/** Looked through in turn; who finds no window within the last of them has none. */
const horizons = [35 * dayMs, 400 * dayMs];

/**
 * The first window that has `needMs` left from `from` on; one that is open already begins at `from`. Undefined where none
 * has within 400 days, which is to say that the site's windows are too short or its freezes too long.
 * @throws DomainError as `openWindows`
 */
export const nextWindow = (
  schedule: SiteSchedule,
  from: number,
  needMs: number,
  passing: Passing = {},
): OpenWindow | undefined => {
  for (const horizon of horizons) {
    const found = openWindows(schedule, from, from + horizon, passing).find(
      (window) => window.to - window.from >= needMs,
    );
    // What reaches the horizon may go on behind it.
    if (found && (found.to < from + horizon || horizon === horizons.at(-1))) return found;
  }
  return undefined;
};
