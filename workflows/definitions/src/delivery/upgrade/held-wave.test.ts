import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { defaultDisplay } from '@perennial/domain/platform/flow/display/rules';
import { expect, test } from 'vitest';
import { searchAttributes } from './attributes.ts';
import { currentDetails } from './details.ts';
import { playFleet } from './testing/fleet.ts';
import { progressLabel } from './timeline.ts';

const plan = aPlan({
  recipe: { ...aPlan().recipe, migrate: [{ id: 'schema', run: 'x', timeoutMs: 60_000 }] },
  waves: [{ name: 'all', take: { rest: true }, parallel: 1, soakMs: 864_000_000 }],
});
const start = (options) => {
  const fleet = playFleet({
    plan,
    sites: [{ id: 'busy' }, { id: 'idle' }],
    at: Date.UTC(2026, 10, 2),
    ...options,
  });
  fleet.say('start', {});
  return fleet;
};
const details = (fleet) => currentDetails(fleet.state(), 0, { locale: 'en', offsets: [[0, 0]] });

const rollingBack = () => {
  const fleet = start({
    loss: (site) => ({ tables: site === 'busy' ? [{ name: 'stock' }] : [], unknown: [] }),
  });
  fleet.go(() => fleet.record().waves[0]?.state === 'soaking');
  fleet.say('rollback', { reason: 'wrong prices', now: true });
  fleet.go();
  return fleet;
};

test('in a wave, only the site that would lose data waits', () => {
  const fleet = rollingBack();
  expect([fleet.siteOf('busy').state, fleet.siteOf('idle').state]).toEqual(['blocked', 'rolled-back']);
  expect(details(fleet)).toMatch(
    /Offline: no site.*busy is blocked: ..a lead and the customer’s owner must sign/s,
  );
  const outcome = { no: fleet.siteOf('busy').heldRollback.approval, state: 'executing', mayNotExecute: [] };
  fleet.feedSite('busy', { type: 'approval', outcome });
  fleet.go();
  expect(fleet.record().outcome).toBe('rolled-back');
  expect(searchAttributes(fleet.state()).Phase).toEqual(['rolled-back']);
});

test('a site that keeps the new version stops the rollback, which can be requested again', () => {
  const fleet = rollingBack();
  fleet.sayTo('busy', 'keep', { reason: 'prices are corrected' });
  fleet.go();
  expect(fleet.record()).toMatchObject({
    state: 'blocked',
    sites: { 'done': 1, 'rolled-back': 1 },
    blockers: [{ reason: expect.stringContaining('keep the new version: busy') }],
  });
  fleet.say('rollback', { reason: 'still wrong', now: true });
  fleet.go();
  expect(fleet.siteOf('busy').heldRollback.approval).toBe('U-1.rollback-busy.2');
});

test('the upgrade names a site that is down, and is found as blocked', () => {
  const fleet = start({
    script:
      (site) =>
      ({ name }) =>
        site === 'busy' && name.endsWith(' install') ? { verdict: 'failed' } : undefined,
  });
  fleet.go();
  expect(details(fleet)).toMatch(
    /^.*\n\n- busy is offline: ..since.*\n- Sites: .*1 offline.*\n- busy is blocked: ..an engineer must act.*install: x/,
  );
  expect(currentDetails(fleet.state(), 0, defaultDisplay)).toContain(
    '- busy 受阻：**须由工程师处理；回退阶段未通过**',
  );
  expect(searchAttributes(fleet.state()).Phase).toEqual(['blocked']);
  expect(progressLabel(fleet.state(), defaultDisplay)).toMatch(/^第 \d 批 .*busy 停机中 · busy 受阻 · 共/);
});
