import { expect, test } from 'vitest';
import { leavesNoPilot, shownWaveState } from './rules.ts';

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

const later = wave(2, 'planned', 2);

test.each([
  ['the only pilot', { waves: [wave(1, 'planned', 1), later] }, true],
  [
    'the only pilot, again',
    { waves: [wave(1, 'done', 1), later], postponed: [{ site: 'a', wave: 1 }] },
    true,
  ],
  ['the last pilot', { waves: [wave(1, 'running', 2), later], postponed: [{ site: 'b', wave: 1 }] }, true],
  ['one of two', { waves: [wave(1, 'running', 2), later], postponed: [{ site: 'c', wave: 2 }] }, false],
  ['one after an upgraded pilot', { waves: [wave(1, 'running', 1, 1), later] }, false],
  ['a site of the last wave', { waves: [wave(1, 'planned', 1)] }, false],
  ['the pilot of a paused upgrade', { state: 'paused', waves: [wave(1, 'planned', 1), later] }, false],
])('postponing %s', (_, run, expected) => {
  expect(leavesNoPilot({ state: 'running', ...run }, { site: 'a', wave: 1 })).toBe(expected);
});
