/** The effect of a plan edit on sites whose wave has already begun. */
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import type { Script } from '../site-upgrade/testing/play.ts';
import { type Fleet, playFleet } from './testing/fleet.ts';
import type { FleetSite } from './testing/fleet-world.ts';

const old = 'a'.repeat(64);
const next = 'b'.repeat(64);
const general = (...ids: string[]): FleetSite[] => ids.map((id) => ({ id, ring: 'general' }));
const plan = aPlan({
  select: {},
  waves: [
    { name: 'canary', take: { count: 1 }, soakMs: 86_400_000 },
    { name: 'rest', take: { rest: true } },
  ],
});
const schema = { id: 'mended-schema', run: './schema 2', undo: './schema 2 undo', timeoutMs: 60_000 };
const mended = { ...plan, recipe: { ...plan.recipe, migrate: [schema] } };

const untilAsked = (fleet: Fleet): void =>
  fleet.go(() => fleet.record().phase === 'approval' && fleet.state().asking.length === 0);
const sign = (fleet: Fleet, no: string): void => {
  untilAsked(fleet);
  fleet.outcome(no, 'approved');
};
const doneAt = (fleet: Fleet, site: string): string[] =>
  fleet.did.filter((one) => one.site === site).map(({ name }) => name);

/** Signed for the first plan alone. */
const begun = (sites: FleetSite[], script?: Script): Fleet => {
  const fleet = playFleet({
    plan,
    sites,
    at: Date.UTC(2026, 10, 2, 1),
    signs: false,
    script: (site) => (site === 'staging' || !script ? () => undefined : script),
  });
  fleet.say('start', {});
  sign(fleet, 'U-1.plan.1');
  return fleet;
};

/** The first plan's migration fails at every site; the canary is back on its old version. */
const failed = (...ids: string[]): Fleet => {
  const fleet = begun(general(...ids), ({ name }) =>
    name === 'run schema' ? { verdict: 'failed' } : undefined,
  );
  fleet.go();
  expect(fleet.siteOf('a')).toMatchObject({ outcome: 'rolled-back', planHash: old });
  return fleet;
};

test('a site that has failed begins nothing before the new plan is signed, and then goes by that one', () => {
  const fleet = failed('a', 'b');
  expect(fleet.replan(mended, next)).toBeUndefined();
  untilAsked(fleet);
  const before = doneAt(fleet, 'a').length;
  expect(fleet.sayTo('a', 'retry', {})).toBe('plan.unsigned');
  fleet.go();
  expect(fleet.record().approvals).toMatchObject([
    { no: 'U-1.plan.1', state: 'executing', replaced: true },
    { no: 'U-1.plan.2', state: 'pending', planHash: next },
  ]);
  expect(doneAt(fleet, 'a')).toHaveLength(before);
  expect(doneAt(fleet, 'b')).toEqual([]);

  sign(fleet, 'U-1.plan.2');
  fleet.go();
  // The stopped wave still needs a person's decision.
  expect(fleet.record()).toMatchObject({ phase: 'rollout', blockers: [{ step: 'wave 1' }] });
  expect(fleet.sayTo('a', 'retry', {})).toBeUndefined();
  fleet.go();
  expect(doneAt(fleet, 'a').slice(before)).toContain('run mended-schema');
  expect(doneAt(fleet, 'a').slice(before)).not.toContain('run schema');
  expect(fleet.siteOf('a')).toMatchObject({ outcome: 'done', planHash: next });
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 2 } });
});

test('a plan may be for nobody but the site that has failed', () => {
  const fleet = failed('a');
  fleet.replan(mended, next);
  sign(fleet, 'U-1.plan.2');
  fleet.go();
  expect(fleet.sayTo('a', 'retry', {})).toBeUndefined();
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 1 } });
});

test('a site that the new plan excludes cannot be retried', () => {
  const fleet = failed('a', 'b');
  fleet.replan({ ...mended, select: { except: ['a'] } }, next);
  sign(fleet, 'U-1.plan.2');
  fleet.go();
  expect(fleet.sayTo('a', 'retry', {})).toBe('plan.leftOut');
});

test('a site on the new version goes back by the steps it was upgraded by, and needs no signature for that', () => {
  const fleet = begun(general('a', 'b'));
  fleet.go(() => fleet.record().waves[0]?.state === 'soaking');
  fleet.replan(mended, next);
  untilAsked(fleet);
  expect(fleet.sayTo('a', 'rollback', { reason: 'prices are wrong' })).toBeUndefined();
  fleet.go(() => fleet.siteOf('a')?.outcome === 'rolled-back');
  expect(doneAt(fleet, 'a')).toContain('undo schema');
  expect(fleet.siteOf('a')).toMatchObject({ planHash: old, rollback: { verdict: 'passed' } });
  expect(fleet.record().phase).toBe('approval');
  expect(fleet.sayTo('a', 'retry', {})).toBe('plan.unsigned');
});

test('returning to an earlier plan needs new signatures', () => {
  const fleet = failed('a', 'b');
  fleet.replan(mended, next);
  fleet.replan(plan, old);
  untilAsked(fleet);
  expect(fleet.record().approvals.at(-1)).toMatchObject({ no: 'U-1.plan.2', state: 'pending' });
  expect(fleet.sayTo('a', 'retry', {})).toBe('plan.unsigned');
});

test('a site that was left out before its wave is not slipped past the signatures, the notice or the canary', () => {
  const fleet = playFleet({
    plan,
    sites: general('a', 'b'),
    at: Date.UTC(2026, 10, 2, 1),
    signs: false,
    noticeMs: 86_400_000,
  });
  fleet.say('start', {});
  untilAsked(fleet);
  fleet.enter('b', 2);
  fleet.sayTo('b', 'skip', { reason: 'month end' });
  expect(fleet.sayTo('b', 'retry', {})).toBe('plan.unsigned');
  sign(fleet, 'U-1.plan.1');
  fleet.go(() => fleet.record().phase === 'notice');
  expect(fleet.sayTo('b', 'retry', {})).toBe('notice.running');
  fleet.go(() => fleet.record().phase === 'rollout');
  expect(fleet.sayTo('b', 'retry', {})).toBe('site.planned');
});
