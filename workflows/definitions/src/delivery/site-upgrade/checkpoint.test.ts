import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { withCheckpoint } from './checkpoint.ts';
import { countKey } from './hold.ts';
import { lead, minute, play, type SiteDriver } from './testing/play.ts';

const abort = { name: 'abort', by: lead, reason: 'lost' } as const;
const runningAt = (name: string): SiteDriver => {
  const site = play();
  site.start(undefined, () => site.state().current?.name === name);
  return site;
};
const restarted = (lost: SiteDriver, afterMs = 0): SiteDriver =>
  play({ site: withCheckpoint(lost.state()), at: lost.now() + afterMs, asks: true });
const undone = (site: SiteDriver): string[] => site.names().filter((name) => name.startsWith('undo'));

test.each(['run drain', 'invariants', 'run install', 'run schema', 'verify', 'undo drain'])(
  'lost at "%s", a site waits, and then continues under the same order keys',
  (name) => {
    const lost = runningAt(name);
    const site = restarted(lost);
    expect([site.record().state, site.state().current]).toEqual(['blocked', undefined]);
    site.say('retry', {});
    site.run();
    const before = lost.did.length;
    lost.run();
    expect([site.record().state, site.did]).toEqual(['done', lost.did.slice(before)]);
  },
);

test('an abort after the retry of a lost site undoes what had begun', () => {
  const site = restarted(runningAt('run schema'));
  site.say('retry', {});
  site.order(abort);
  site.run();
  expect([site.record().state, undone(site)]).toEqual([
    'rolled-back',
    ['undo schema', 'undo install', 'undo drain'],
  ]);
});

test('a lost rollback continues with the step that it was at', () => {
  const lost = runningAt('run schema');
  lost.order(abort);
  lost.run(undefined, () => lost.state().current?.name === 'undo install');
  const site = restarted(lost);
  site.order(abort);
  site.run();
  expect([site.record().state, undone(site)]).toEqual(['rolled-back', ['undo install', 'undo drain']]);
});

test('a record without a checkpoint continues at its stage', () => {
  const lost = runningAt('run schema');
  const site = play({ site: lost.record(), at: lost.now() });
  site.say('retry', {});
  site.run();
  expect(site.names()).toEqual(['run schema', 'verify', 'undo drain']);
});

test('a site whose window ended while it was lost waits for a person', () => {
  const lost = runningAt('run schema');
  const site = restarted(lost, lost.record().window.to - lost.now() + minute);
  site.run();
  expect([site.record().state, site.names()]).toEqual(['blocked', []]);
});

test('a half-migrated site is not skipped by way of a new pre-flight', () => {
  const site = restarted(runningAt('run schema'));
  site.say('skip', { reason: 'by hand' });
  site.say('retry', {});
  site.order(abort);
  expect(site.record().state).toBe('failed');
});

test.each([
  ['run backup', 0],
  ['run schema', 1],
])('after a retry of the upgrade, a site lost at "%s" has %i blockers', (name, count) => {
  const site = restarted(runningAt(name));
  site.order({ name: 'go-on' });
  expect(site.record().blockers).toHaveLength(count);
});

test('after the retry of a lost site, a restore is held, because people may have worked meanwhile', () => {
  const plan = aPlan({
    version: 1,
    recipe: { ...aPlan().recipe, migrate: [{ id: 'schema', run: 'x', timeoutMs: minute }] },
  });
  const lost = play({ plan });
  lost.start(undefined, () => lost.state().current?.name === 'run schema');
  const site = play({ plan, site: withCheckpoint(lost.state()), at: lost.now(), asks: true });
  site.say('retry', {});
  site.run(({ name }) => (name === 'verify' ? { verdict: 'failed' } : undefined));
  expect([site.record().heldRollback?.cause, undone(site)]).toEqual([expect.any(String), []]);
});

const stop = { id: 'stop', run: 'stop', undo: 'start', timeoutMs: minute };
const oneWay = aPlan({
  recipe: { ...aPlan().recipe, stop, migrate: [{ id: 'schema', run: 'x', timeoutMs: minute }] },
});
const lostAt = (name, script) => {
  const lost = play({ plan: oneWay });
  lost.start(script, () => lost.state().current?.name === name);
  const site = play({ plan: oneWay, site: withCheckpoint(lost.state()), at: lost.now(), asks: true });
  return { site, attempt: lost.record().attempt };
};
const count = (site, tables) =>
  site.dispatch({
    type: 'counted',
    result: {
      type: 'answered',
      key: countKey(site.state()),
      answer: { loss: { since: 1, countedAt: 2, tables, unknown: [] } },
    },
  });

test.each(['undo install', 'undo snapshot'])(
  'a rollback that was lost at "%s" stops the site and copies it again',
  (name) => {
    const { site, attempt } = lostAt(name, (action) =>
      action.name === 'run schema' ? { verdict: 'failed' } : undefined,
    );
    site.say('retry', {});
    site.run();
    expect(site.did.slice(0, 3)).toMatchObject([
      { name: 'run stop', attempt: attempt + 1 },
      { name: 'site.copy', attempt: attempt + 1 },
      { name, attempt },
    ]);
    expect([site.record().state, site.record().safetyCopies.length]).toEqual(['rolled-back', 2]);
  },
);

test('a rollback that was lost after its restore restores nothing again', () => {
  const { site } = lostAt('undo stop', (action) =>
    action.name === 'run schema' ? { verdict: 'failed' } : undefined,
  );
  site.say('retry', {});
  site.run();
  expect(site.names()).toEqual(['undo stop', 'verify', 'undo drain']);
});

test('a retry that withdraws a held rollback does not run the interrupted step again', () => {
  const { site, attempt } = lostAt('run schema');
  site.order(abort);
  count(site, [{ name: 'stock', before: 3, now: 4 }]);
  site.say('retry', {});
  site.run();
  expect([site.did[0], site.record().state]).toMatchObject([{ name: 'run schema', attempt }, 'done']);
});

test('a half-migrated site can still be rolled back after a skip and a failed pre-flight', () => {
  const { site } = lostAt('run schema');
  site.say('skip', { reason: 'by hand' });
  site.say('retry', {});
  site.run(({ name }) => (name === 'pre-flight' ? { verdict: 'failed' } : undefined));
  expect(site.say('rollback', { reason: 'cannot repair', now: true })).toBeUndefined();
  count(site, []);
  site.run();
  expect([site.record().state, undone(site)]).toEqual([
    'rolled-back',
    expect.arrayContaining(['undo snapshot']),
  ]);
});
