import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { capacityLimits, type Sample } from '../rules.ts';

export const dayAt = (timeZone: string, at: number): number => Date.parse(dateAt(timeZone, at)) / dayMs;

const higher = (a: number | undefined, b: number | undefined): number | undefined =>
  a === undefined || b === undefined ? (a ?? b) : Math.max(a, b);

/** Keeps each day's highest value and limit, so that repeats and the order of arrival make no difference. */
export const mergeSamples = (old: readonly Sample[], added: readonly Sample[], replace = false): Sample[] => {
  const replaced = new Set(replace ? added.map(({ day }) => day) : []);
  const byDay = new Map<number, Sample>();
  for (const { day, value, limit: given } of [...old.filter(({ day }) => !replaced.has(day)), ...added]) {
    const known = byDay.get(day);
    const limit = higher(known?.limit, given);
    byDay.set(day, { day, value: Math.max(value, known?.value ?? 0), ...(limit !== undefined && { limit }) });
  }
  return [...byDay.values()].sort((a, b) => a.day - b.day).slice(-capacityLimits.keptDays);
};

/** The value and, optionally, the limit: a query's first two cells, or the numbers on a script's last line. */
export const sampleIn = ({
  outcome,
  rows,
  output,
  value: own,
}: ProbeResult): Omit<Sample, 'day'> | undefined => {
  const cells = rows?.[0] ?? output?.trim().split('\n').at(-1)?.trim().split(/\s+/) ?? [];
  const [value = own, limit] = cells.map((cell) => (cell?.trim() ? Number(cell) : undefined));
  if (outcome !== 'ok' || value === undefined || !Number.isFinite(value) || value < 0) return undefined;
  return { value, ...(limit !== undefined && Number.isFinite(limit) && limit > 0 && { limit }) };
};
