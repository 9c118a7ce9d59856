/** The full upgrade sequence, and the effect of a failure at each step. */
import { siteStages } from '@perennial/domain/delivery/upgrade/site/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import type { Action } from './actions.ts';
import { minute, play, type Script, type Verdict } from './testing/play.ts';

const plan = aPlan({ version: 1, soakMs: 10 * minute });
const there = [
  'pre-flight',
  'run backup',
  'run restore-check',
  'run drain',
  'invariants',
  'run snapshot',
  'run install',
  'run schema',
  'verify',
  'undo drain',
];

test('from the old version to the new one: every stage once, users off for as long as it takes', () => {
  const game = play({ plan });
  game.start();
  const record = game.record();
  expect(record).toMatchObject({ state: 'done', outcome: 'done', blockers: [], before: { stock: '100' } });
  expect(record.stages.map((s) => s.stage)).toEqual(siteStages);
  expect(record.stages.every((s) => s.endedAt !== undefined)).toBe(true);
  expect(game.names().slice(0, there.length)).toEqual(there);
  expect(record.downtimeMs).toBe(7 * minute);
  expect(record.downSince).toBeUndefined();
  // The soak has an initial health check and up to ten more.
  expect(game.names().filter((name) => name === 'watch').length).toBeGreaterThanOrEqual(5);
  expect(game.status()).toBe('done');
});

const fails =
  (name: string, how: Verdict | Error): Script =>
  (action, { rollback }) =>
    action.name === name && rollback === undefined
      ? how instanceof Error
        ? how
        : { verdict: how }
      : undefined;

test.each(there.slice(3))(
  '%s fails while users are off: turned back by itself, proven, never done',
  (name) => {
    const game = play({ plan });
    game.start(fails(name, 'failed'));
    expect(game.record()).toMatchObject({
      outcome: 'rolled-back',
      begun: [],
      rollback: {
        cause: 'gate',
        verdict: 'passed',
        reason: expect.stringContaining('said so'),
        reasonCode: 'list.labelled',
      },
    });
    expect(game.record().downSince).toBeUndefined();
    // Started steps are undone in reverse order, and then service is restored.
    const taken = there.slice(0, there.indexOf(name) + 1);
    const undone = ['schema', 'install'].filter((step) => taken.includes(`run ${step}`));
    expect(game.names().slice(taken.length)).toEqual([
      // Some users may be back already.
      ...(name === 'undo drain' ? ['run drain', 'invariants'] : []),
      ...(undone.length > 0 ? ['site.copy'] : []),
      ...undone.map((step) => `undo ${step}`),
      ...(undone.length > 0 ? ['verify', 'undo drain'] : ['undo drain', 'watch']),
    ]);
  },
);

test.each(there.slice(0, 3))(
  '%s fails before that: nothing was touched, and a person has to look',
  (name) => {
    const game = play({ plan });
    game.start(fails(name, 'failed'));
    expect(game.record()).toMatchObject({ state: 'blocked', begun: [], downtimeMs: 0 });
    expect(game.say('rollback', { reason: 'x' })).toBe('site.untouched');
    expect(game.say('retry', {})).toBeUndefined();
    game.run();
    expect(game.record()).toMatchObject({ outcome: 'done', attempt: 2 });
  },
);

const unclear: [string, Verdict | Error][] = [
  ['verify', 'inconclusive'],
  ['verify', 'skipped'],
  ['run schema', 'inconclusive'],
  ['run install', new Error('no route to host')],
];
test.each(unclear)('%s is %s: a person decides, and in time it turns back by itself', (name, how) => {
  const game = play({ plan });
  game.start(fails(name, how), () => game.record().state === 'blocked');
  expect(game.record()).toMatchObject({ state: 'blocked', blockers: [{ step: name }] });
  expect(game.record().downSince).toBeDefined();
  const { window } = game.record();
  game.run();
  expect(game.record()).toMatchObject({ outcome: 'rolled-back', rollback: { cause: 'gate' } });
  expect(game.record().rollback?.reason).toMatch(/^Nobody decided in time\. (\w+ said so|no route to host)/);
  expect(game.record().updatedAt).toBeLessThanOrEqual(window?.to ?? 0);
});

test('an inconclusive result can be retried without a rollback', () => {
  const game = play({ plan });
  game.start(fails('verify', 'inconclusive'), () => game.record().state === 'blocked');
  expect(game.say('retry', {})).toBeUndefined();
  game.run();
  expect(game.record()).toMatchObject({ outcome: 'done' });
  expect(game.names()).not.toContain('undo install');
});

test('an inconclusive check can be accepted', () => {
  const game = play({ plan });
  const isBlocked = () => game.record().state === 'blocked';
  game.start(fails('verify', 'inconclusive'), isBlocked);
  expect(game.say('accept', { finding: 'other', reason: 'x' })).toBe('finding.none');
  expect(game.say('accept', { finding: 'verify', reason: 'looked at by hand' })).toBeUndefined();
  game.run();
  expect(game.record().outcome).toBe('done');
  expect(game.record().steps.find((s) => s.id === 'verify')).toMatchObject({
    verdict: 'inconclusive',
    accepted: { by: 'lei', reason: 'looked at by hand' },
  });
  const step = play({ plan });
  step.start(fails('run schema', 'inconclusive'), () => step.record().state === 'blocked');
  expect(step.say('accept', { finding: 'schema', reason: 'x' })).toBe('finding.none');
});

