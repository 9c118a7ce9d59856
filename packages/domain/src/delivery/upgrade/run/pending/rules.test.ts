import { expect, test } from 'vitest';
import { shownWaveState } from './rules.ts';

const wave = (number, state, open, done = 0) => ({ number, state, sites: { open, done } });

test.each([
  [wave(1, 'done', 1), 'pending'],
  [wave(1, 'done', 1, 3), 'pending'],
  [wave(1, 'soaking', 1), 'pending'],
  [wave(1, 'soaking', 1, 3), 'soaking'],
  [wave(1, 'done', 0, 1), 'done'],
  [wave(1, 'done', 0), 'none-upgraded'],
  [wave(1, 'running', 1), 'running'],
])('%j is shown as %s', (given, shown) => {
  expect(shownWaveState(given)).toBe(shown);
});
