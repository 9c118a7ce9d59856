/** Promises of one customer, level, module, group or month: how many were due, and how many were kept. Pure. */
import { percentOf } from '../metrics/percent.ts';
import type { Kept } from './rules.ts';

const sum = (promises: readonly { count?: number }[]): number =>
  promises.reduce((total, { count = 1 }) => total + count, 0);

/** Adds up what has the same key; in the order of the keys. */
export const keptOf = (promises: readonly { key: string; isMet: boolean; count?: number }[]): Kept[] =>
  [...Map.groupBy(promises, ({ key }) => key)]
    .map(([key, all]) => {
      const [due, met] = [sum(all), sum(all.filter(({ isMet }) => isMet))];
      return { key, due, met, pct: percentOf(met, due) };
    })
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
