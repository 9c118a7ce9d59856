import type { Spread } from './rules.ts';

/** The smallest value that at least `percent` of all do not exceed (nearest rank): one of those measured, never between two. */
const rank = (sorted: number[], percent: number): number | null =>
  sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? null;

export const spreadOf = (values: readonly number[]): Spread => {
  const sorted = values.toSorted((a, b) => a - b);
  const sum = sorted.reduce((all, value) => all + value, 0);
  return {
    count: sorted.length,
    mean: sorted.length === 0 ? null : Math.floor(sum / sorted.length),
    median: rank(sorted, 50),
    p90: rank(sorted, 90),
  };
};
