/** Commands to single sites, and their effect on the rest of the upgrade. */
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { playFleet } from './testing/fleet.ts';

const hour = 3_600_000;
const sites = ['a', 'b', 'c', 'd'].map((id) => ({ id, ring: 'general' }) as const);
const waves = [
  { name: 'canary', take: { count: 1 }, soakMs: 24 * hour },
  { name: 'rest', take: { rest: true }, parallel: 3 },
] as const;

const soaking = () => {
  const fleet = playFleet({ plan: aPlan({ waves: [...waves] }), sites, at: Date.UTC(2026, 10, 2, 1) });
  fleet.say('start', {});
  fleet.go(() => fleet.record().waves[0]?.state === 'soaking');
  return fleet;
};

test('a canary that is rolled back while it soaks stops the upgrade, until somebody says that it goes on', () => {
  const fleet = soaking();
  const soakUntil = fleet.record().waves[0]?.soakUntil;
  fleet.sayTo('a', 'rollback', { reason: 'prices are wrong' });
  fleet.go();
  expect(fleet.record()).toMatchObject({
    state: 'blocked',
    blockers: [{ step: 'wave 1', reason: 'a: prices are wrong' }],
    waves: [{ state: 'stopped', sites: { 'done': 0, 'rolled-back': 1 } }, { state: 'planned' }],
  });
  fleet.say('accept', { finding: 'pilot', reason: 'only this customer has such prices' });
  fleet.go();
  // The next wave waits for the remaining soak time.
  expect(fleet.record().waves[1]?.startedAt).toBe(soakUntil);
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { 'done': 3, 'rolled-back': 1 } });
});

test('a retried canary soaks again before the upgrade continues', () => {
  const fleet = soaking();
  fleet.sayTo('a', 'rollback', { reason: 'prices are wrong' });
  fleet.go();
  fleet.sayTo('a', 'retry', { note: 'mended' });
  fleet.go(() => fleet.record().waves[0]?.state === 'soaking');
  const again = fleet.now();
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 4 } });
  expect(fleet.record().waves[1]?.startedAt).toBe(again + 24 * hour);
});

test('a site retried after a wave rollback stays on the new version', () => {
  const fleet = soaking();
  fleet.say('rollback', { wave: 1, reason: 'labels are wrong', now: true });
  fleet.go();
  expect(fleet.record().waves.map(({ state }) => state)).toEqual(['rolled-back', 'planned']);
  fleet.sayTo('a', 'retry', {});
  fleet.go();
  expect(fleet.siteOf('a')).toMatchObject({ outcome: 'done' });
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 4 } });
});

test('a retried site need not wait for its stopped wave', () => {
  const fleet = playFleet({
    plan: aPlan({ waves: [{ name: 'all', take: { rest: true }, parallel: 2 }] }),
    sites,
    at: Date.UTC(2026, 10, 2, 1),
    script: (site) => (action, record) =>
      ['a', 'b'].includes(site) && record.attempt === 1 && action.name === 'verify'
        ? { verdict: 'failed' }
        : undefined,
  });
  fleet.say('start', {});
  fleet.go();
  expect(['a', 'b'].map((site) => fleet.siteOf(site)?.outcome)).toEqual(['rolled-back', 'rolled-back']);
  fleet.sayTo('a', 'retry', {});
  fleet.go(() => fleet.siteOf('a')?.outcome === 'done');
  expect(fleet.record().waves).toMatchObject([{ state: 'stopped' }]);
  expect(fleet.siteOf('c')).toMatchObject({ state: 'waiting', begun: [] });
});
