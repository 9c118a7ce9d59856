import { expect, test } from 'vitest';
import { hour, minute, opening, play } from './testing/play.ts';

const into = { into: 'T-2001' };

test('a merge that was received before the deadline, but delivered after it, does not withdraw the breach', () => {
  const game = play({ level: 'P1' }).until(opening + 2 * hour);
  game.say('merge', into, opening + minute, { deliveredAt: opening + 2 * hour });
  game.until(opening + 3 * hour);
  expect(game.clock('response')).toMatchObject({ state: 'breached' });
  expect(game.kinds()).not.toContain('breach-withdrawn');
});

test('a merge cancels the clocks that are still in time', () => {
  const game = play({ level: 'P1' });
  game.say('merge', into, opening + minute);
  game.until(opening + 3 * hour);
  expect(game.clock('response')).toMatchObject({ state: 'cancelled' });
  expect(game.kinds()).toEqual(['cancelled']);
});

test('a ticket is not merged into one that it has absorbed', () => {
  const game = play();
  game.say('absorb', { ticket: into.into, title: 'twice', tags: [], watchers: [], cc: [] }, opening);
  expect(game.say('merge', into, opening)?.code).toBe('request.invalid');
});
