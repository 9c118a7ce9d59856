/** No release reaches a later wave before a pilot has passed, unless a person decides so. */
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { playFleet } from './testing/fleet.ts';

const day = 86_400_000;
const at = Date.UTC(2026, 10, 2, 1);

const announced = ({ maxFailed = 0, fails = false } = {}) => {
  const waves = [
    { name: 'pilot', take: { count: 1 }, maxFailed, soakMs: day },
    { name: 'rest', take: { rest: true } },
  ];
  const fleet = playFleet({
    plan: aPlan({ waves }),
    sites: ['a', 'b', 'c'].map((id) => ({ id })),
    at,
    noticeMs: day,
    script:
      (site) =>
      (action, { attempt }) =>
        fails && site === 'a' && attempt === 1 && action.name === 'run schema'
          ? { verdict: 'failed' }
          : undefined,
  });
  fleet.say('start', {});
  fleet.go(() => fleet.record().phase === 'notice');
  fleet.enter('a', 1);
  return fleet;
};

const withoutPilot = {
  'has failed': () => announced({ fails: true }),
  'has failed in a wave that allows it': () => announced({ fails: true, maxFailed: 1 }),
  'was skipped': () => {
    const fleet = announced();
    fleet.sayTo('a', 'skip', { reason: 'stocktaking' });
    return fleet;
  },
  'was rolled back with its wave': () => {
    const fleet = announced();
    fleet.go(() => fleet.record().waves[0].state === 'soaking');
    fleet.say('rollback', { wave: 1, reason: 'labels are wrong', now: true });
    return fleet;
  },
};
const atOthers = (fleet) => fleet.did.filter(({ site }) => site === 'b' || site === 'c');

test.each(Object.entries(withoutPilot))('if the pilot %s, a retry changes no other site', (_, prepare) => {
  const fleet = prepare();
  fleet.go();
  fleet.say('retry', {});
  fleet.go();
  expect([atOthers(fleet), fleet.record().blockers]).toMatchObject([[], [{ finding: 'pilot' }]]);
  expect(fleet.say('accept', { finding: 'pilot', reason: 'only this customer is affected' })).toBeUndefined();
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 2 } });
});

test.each(Object.entries(withoutPilot))(
  'if the pilot %s, its second attempt lets the others follow',
  (_, prepare) => {
    const fleet = prepare();
    fleet.go();
    fleet.sayTo('a', 'retry', {});
    fleet.go();
    expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 3 } });
  },
);

test('the others wait for a postponed pilot, and for its soak', () => {
  const fleet = announced();
  fleet.sayTo('a', 'postpone', { startsAt: at + 7 * day });
  fleet.go();
  expect(fleet.record().blockers).toMatchObject([{ finding: 'pilot' }]);
  fleet.idleUntil(at + 20 * day);
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 3 } });
  expect(atOthers(fleet)[0].from).toBeGreaterThanOrEqual(at + 8 * day);
});
