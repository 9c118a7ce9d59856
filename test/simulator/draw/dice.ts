/** Seeded draws. Each depends on what the product offers at that moment, so they are made one at a time. */
import { drawer } from '@perennial/testkit/sample';
import * as fc from 'fast-check';
import { feeAmount, markerWord } from '../markers.ts';

export type Dice = ReturnType<typeof diceFor>;

/** Nothing here names a module, a site or an outage, which the product would recognise. */
const phrases = ['请帮忙看一下', '已按要求处理', '明天上午再联系', '情况和上次一样', '详见电话沟通'];

export const diceFor = (seed: number) => {
  const roll = drawer(seed);
  let markers = 0;
  // The lower numbers are those of the first contracts.
  let fees = 100;
  const between = (min: number, max: number): number => roll(fc.integer({ min, max }));
  /** Undefined for an empty list. */
  const pick = <T>(items: readonly T[]): T | undefined => items[between(0, Math.max(0, items.length - 1))];
  const marker = (): string => {
    markers += 1;
    return markerWord(markers);
  };
  return {
    roll,
    between,
    pick,
    marker,
    /** In yuan. */
    fee: (): number => {
      fees += 1;
      return feeAmount(fees);
    },
    chance: (percent: number): boolean => between(1, 100) <= percent,
    /** Weights are whole numbers. */
    weighted: <T>(items: readonly T[], weightOf: (item: T) => number): T | undefined =>
      items.length === 0
        ? undefined
        : items[
            roll(fc.oneof(...items.map((item, i) => ({ arbitrary: fc.constant(i), weight: weightOf(item) }))))
          ],
    text: (): string => `${pick(phrases)} ${marker()}`,
  };
};
