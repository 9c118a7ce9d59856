import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { describe, expect, test } from 'vitest';
import { countKey } from './hold.ts';
import { statusReportOf } from './status.ts';
import { minute, play } from './testing/play.ts';

const by = { id: 'lei', kind: 'person' };
const nothing = { since: 1, countedAt: 2, tables: [], unknown: [] };
const lots = { ...nothing, tables: [{ name: 'stock', before: 3, now: 4 }] };
const stop = { id: 'stop', run: 'stop', undo: 'start', timeoutMs: minute };

/** A plan whose migration cannot be undone. */
const oneWay = (recipe = {}, more = {}) =>
  aPlan({
    version: 1,
    recipe: { ...aPlan().recipe, migrate: [{ id: 'schema', run: 'x', timeoutMs: minute }], ...recipe },
    ...more,
  });

const count = (site, loss) =>
  site.dispatch({
    type: 'counted',
    result: { type: 'answered', key: countKey(site.state()), answer: { loss } },
  });
const decide = (site, ...states) => {
  const { no } = site.record().approvals.at(-1);
  for (const state of states) site.dispatch({ type: 'approval', outcome: { no, state, mayNotExecute: [] } });
};
const counting = (loss) => (action) => (action.does === 'count' ? { loss } : undefined);
const failing = (name, stage) => (action) =>
  action.name === name && action.stage === stage ? { verdict: 'failed' } : undefined;
const rollbackSteps = (site) => site.did.filter(({ back }) => back).map(({ name }) => name);

const requested = (loss) => {
  const site = play({ plan: oneWay() });
  site.start();
  site.say('rollback', { reason: 'slow', now: true });
  if (loss) count(site, loss);
  return site;
};

describe('after users are back', () => {
  test('users stay online until the loss is signed; then it is counted again and saved', () => {
    const site = requested(lots);
    decide(site, 'approved');
    site.run();
    expect(rollbackSteps(site)).toEqual([]);
    expect(statusReportOf(site.state()).blocked).toEqual({
      site: site.record().site,
      cause: expect.any(String),
      kind: 'step',
      stage: 'rollback',
      needs: 'signatures',
    });
    decide(site, 'executing');
    const later = { ...lots, backup: '/b' };
    site.run(counting(later));
    expect(rollbackSteps(site).join(', ')).toBe(
      'run drain, count-loss, site.copy, undo install, undo snapshot, verify, undo drain',
    );
    expect(site.record()).toMatchObject({ outcome: 'rolled-back', rollback: { loss: later } });
    site.say('retry', {});
    expect(site.record().rollbacks[0].loss).toEqual(later);
  });

  test('a rollback that loses nothing needs no signature', () => {
    const site = requested(nothing);
    site.run(counting(nothing));
    expect(site.record().outcome).toBe('rolled-back');
    expect(site.record().approvals).toBeUndefined();
  });

  test('a write between the count and going offline lets users back in, and holds the rollback', () => {
    const site = requested(nothing);
    site.run(counting(lots));
    expect(rollbackSteps(site)).toEqual(['run drain', 'count-loss', 'undo drain']);
    expect(site.record()).toMatchObject({ state: 'blocked', heldRollback: { loss: lots, after: 'done' } });
    expect(site.record().downSince).toBeUndefined();
  });

  test('a count that fails is an unknown loss', () => {
    const site = requested();
    site.dispatch({
      type: 'counted',
      result: { type: 'failed', key: countKey(site.state()), reason: 'no route' },
    });
    expect(site.record().heldRollback).toMatchObject({
      approval: expect.any(String),
      loss: { unknown: [expect.stringContaining('no route')] },
    });
  });

  test.each(['keep', 'retry'])('%s withdraws the approval, and a late signature changes nothing', (name) => {
    const site = requested(lots);
    const steps = site.did.length;
    expect(site.say(name, { reason: 'repaired' })).toBeUndefined();
    expect(site.state().gate.tell).toMatchObject([{ command: { name: 'withdraw' } }]);
    decide(site, 'approved', 'executing');
    site.run();
    expect([site.record().outcome, site.did.length]).toEqual(['done', steps]);
  });

  test('only a rejected loss is asked for again, and nothing gets round the signatures', () => {
    const site = requested(lots);
    site.say('rollback', { reason: 'again', now: true });
    site.order({ name: 'abort', reason: 'x', by });
    expect(site.say('skip', { reason: 'x' })).toBe('site.rollbackHeld');
    decide(site, 'rejected');
    site.say('rollback', { reason: 'again' });
    count(site, lots);
    site.run();
    expect(site.record().approvals.map(({ state }) => state)).toEqual(['rejected', 'pending']);
    expect(rollbackSteps(site)).toEqual([]);
  });

  test.each(['count-loss', 'site.copy'])('if %s fails, nothing is undone, and the site can stay', (name) => {
    const site = requested(lots);
    decide(site, 'approved', 'executing');
    site.run(failing(name, 'rollback'));
    expect(site.record().blockers).toMatchObject([{ step: name, waivable: name === 'site.copy' }]);
    site.say('keep', { reason: 'the disk is full' });
    site.run();
    expect(rollbackSteps(site).filter((one) => one.startsWith('undo'))).toEqual(['undo drain']);
    expect(site.record().outcome).toBe('done');
  });

  test('keep accepts the finding of the soak', () => {
    const site = play({ plan: oneWay({}, { soakMs: 10 * minute }) });
    site.start(failing('watch', 'soak'));
    site.say('rollback', { reason: 'sick' });
    count(site, lots);
    site.say('keep', { reason: 'cosmetic' });
    site.run(failing('watch', 'soak'));
    expect(site.record().outcome).toBe('done');
    expect(site.record().steps.at(-1).accepted).toMatchObject({ reason: 'cosmetic' });
  });
});

