import { defaultDisplay } from '@perennial/domain/platform/flow/display/rules';
import { expect, test } from 'vitest';
import { currentDetails } from './details.ts';
import { aPlan, play } from './testing/play.ts';

const steps = (game: ReturnType<typeof play>): string[] => game.due().map(({ step }) => step);

const answerNext = (game: ReturnType<typeof play>): void => {
  const [work] = game.due();
  if (work) game.answer(work);
};

test('limits are told to the lanes at once, again in the next phase that copies, and are taken back', () => {
  const game = play(aPlan({ rehearsals: { count: 1 } }));
  game.say('start', {});
  answerNext(game);
  expect(steps(game)).toEqual(['profile']);
  expect(game.say('throttle', { lanes: 1, rowsPerSecond: 5_000, note: 'month end' })).toBeUndefined();
  expect(game.record()).toMatchObject({ throttle: { lanes: 1, rowsPerSecond: 5_000, by: { id: 'lei' } } });
  expect(game.state().events.at(-1)).toMatchObject({
    kind: 'throttled',
    reason: 'month end',
    data: { lanes: 1, rowsPerSecond: 5_000 },
  });
  expect(currentDetails(game.state(), game.now(), defaultDisplay)).toContain('并发上限 1，限速每秒 5000 行');
  // Nothing is being copied yet; the limits are set when copying starts.
  expect(steps(game)).toEqual(['profile']);
  answerNext(game);
  expect(steps(game)).toEqual(['setPace', 'prepareRehearsal']);
  answerNext(game);
  expect(steps(game)).toEqual(['prepareRehearsal']);

  game.through('approval');
  for (const { no } of game.record().approvals) {
    game.outcome(no, 'approved');
    game.outcome(no, 'executing');
  }
  expect(game.record().phase).toBe('load');
  expect(steps(game)).toContain('setPace');
  expect(game.say('throttle', { off: true })).toBeUndefined();
  expect(game.record().throttle).not.toHaveProperty('lanes');
  expect(steps(game).filter((step) => step === 'setPace')).toHaveLength(1);
  expect(currentDetails(game.state(), game.now(), defaultDisplay)).not.toContain('限速');
  expect(game.say('throttle', { off: true })).toBe('throttle.none');
});
