/** The commands listed as available to an actor are exactly those that the run accepts. */
import type { Actor } from '@perennial/domain/scope/rules';
import { expect, test } from 'vitest';
import { nextCommands } from './next.ts';
import { lead, play } from './testing/play.ts';

const next = (game: ReturnType<typeof play>, actor: Actor = lead) => nextCommands(game.record(), actor);

test('a run that was opened waits for its start', () => {
  expect(next(play())).toEqual(['start', 'abort', 'edit-plan', 'add-issue']);
});

test('before the load the plan may change; while it waits for signatures it can be paused or aborted', () => {
  const game = play().through('approval');
  expect(next(game)).toEqual(['pause', 'throttle', 'abort', 'edit-plan', 'reload', 'add-issue']);
  game.say('pause', { reason: 'month end' });
  expect(next(game)).toContain('resume');
  expect(next(game)).not.toContain('pause');
});

test('the cut-over is offered once it is approved, and to nobody who must not carry it out', () => {
  const game = play().through('go-no-go');
  expect(next(game)).not.toContain('cutover');
  game.approve('go-no-go');
  expect(next(game)).toContain('cutover');
  expect(next(game, { id: 'qiu', kind: 'person', role: 'qa' })).not.toContain('cutover');
  expect(next(game, { id: 'k-1', kind: 'key', role: 'engineer' })).not.toContain('cutover');
});

test('what stands in the way can be tried again, and accepted where it is a finding', () => {
  const findings = [{ id: 'f1', verdict: 'failed' as const, evidence: '3 rows differ' }];
  const game = play().through('approval', ({ step }) =>
    step === 'profile' ? { verdict: 'failed', findings } : undefined,
  );
  expect(next(game)).toEqual(expect.arrayContaining(['retry', 'accept-risk']));
});

test('a run that is over takes nothing', () => {
  const game = play();
  game.say('abort', { reason: 'wrong source' });
  expect(next(game)).toEqual([]);
});
