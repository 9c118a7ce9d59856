/** Periods as contracts name them: `2026`, `2026-Q1` or `2026-03`, by the wall clock of the contract's zone. Pure. */
import { instantOf, localAt } from '../calendar/zone.ts';

const pattern = /^(20\d{2})(?:-(?:Q([1-4])|(0[1-9]|1[0-2])))?$/;

export const isPeriod = (name: string): boolean => pattern.test(name);

/** Epoch ms; `to` is not included. @throws RangeError for what is no period. */
export const periodRange = (name: string, timeZone: string): { from: number; to: number } => {
  const [, year, quarter, month] = pattern.exec(name) ?? [];
  if (year === undefined) throw new RangeError(`"${name}" is no period`);
  const first = quarter === undefined ? Number(month ?? 1) : 3 * Number(quarter) - 2;
  const months = quarter === undefined ? (month === undefined ? 12 : 1) : 3;
  const startOf = (number: number) => instantOf(timeZone, Date.UTC(Number(year), number - 1, 1));
  return { from: startOf(first), to: startOf(first + months) };
};

/** The period of the same length before this one. */
export const periodBefore = (name: string): string => {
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
