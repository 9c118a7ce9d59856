/** Which years a calendar has holiday data for, and which due dates depend on a year that it lacks. */
import type { Hours } from '../sla/policy/rules.ts';
import { dayMs, dayOf } from './dates.ts';
import type { CalendarLookup, StoredSpec } from './hours.ts';
import type { Calendar } from './rules.ts';
import { localAt } from './zone.ts';

/** Administrators are warned from this many days before the holiday data ends. */
export const holidayWarningDays = 60;

const yearOf = (date: string): number => Number(date.slice(0, 4));
const yearAt = (tz: string, at: number): number => new Date(localAt(tz, at)).getUTCFullYear();

/**
 * The years of the calendar's holiday notices, ascending; without notices, the years of its own dated holidays. A
 * company holiday entered beside the notices says nothing about that year's public holidays, so it does not count.
 */
const holidayYears = ({ sources, spec }: Calendar): number[] => {
  const years =
    sources.length > 0 ? sources.map(({ year }) => year) : spec.holidays.map(({ date }) => yearOf(date));
  return [...new Set(years)].sort((a, b) => a - b);
};

/** The spec as a `CalendarLookup` returns it. */
export const storedSpec = (calendar: Calendar): StoredSpec => {
  const years = holidayYears(calendar);
  return years.length === 0 ? calendar.spec : { ...calendar.spec, holidayYears: years };
};

/**
 * The years between a clock's start and due instant (epoch ms) that its calendar has no holiday data for. If there are
 * any, the due date is provisional. Always empty for hours that ignore holidays, such as 24x7.
 */
export const missingHolidayYears = (
  { hours, startedAt, dueAt }: { hours: Hours; startedAt: number; dueAt: number | null },
  calendars: CalendarLookup,
): number[] => {
  const spec = hours.kind === 'calendar' ? calendars(hours.id, hours.version) : undefined;
  const known = spec?.holidayYears;
  if (!spec || !known || dueAt === null) return [];
  const first = yearAt(spec.tz, startedAt);
  // A clock that is due at 24:00 on 31 December counts no time in the next year.
  const last = yearAt(spec.tz, Math.max(startedAt, dueAt - 1));
  return Array.from({ length: last - first + 1 }, (_, i) => first + i).filter(
    (year) => !known.includes(year),
  );
};

export type HolidayCoverage = {
  /** The last date with holiday data, `YYYY-12-31`. */
  endsOn: string;
  /** The year whose holidays have to be imported next. */
  missingYear: number;
  /** Days from today (in the calendar's time zone) to `endsOn`; negative once it has passed. */
  daysLeft: number;
  /** True from `holidayWarningDays` before `endsOn`, and afterwards. */
  expiring: boolean;
};

/** Where the holiday data ends, at the first gap from `now` (epoch ms); undefined for a calendar without dated holidays. */
export const holidayCoverage = (calendar: Calendar, now: number): HolidayCoverage | undefined => {
  const known = holidayYears(calendar);
  if (known.length === 0) return undefined;
  const { tz } = calendar.spec;
  let missingYear = yearAt(tz, now);
  while (known.includes(missingYear)) missingYear += 1;
  const endsOn = `${known.findLast((year) => year < missingYear) ?? missingYear - 1}-12-31`;
  const daysLeft = (dayOf(endsOn) ?? 0) - Math.floor(localAt(tz, now) / dayMs);
  return { endsOn, missingYear, daysLeft, expiring: daysLeft <= holidayWarningDays };
};
