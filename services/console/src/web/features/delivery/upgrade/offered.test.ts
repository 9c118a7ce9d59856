import { noSites } from '@perennial/domain/delivery/upgrade/run/rules';
import { expect, test } from 'vitest';
import { offeredAt, offeredFor } from './offered.ts';

const at = '2026-12-18T10:00:00+08:00';
const run = { phases: [], blockers: [], waves: [] };
const phase = { phase: 'rollout' as const, plannedMs: 1, startedAt: at, pausedMs: 0 };
const blocker = { step: 'verify', reason: 'a check failed', since: at, waivable: false };

test('an upgrade that was opened waits for its start; one that is over takes its sites back', () => {
  expect(offeredFor(run)).toEqual(['start', 'abort']);
  const over = { ...run, phases: [phase], outcome: 'closed' as const };
  expect(offeredFor(over)).toEqual([]);
  const sites = { ...noSites, total: 2, done: 1, skipped: 1 };
  const wave = {
    number: 1,
    name: 'all',
    parallel: 5,
    soakMs: 0,
    maxFailed: 0,
    state: 'done' as const,
    sites,
  };
  expect(offeredFor({ ...over, waves: [wave] })).toEqual(['rollback']);
});

test('under way it can be paused; what stands in the way can be tried again', () => {
  expect(offeredFor({ ...run, phases: [phase] })).toEqual(['pause', 'abort']);
  expect(offeredFor({ ...run, phases: [phase], pausedAt: at, blockers: [blocker] })).toEqual([
    'retry',
    'resume',
    'abort',
  ]);
});

test('a site goes back once something was done there, and is left out as long as its users are in', () => {
  const site = { state: 'running' as const, blockers: [], begun: [] };
  expect(offeredAt(site)).toEqual(['skip']);
  expect(offeredAt({ ...site, begun: ['install'], downSince: at })).toEqual(['rollback']);
  expect(offeredAt({ ...site, state: 'done', outcome: 'done' })).toEqual(['rollback']);
});

test('a site that waits on its way back is not offered another one', () => {
  const begun = ['install'];
  const rollback = {
    cause: 'gate' as const,
    reason: 'totals',
    calledAt: at,
    begun,
    fromService: true,
    now: false,
  };
  expect(offeredAt({ state: 'waiting', blockers: [], begun, rollback })).toEqual(['extend-window']);
});
