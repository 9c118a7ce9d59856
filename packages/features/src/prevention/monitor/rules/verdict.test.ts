import { expect, test } from 'vitest';
import { availabilityOf, verdictOf } from './intervals.ts';

const [minute, day] = [60_000, 86_400_000];
const monthWith = (state, ms) =>
  verdictOf(
    availabilityOf([
      { from: 0, to: ms, state },
      { from: ms, to: 30 * day, state: 'up' },
    ]),
    99.9,
  );

test('a target is met only if it would be met with the unknown time down', () => {
  expect(monthWith('unknown', 43 * minute)).toEqual({ met: true });
  expect(monthWith('unknown', 44 * minute)).toEqual({});
  expect(monthWith('unknown', 2 * day)).toEqual({});
  expect(monthWith('maintenance', 2 * day)).toEqual({ met: true });
  expect(monthWith('down', 44 * minute)).toEqual({ met: false });
});
