import { expect, test } from 'vitest';
import { play } from './testing/play.ts';

const losing = (name) => (action) => (action.name === name ? new Error('the agent is silent') : undefined);
const attemptsOf = (game, name) => game.did.filter((one) => one.name === name).map(({ attempt }) => attempt);
const isBlocked = (game) => () => game.record().state === 'blocked';

const blockedAt = (name, options) => {
  const game = play(options);
  game.start(losing(name), isBlocked(game));
  return game;
};

test.each(['run install', 'run schema'])(
  '%s keeps its order key for as long as its result is unknown',
  (name) => {
    const game = blockedAt(name);
    game.say('retry', {});
    game.run(losing(name), isBlocked(game));
    game.say('retry', {});
    game.run((action) => (action.name === name ? { verdict: 'inconclusive' } : undefined), isBlocked(game));
    game.say('retry', {});
    game.run();
    expect([game.record().outcome, attemptsOf(game, name)]).toEqual(['done', [1, 1, 1, 1]]);
  },
);

test('a person can choose to run it again', () => {
  const game = blockedAt('run schema');
  game.say('retry', {});
  game.run(losing('run schema'), isBlocked(game));
  game.say('retry', { runAgain: true });
  game.run();
  expect(attemptsOf(game, 'run schema')).toEqual([1, 1, 3]);
  expect(game.state().events.findLast(({ kind }) => kind === 'retried').data.runAgain).toBe(true);
});

test('after a rollback it runs anew, and an undo whose result is unknown is not repeated either', () => {
  const game = blockedAt('run schema');
  game.say('retry', {});
  game.run(losing('run schema'), isBlocked(game));
  game.say('rollback', { reason: 'the plant needs its system' });
  game.run(losing('undo install'), isBlocked(game));
  game.say('retry', {});
  game.run();
  expect([game.record().outcome, attemptsOf(game, 'undo install')]).toEqual(['rolled-back', [3, 3]]);
  game.say('retry', {});
  game.run();
  expect(attemptsOf(game, 'run schema').at(-1)).toBe(game.record().attempt);
});

test('a step that can be repeated gets a new key', () => {
  const game = blockedAt('run backup');
  game.say('retry', {});
  game.run();
  expect(attemptsOf(game, 'run backup')).toEqual([1, 2]);
});

const failedAt = (name) => {
  const game = blockedAt(name);
  game.say('skip', { reason: 'we will repair it by hand' });
  expect(game.record().outcome).toBe('failed');
  return game;
};

test.each([
  ['a rollback', 'rollback', { reason: 'start afresh' }],
  ['an explicit choice', 'retry', { runAgain: true }],
])('a failed site repeats its migration only after %s', (_, name, body) => {
  const game = failedAt('run schema');
  expect(game.say('retry', {})).toBe('step.mayHaveRun');
  game.say(name, body);
  game.run();
  game.say('retry', {});
  game.run();
  expect([game.record().outcome, attemptsOf(game, 'run schema').length]).toEqual(['done', 2]);
});

test('a site that failed before any installation is simply retried', () => {
  const game = failedAt('run snapshot');
  game.say('retry', {});
  game.run();
  expect(game.record().outcome).toBe('done');
});

test('a failed site that its parent restarts waits for the same choice', () => {
  const game = failedAt('run schema');
  game.order({ name: 'again' });
  game.run();
  expect(game.record().blockers).toMatchObject([{ step: 'run schema', mayHaveRun: true }]);
  expect(game.say('retry', {})).toBe('step.mayHaveRun');
  game.say('retry', { runAgain: true });
  game.run();
  expect(game.record().outcome).toBe('done');
});

test.each([
  [
    'a check that reports only failures',
    { results: [{ id: 'site.prerequisites', verdict: 'failed', evidence: 'no client', tookMs: 1 }] },
  ],
  ['a lost answer', new Error('the agent is silent')],
])('a retry that passes leaves no result of %s', (_, answer) => {
  const game = play();
  const passing = { results: [{ id: 'site.version', verdict: 'passed', evidence: '1.0', tookMs: 1 }] };
  const script = ({ name }, { attempt }) =>
    name === 'pre-flight' ? (attempt === 1 ? answer : passing) : undefined;
  game.start(script, isBlocked(game));
  const unpassed = () => game.record().steps.filter(({ verdict }) => verdict !== 'passed');
  expect(unpassed()).toHaveLength(1);
  game.say('retry', {});
  game.run(script);
  expect([game.record().outcome, unpassed()]).toEqual(['done', []]);
});
