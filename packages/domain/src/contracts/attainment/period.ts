/** The names of periods: `2026`, `2026-Q1`, `2026-03`, or a contract's own such as `2026-02-15..2026-05-14`. */

import { addDays, addMonths, daysIn, spanOf } from '../../time/dates.ts';
import type { DateRange } from '../../time/rules.ts';
import { dayOf } from '../calendar/dates.ts';
import { localAt } from '../calendar/zone.ts';

const pattern = /^(20\d{2})(?:-(?:Q([1-4])|(0[1-9]|1[0-2])))?$/;

const rangePattern = /^(20\d{2}-\d{2}-\d{2})\.\.(20\d{2}-\d{2}-\d{2})$/;
const maxDays = 366;

/** A corrected report is named after its period and its number: `2026-Q3-c1`. */
export const originalPeriod = (name: string): string => name.replace(/-c[1-9]\d?$/, '');

export const isCorrection = (name: string): boolean => originalPeriod(name) !== name;

const parse = (given: string): DateRange | undefined => {
  const name = originalPeriod(given);
  const [, from, to] = rangePattern.exec(name) ?? [];
  if (from !== undefined && to !== undefined) {
    const isValid = dayOf(from) !== undefined && dayOf(to) !== undefined && from <= to;
    return isValid && daysIn({ from, to }) <= maxDays ? { from, to } : undefined;
  }
  const [, year, quarter, month] = pattern.exec(name) ?? [];
  if (year === undefined) return undefined;
  const before = quarter === undefined ? Number(month ?? 1) - 1 : 3 * (Number(quarter) - 1);
  const months = quarter === undefined ? (month === undefined ? 12 : 1) : 3;
  const first = addMonths(`${year}-01-01`, before);
  return { from: first, to: addDays(addMonths(first, months), -1) };
};

export const isPeriod = (name: string): boolean => parse(name) !== undefined;

/** The first and the last day. @throws RangeError if `name` is not a period. */
export const periodDates = (name: string): DateRange => {
  const dates = parse(name);
  if (!dates) throw new RangeError(`"${name}" is no period`);
  return dates;
};

/** Epoch ms; `to` is not included. @throws RangeError if `name` is not a period. */
export const periodRange = (name: string, timeZone: string): { from: number; to: number } => {
  const { startsAt, endsAt } = spanOf(timeZone, periodDates(name));
  return { from: startsAt, to: endsAt };
};

const rangeBefore = (dates: DateRange): string => {
  const months = [1, 3, 6, 12].find((count) => addMonths(dates.from, count) === addDays(dates.to, 1));
  const from = months ? addMonths(dates.from, -months) : addDays(dates.from, -daysIn(dates));
  return `${from}..${addDays(dates.from, -1)}`;
};

/** The period of the same length before this one. */
export const periodBefore = (given: string): string => {
  const name = originalPeriod(given);
  if (rangePattern.test(name)) return rangeBefore(periodDates(name));
  const [, year = '', quarter, month] = pattern.exec(name) ?? [];
  const lastYear = Number(year) - 1;
  if (quarter !== undefined) return quarter === '1' ? `${lastYear}-Q4` : `${year}-Q${Number(quarter) - 1}`;
  if (month === undefined) return `${lastYear}`;
  return month === '01' ? `${lastYear}-12` : `${year}-${`${Number(month) - 1}`.padStart(2, '0')}`;
};

/** The quarter before the one that `at` lies in: the last that is over. */
export const lastQuarter = (at: number, timeZone: string): string => {
  const local = new Date(localAt(timeZone, at));
  const quarter = Math.floor(local.getUTCMonth() / 3);
  const year = local.getUTCFullYear();
  return quarter === 0 ? `${year - 1}-Q4` : `${year}-Q${quarter}`;
};

/** All names of the same days, the calendar's first: `2026-Q4`, `2026-10-01..2026-12-31`. A correction has one name. */
export const periodNames = (name: string): string[] => {
  const dates = parse(name);
  if (!dates || isCorrection(name)) return [name];
  const { from, to } = dates;
  const year = from.slice(0, 4);
  const quarter = `${year}-Q${Math.ceil(Number(from.slice(5, 7)) / 3)}`;
  return [year, quarter, from.slice(0, 7), `${from}..${to}`].filter((one) => {
    const other = periodDates(one);
    return other.from === from && other.to === to;
  });
};