test('the automatic rollback before users return does not wait, and compares before the application starts', () => {
  const site = play({ plan: oneWay({ stop }, { version: 2 }) });
  site.start(failing('verify', 'verify'));
  expect(rollbackSteps(site).join(', ')).toBe(
    'run stop, site.copy, undo install, undo snapshot, compare, undo stop, verify, undo drain',
  );
});

const lateRollback = (script) => (site) => {
  site.start(script);
  site.say('rollback', { reason: 'x', now: true });
};

test.each([
  ['letting users in fails halfway', {}, (site) => site.start(failing('undo drain', 'restore-service'))],
  [
    'a check fails after a start that lets users in',
    { stop, drain: undefined },
    (site) => site.start(failing('verify', 'verify')),
  ],
  ['users were never offline', { drain: undefined }, (site) => site.start(failing('run schema', 'migrate'))],
  [
    'an undo restores a dump',
    { migrate: [{ ...stop, id: 'schema', undo: 'pg_restore -c old' }] },
    lateRollback(),
  ],
  [
    'an undo drops what the upgrade added',
    { migrate: aPlan().recipe.migrate },
    lateRollback(() => ({ undoMayLose: true })),
  ],
  [
    'an abort arrives while users are let in',
    {},
    (site) => {
      site.start(undefined, () => site.state().current?.name === 'undo drain');
      site.order({ name: 'abort', reason: 'x', by });
    },
  ],
  [
    'the site was left to manual recovery',
    {},
    (site) => {
      site.start(
        ({ name }) => (name === 'verify' ? { verdict: 'inconclusive' } : undefined),
        () => site.record().state === 'blocked',
      );
      site.say('skip', { reason: 'x' });
      site.say('rollback', { reason: 'x' });
    },
  ],
])('the rollback is held when %s', (_, recipe, happen) => {
  const site = play({ plan: oneWay(recipe) });
  happen(site);
  site.run();
  count(site, lots);
  site.run();
  expect(site.record().heldRollback.approval).toBeDefined();
  expect(rollbackSteps(site)).toEqual([]);
});

test.each([
  ['run drain', 'run drain, count-loss, undo drain'],
  ['undo install', 'run drain, undo install, count-loss, site.copy, undo snapshot, verify, undo drain'],
  ['undo snapshot', 'run drain, undo install, undo snapshot, verify, undo drain'],
])('a rollback that an earlier release has brought to "%s" is guarded', (name, steps) => {
  const site = play({ plan: oneWay(), terms: { guarded: undefined, safetyCopy: undefined } });
  lateRollback()(site);
  site.run(undefined, () => site.state().current?.name === name);
  site.state().terms = siteTermsOf(oneWay());
  site.run(counting(lots));
  expect(rollbackSteps(site).join(', ')).toBe(steps);
});

test.each(['failed', 'inconclusive'])('a restore whose comparison is %s is not verified', (verdict) => {
  const site = play({ plan: oneWay() });
  site.start(
    (action) => failing('run schema', 'migrate')(action) ?? { comparison: { verdict, evidence: 'x' } },
  );
  expect(site.record()).toMatchObject({ outcome: 'rolled-back', rollback: { verdict } });
});

test('artefacts are delivered before a window is asked for', () => {
  const site = play({ plan: oneWay({}, { artefacts: [{ name: 'a' }] }) });
  site.order({ name: 'begin' });
  expect([site.state().current.name, site.record().window]).toEqual(['deliver', undefined]);
  site.run();
  expect(site.record().outcome).toBe('done');
});

test('without a drain, a held site is online, and can be fixed forward after its window', () => {
  const site = play({ plan: oneWay({ stop, drain: undefined }, { version: 2 }) });
  site.start(failing('verify', 'verify'));
  count(site, lots);
  expect(site.record().downSince).toBeUndefined();
  site.wait(site.record().window.to - site.now());
  site.say('retry', {});
  site.run();
  expect([site.record().outcome, ...site.names().slice(-2)]).toEqual(['done', 'verify', 'verify']);
});
