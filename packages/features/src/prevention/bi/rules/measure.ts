/** Turns the sums that a database returns into a metric's values. All arithmetic is on integers. */

import type { Days, ErpMetric, Figure, Grouping, Measure } from '../rules.ts';
import { lengthOf, monthsOf } from './period.ts';

const places = 18;
const one = 10n ** BigInt(places);

/** In units of 10^-18. Returns undefined for NULL, and for NaN and infinities, which PostgreSQL's numeric has. */
const scaled = (text: string | null | undefined): bigint | undefined => {
  const [, whole, fraction = ''] = /^(-?\d+)(?:\.(\d+))?$/.exec(text ?? '') ?? [];
  return whole === undefined ? undefined : BigInt(whole + fraction.padEnd(places, '0').slice(0, places));
};

const decimal = (value: bigint): string => {
  const size = value < 0n ? -value : value;
  const fraction = `${size % one}`.padStart(places, '0').replace(/0+$/, '');
  return `${value < 0n ? '-' : ''}${size / one}${fraction && `.${fraction}`}`;
};

const quotient = (numerator: bigint, denominator: bigint): number =>
  Number((numerator * 1_000_000n) / denominator) / 1_000_000;

/** A row of the sums statement: label, step, numerators, denominators, aparts, skipped. */
type Row = readonly (string | null)[];

const sumOf = (rows: readonly Row[], column: number): bigint =>
  rows.reduce((sum, row) => sum + (scaled(row[column]) ?? 0n), 0n);

export const isNumeric = (rows: readonly Row[]): boolean =>
  rows.every((row) => row.slice(2).every((cell) => cell === null || scaled(cell) !== undefined));

export const noMeasure: Measure = { value: null, numerator: null, denominator: null };

const compute = ({ formula, unit }: ErpMetric, rows: readonly Row[], days: Days): number => {
  const [numerator, denominator] = [sumOf(rows, 2), sumOf(rows, 3)];
  if (formula === 'sum') return quotient(numerator, one);
  if (formula === 'turns')
    return quotient(numerator * BigInt(monthsOf(days).length * 365), denominator * BigInt(lengthOf(days)));
  const steps = [...Map.groupBy(rows, (row) => row[1]).values()].filter((step) => sumOf(step, 3) > 0n);
  const product = (column: number): bigint => steps.reduce((all, step) => all * sumOf(step, column), 1n);
  return quotient(product(2) * (unit === 'percent' ? 100n : 1n), product(3));
};

const measureOf = (metric: ErpMetric, rows: readonly Row[], days: Days): Measure => {
  const denominator = sumOf(rows, 3);
  if (denominator <= 0n) return noMeasure;
  return {
    value: compute(metric, rows, days),
    numerator: decimal(sumOf(rows, 2)),
    denominator: decimal(denominator),
    ...(rows.some((row) => row[4] !== null) && { apart: quotient(sumOf(rows, 4) * 100n, denominator) }),
  };
};

/** The total is computed from the sums of all rows, never from the groups' values. */
export const measuresOf = (
  metric: ErpMetric,
  by: Grouping,
  days: Days,
  rows: readonly Row[],
): Measure & Pick<Figure, 'groups' | 'skipped'> => {
  const grouped = Map.groupBy(rows, (row) => row[0] ?? '');
  const worstFirst = metric.better === 'higher' && metric.formula !== 'sum' ? 1 : -1;
  const groups =
    by === 'month'
      ? monthsOf(days).map((part) => ({
          label: part.month,
          ...measureOf(metric, grouped.get(part.month) ?? [], part),
        }))
      : [...grouped]
          .map(([label, own]) => ({ label, ...measureOf(metric, own, days) }))
          .filter(({ value }) => value !== null)
          .sort((a, b) => ((a.value ?? 0) - (b.value ?? 0)) * worstFirst || (a.label < b.label ? -1 : 1));
  const counted = metric.asOf && by === 'month' ? (grouped.get(days.to.slice(0, 7)) ?? []) : rows;
  return { ...measureOf(metric, counted, days), groups, skipped: Number(sumOf(rows, 5) / one) };
};
