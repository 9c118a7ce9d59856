import { percentOf } from './percent.ts';
import type { Share } from './rules.ts';

/** The most first, equal ones by name. Shares are floored; the last `upTo` is 100 whatever the others lost. */
export const distribution = <K extends string>(keys: readonly K[]): Share<K>[] => {
  const counts = new Map<K, number>();
  for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1);
  let sum = 0;
  return [...counts]
    .toSorted(([a, m], [b, n]) => n - m || (a < b ? -1 : 1))
    .map(([key, count]) => {
      sum += count;
      return { key, count, pct: percentOf(count, keys.length) ?? 0, upTo: percentOf(sum, keys.length) ?? 0 };
    });
};
