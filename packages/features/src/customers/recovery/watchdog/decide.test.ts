import { expect, test } from 'vitest';
import { decide } from './decide.ts';

test.each([
  ['terminated', 0, {}, 'restart'],
  ['missing', 0, {}, 'wait'],
  ['missing', 10, {}, 'restart'],
  ['failing', 10, {}, 'wait'],
  ['failing', 20, {}, 'restart'],
  ['failing', 600, { steadySince: 590_000 }, 'wait'],
  ['failing', 60, { workers: 'upgrading' }, 'wait'],
  ['failing', 90, { workers: 'upgrading' }, 'upgrading'],
  ['terminated', 90, { workers: 'noWorker' }, 'noWorker'],
  ['failing', 90, { isRepairable: false }, 'needsOperator'],
  ['timingOut', 60, {}, 'wait'],
  ['timingOut', 9_000, {}, 'needsOperator'],
  ['foreign', 90, {}, 'needsOperator'],
])('%s for %i s with %j: %s', (fault, seconds, over, decision) => {
  const situation = { now: seconds * 1_000, workers: 'ready', steadySince: 0, isRepairable: true, ...over };
  expect(decide({ fault, since: 0, restarts: [] }, situation)).toBe(decision);
});
