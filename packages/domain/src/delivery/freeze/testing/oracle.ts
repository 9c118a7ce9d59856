/**
 * When a site may be worked on, said the slow way: what the platform's wall clock reads at an instant is looked up in the
 * windows and freezes as written, date by date. Good for windows of whole quarters, and calendars open within the day.
 */
import { dayMs, dayOf, weekdayOf } from '../../../contracts/calendar/dates.ts';
import { type CalendarSpec, weekdays } from '../../../contracts/calendar/rules.ts';
import { wallAt } from '../../../contracts/calendar/testing/oracle.ts';
import type { Freeze, FreezeWhen, MaintenanceWindows, SiteSchedule } from '../rules.ts';

const inWindow = ({ timeZone, weekly, extra }: MaintenanceWindows, at: number): boolean => {
  const { weekday, time } = wallAt(timeZone, at);
  const yesterday = weekdays.find((_, i) => weekdays[(i + 1) % 7] === weekday);
  const isOn = (days: string[], day = '') => days.includes(day);
  return (
    extra.some(({ from, to }) => from <= at && at < to) ||
    weekly.some(({ days, from, to }) =>
      from < to
        ? isOn(days, weekday) && from <= time && time < to
        : (isOn(days, weekday) && from <= time) || (isOn(days, yesterday) && time < to),
    )
  );
};

/** Dates as day numbers. */
type Days = { isHoliday: (day: number) => boolean; isWorkingDay: (day: number) => boolean };

const daysOf = (spec: CalendarSpec): Days => {
  const holidays = new Set(spec.holidays.map(({ date }) => dayOf(date)));
  const special = new Set(spec.specialDays.map(({ date }) => dayOf(date)));
  const week = weekdays.map((name) => (spec.week[name] ?? []).length > 0);
  return {
    isHoliday: (day) => holidays.has(day),
    isWorkingDay: (day) => !holidays.has(day) && (special.has(day) || week[weekdayOf(day)] === true),
  };
};

/** The days from `day` on, until so many working days are among them. */
const across = ({ isWorkingDay }: Days, day: number, step: 1 | -1, workingDays: number): number[] => {
  const out: number[] = [];
  for (let next = day, left = workingDays; left > 0; next += step) {
    out.push(next);
    if (isWorkingDay(next)) left -= 1;
  }
  return out;
};

const frozenDays = (when: Exclude<FreezeWhen, { kind: 'span' }>, spec: CalendarSpec, around: number) => {
  const days = daysOf(spec);
  const all = Array.from({ length: 61 }, (_, i) => around + i - 30);
  const frozen = new Set<number>();
  const add = (run: number[]) => {
    for (const day of run) frozen.add(day);
  };
  /** The working days before `first` and from `next` on. */
  const addAround = (first: number, next: number) => {
    add(across(days, first - 1, -1, when.before));
    add(across(days, next, 1, when.after));
  };
  if (when.kind === 'month-end') {
    for (const day of all) if (new Date(day * dayMs).getUTCDate() === 1) addAround(day, day);
  } else
    for (const first of all.filter((day) => !days.isWorkingDay(day) && days.isWorkingDay(day - 1))) {
      const run = across(days, first, 1, 1).slice(0, -1);
      if (run.length < when.minDays || !run.some(days.isHoliday)) continue;
      add(run);
      addAround(first, first + run.length);
    }
  return frozen;
};

const frozenAt = ({ when }: Freeze, schedule: SiteSchedule, around: string): ((at: number) => boolean) => {
  if (when.kind === 'span') {
    const { from, to } = when;
    return from.length > 10
      ? (at) => Date.parse(from) <= at && at < Date.parse(to)
      : (at) => {
          const { date } = wallAt(schedule.windows.timeZone, at);
          return from <= date && date <= to;
        };
  }
  const spec = schedule.calendars.find(({ id }) => id === when.calendar)?.spec;
  if (!spec) throw new Error(`no calendar ${when.calendar}`);
  const days = frozenDays(when, spec, dayOf(around) ?? Number.NaN);
  return (at) => days.has(dayOf(wallAt(spec.tz, at).date) ?? Number.NaN);
};

/** For instants within two weeks of the date `around`. */
export const oracleOf = (schedule: SiteSchedule, around: string): ((at: number) => boolean) => {
  const freezes = schedule.freezes.map((freeze) => frozenAt(freeze, schedule, around));
  return (at) => inWindow(schedule.windows, at) && !freezes.some((holds) => holds(at));
};
