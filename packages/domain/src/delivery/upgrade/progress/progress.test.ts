import { expect, test } from 'vitest';
import { openUpgrade } from '../run/open.ts';
import { noSites, type UpgradeRecord, type WaveRun } from '../run/rules.ts';
import { aPlan } from '../testing/a-plan.ts';
import { aSite } from '../testing/a-site.ts';
import { activeWaves, upgradeProgress } from './progress.ts';

const { record } = openUpgrade(
  {
    tenant: 'north',
    no: 'U-1',
    plan: aPlan(),
    planHash: 'a',
    author: { id: 'ann', name: 'Ann' },
    workflowId: 'upgrade/north/U-1',
    requestId: 'test',
  },
  0,
);
const wave = (number: number, state: WaveRun['state']): WaveRun => ({
  number,
  name: `w${number}`,
  parallel: 5,
  soakMs: 0,
  maxFailed: 0,
  state,
  sites: noSites,
});
const running: UpgradeRecord = {
  ...record,
  phase: 'rollout',
  waves: [wave(1, 'done'), wave(2, 'running'), wave(3, 'planned')],
  sites: { ...noSites, total: 3, open: 2, done: 1 },
};

test('lists only active waves; the rehearsal is wave 0', () => {
  expect(activeWaves(running)).toEqual([2]);
  expect(activeWaves({ ...running, phase: 'rehearsal' })).toEqual([0]);
  expect(activeWaves({ ...running, outcome: 'closed' })).toEqual([]);
  const takenBack = { ...wave(1, 'done'), sites: { ...noSites, total: 1, open: 1 } };
  expect(activeWaves({ ...running, outcome: 'closed', waves: [takenBack] })).toEqual([1]);
});

test('what is nearly done is not shown as done', () => {
  const sites = [aSite({ state: 'running', stage: 'soak' }), aSite({ state: 'done', outcome: 'done' })];
  const { done, atWork } = upgradeProgress(running, sites, 0);
  expect(done).toBe(0.333);
  expect(atWork.map((site) => site.done)).toEqual([0.888, 1]);
});

test('reports a stall only while it lasts', () => {
  const heldUp = { by: 'upgrade', what: 'U-7', since: 5 } as const;
  const { atWork } = upgradeProgress(running, [aSite({ state: 'running', heldUp }), aSite()], 0);
  expect(atWork.map((site) => site.heldUp)).toEqual([heldUp, undefined]);
});

test('reports a rollback and its downtime until the next attempt starts', () => {
  const called = {
    cause: 'window' as const,
    reason: 'no time',
    calledAt: 1,
    begun: [],
    fromService: false,
    now: false,
  };
  const rollback = { ...called, endedAt: 2 };
  const sites = [
    aSite({ state: 'blocked', rollback: called, downSince: 1 }),
    aSite({ state: 'parked', rollback }),
    aSite({ state: 'blocked', rollback, downSince: 3 }),
    aSite({ state: 'done', outcome: 'done', rollback }),
  ];
  const { atWork } = upgradeProgress(running, sites, 0);
  expect(atWork.map((site) => site.rollback)).toEqual(['no time', 'no time', undefined, undefined]);
  expect(atWork.map((site) => site.downSince)).toEqual([1, undefined, 3, undefined]);
});