const back = (name: string, times = 1): Script => {
  let left = times;
  return (action: Action, { rollback }) => {
    if (!rollback) return action.name === 'verify' ? { verdict: 'failed' } : undefined;
    if (action.name !== name || left === 0) return undefined;
    left -= 1;
    return { verdict: 'failed' };
  };
};
test.each([
  ['undo schema', 1],
  ['undo install', 1],
  // Once more with the snapshot.
  ['verify', 2],
  ['undo drain', 1],
])('%s fails on the way back: a person', (name, times) => {
  const game = play({ plan });
  const script = back(name, times);
  game.start(script);
  expect(game.record()).toMatchObject({ state: 'blocked', blockers: [{ step: name }] });
  expect(game.record().outcome).toBeUndefined();
  expect(game.say('retry', {})).toBeUndefined();
  game.run(script);
  expect(game.record()).toMatchObject({ outcome: 'rolled-back', rollback: { verdict: 'passed' } });
});

test('the snapshot repairs an incomplete undo if users stayed offline', () => {
  const game = play({ plan });
  game.start(back('verify'));
  expect(game.record()).toMatchObject({ outcome: 'rolled-back', rollback: { verdict: 'passed' } });
  expect(game.names().slice(-7)).toEqual([
    'undo schema',
    'undo install',
    'verify',
    'site.copy',
    'undo snapshot',
    'verify',
    'undo drain',
  ]);
  const rehearsal = play({ plan, site: { wave: 0 } });
  rehearsal.start(back('verify'));
  expect(rehearsal.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'verify' }] });
});

test('a rollback with an accepted finding is not verified', () => {
  const game = play({ plan });
  const script = back('verify', 2);
  game.start(script);
  expect(game.say('accept', { finding: 'verify', reason: 'the sum was wrong before' })).toBeUndefined();
  game.run(script);
  expect(game.record()).toMatchObject({ outcome: 'failed', rollback: { verdict: 'failed' } });
});

test('a step without an undo is restored from the snapshot', () => {
  const { undo: _, ...schema } = plan.recipe.migrate[0] ?? { id: '', run: '', timeoutMs: 1 };
  const game = play({ plan: aPlan({ version: 1, recipe: { ...plan.recipe, migrate: [schema] } }) });
  game.start(fails('verify', 'failed'));
  expect(game.names().slice(-4)).toEqual(['undo install', 'undo snapshot', 'verify', 'undo drain']);
  expect(game.record().outcome).toBe('rolled-back');
});

test('a rehearsal runs and times both upgrade and rollback', () => {
  const game = play({ plan, site: { wave: 0 } });
  game.start();
  expect(game.record()).toMatchObject({
    outcome: 'rolled-back',
    rollback: { cause: 'rehearsed', verdict: 'passed' },
  });
  const { took } = game.record();
  for (const name of [...there, 'undo schema', 'undo install']) expect(took[name]).toBe(minute);
});

test.each([
  ['site.data', {}, 'rolled-back'],
  ['site.version', {}, 'failed'],
  ['site.data', { site: { wave: 0 } }, 'failed'],
  ['site.data', { terms: { endsByVersion: undefined } }, 'failed'],
])('a rollback whose %s is accepted ends by the measured version: %j', (finding, options, outcome) => {
  const results = ['site.version', 'site.data'].map((id) => ({
    id,
    verdict: id === finding ? 'failed' : 'passed',
    evidence: id,
    tookMs: 1,
  }));
  const script: Script = ({ name }, { rollback }) =>
    rollback && name === 'verify' ? { results } : undefined;
  const game = play({ plan, ...options });
  game.start(script);
  game.say('rollback', { reason: 'wrong prices' });
  game.run(script);
  expect(game.say('accept', { finding, reason: 'known' })).toBeUndefined();
  game.run(script);
  expect(game.record()).toMatchObject({ outcome, rollback: { verdict: 'failed' } });
  expect(game.say('rollback', { reason: 'again' })).toBe('site.rolledBack');
});

test('a repeated rehearsal has only its own downtime', () => {
  const game = play({ plan, site: { wave: 0 } });
  game.start();
  const { downtimeMs } = game.record();
  game.order({ name: 'again' });
  game.run();
  expect(game.kinds().filter((kind) => kind === 'rolled-back')).toHaveLength(2);
  expect(game.record().downtimeMs).toBe(downtimeMs);
});

test('after tests that write, a rehearsal measures again before it undoes its steps', () => {
  const game = play({ plan, site: { wave: 0 }, terms: { testsWrite: true } });
  game.start();
  const names = game.names();
  expect(names.slice(names.indexOf('verify'), names.indexOf('undo schema'))).toContain('invariants');
  expect(game.record().rollback).toMatchObject({ afterTests: true, verdict: 'passed' });
});
