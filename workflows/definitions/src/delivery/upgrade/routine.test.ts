/** Postponed sites, manual steps, and the staging site that follows the rollout. */

import { aManualPlan } from '@perennial/domain/delivery/upgrade/testing/a-manual-plan';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aReport } from '@perennial/domain/delivery/upgrade/testing/a-report';
import { defaultDisplay, localTime } from '@perennial/domain/platform/flow/display/rules';
import { dueOf } from '@perennial/domain/platform/flow/phase-clock/rules';
import { expect, test } from 'vitest';
import { currentDetails } from './details.ts';
import { playFleet } from './testing/fleet.ts';

const day = 86_400_000;
const at = Date.UTC(2026, 10, 2, 1);
const nextWeek = at + 7 * day;

const announced = ({ parallel = 1, fails = (_site: string, _record): boolean => false } = {}) => {
  const waves = [
    { name: 'first', take: { count: 2 }, parallel, maxFailed: 2, soakMs: day },
    { name: 'rest', take: { rest: true }, maxFailed: 1 },
  ];
  const fleet = playFleet({
    plan: aPlan({ waves }),
    sites: ['a', 'b', 'c'].map((id) => ({ id })),
    at,
    noticeMs: day,
    step: (name) => (name === 'checkStaging' ? { follows: true } : undefined),
    script: (site) => (action, record) =>
      action.name === 'run schema' && fails(site, record) ? { verdict: 'failed' } : undefined,
  });
  fleet.say('start', {});
  fleet.go(() => fleet.record().phase === 'notice');
  fleet.enter('a', 1);
  return fleet;
};
const drainedAt = (fleet, site: string): number =>
  fleet.did.findLast((one) => one.site === site && one.name === 'run drain').from;

test.each([
  [1, 'planned'],
  [2, 'planned'],
  [1, 'backup'],
])('nobody waits for a postponed site, and nothing is late (%i at once, %s)', (parallel, when) => {
  const fleet = announced({ parallel });
  if (when === 'backup') fleet.go(() => fleet.siteOf('a').stage === 'backup');
  expect(fleet.sayTo('a', 'postpone', { startsAt: nextWeek })).toBeUndefined();
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 3 } });
  for (const site of ['b', 'c', 'staging']) expect(drainedAt(fleet, site)).toBeLessThan(at + 3 * day);
  const own = fleet.did.filter(({ site, from }) => site === 'a' && from >= nextWeek);
  expect(own.slice(0, 2)).toMatchObject([{ name: 'pre-flight', from: nextWeek }, { name: 'run backup' }]);
  expect(fleet.kinds().filter((kind) => /late|warning/.test(kind))).toEqual([]);
});

test.each([
  ['postpone', { startsAt: at + 4 * day }, 'done'],
  ['skip', { reason: 'next year' }, 'skipped'],
])('%s ends the wait for a postponed site early', (name, body, outcome) => {
  const fleet = announced();
  fleet.sayTo('a', 'postpone', { startsAt: nextWeek });
  fleet.go(() => fleet.record().staging === 'ended');
  expect(fleet.record().waves[0].postponed).toEqual([{ site: 'a', startsAt: nextWeek }]);
  expect(currentDetails(fleet.state(), fleet.now(), { locale: 'en', offsets: [[0, 0]] })).toContain(
    'a is postponed to',
  );
  fleet.sayTo('a', name, body);
  fleet.go();
  expect([fleet.record().outcome, fleet.siteOf('a').outcome]).toEqual(['closed', outcome]);
  expect(fleet.now()).toBeLessThan(at + 5 * day);
});

test('beside a postponed pilot, the first screen shows the other wave’s deadline, failed site and remaining work', () => {
  const waves = [
    { name: 'pilot', take: { count: 1 } },
    { name: 'rest', take: { rest: true } },
  ];
  const fleet = playFleet({
    plan: aPlan({ waves }),
    sites: [{ id: 'a' }, { id: 'b' }],
    at,
    noticeMs: day,
    script: (site) => (action, record) =>
      site === 'b' && action.name === 'run schema' && record.attempt === 1
        ? { verdict: 'failed' }
        : undefined,
  });
  const row = (label: string) =>
    currentDetails(fleet.state(), fleet.now(), defaultDisplay)
      .split('\n')
      .find((line) => line.startsWith(`- ${label}`));
  fleet.say('start', {});
  fleet.go(() => fleet.record().phase === 'notice');
  fleet.enter('a', 1);
  fleet.sayTo('a', 'postpone', { startsAt: nextWeek });
  fleet.go(() => fleet.record().state === 'blocked');
  fleet.say('accept', { finding: 'pilot', reason: 'the fix is urgent' });
  fleet.go();
  const { dueAt } = dueOf(fleet.record().waves[1].clock);
  expect(dueAt).toBeLessThan(nextWeek);
  expect(row('须由工程师处理')).toContain(
    `截止 ${localTime(defaultDisplay, dueAt)}，第 2 批已停止：b 升级失败`,
  );
  expect(row('批次')).toMatch(/已完成 0.*；1 pilot：有站点待升级/);
  expect(row('下一步')).toMatch(/：处理后继续第 2 批 rest，a 已改期至/);
  fleet.sayTo('b', 'retry', {});
  fleet.go(() => fleet.record().waves[1].state === 'running');
  expect(row('下一步')).toMatch(/：完成第 2 批 rest（还有 1 个站点），a 已改期至/);
  const named = { ...fleet.state(), record: { ...fleet.record(), customer: 'c-1', customerName: '恒泰' } };
  expect(currentDetails(named, 0, defaultDisplay)).toMatch(/^..U-1 · 恒泰 · /);
});

test('an offline site and the staging site cannot be postponed', () => {
  const fleet = announced();
  fleet.go(() => fleet.siteOf('a').stage === 'migrate');
  expect(fleet.sayTo('a', 'postpone', { startsAt: nextWeek })).toBe('site.down');
  expect(fleet.sayTo('staging', 'postpone', { startsAt: nextWeek })).toBe('site.rehearsal');
});

test.each([
  [
    'one site rolled back',
    (site) => site === 'b',
    { outcome: 'done', rehearsed: { outcome: 'rolled-back' } },
  ],
  ['no site was upgraded', (site) => site !== 'staging', { rollback: { cause: 'rehearsed' } }],
  ['its own upgrade failed', (_, { rehearsed }) => Boolean(rehearsed), { rollback: { cause: 'gate' } }],
])('the staging site after %s', (_, fails, expected) => {
  const fleet = announced({ fails });
  fleet.go();
  if (fleet.record().state === 'blocked')
    fleet.say('accept', { finding: 'pilot', reason: 'try the last site' });
  fleet.go();
  expect(fleet.record().outcome).toBe('closed');
  expect(fleet.siteOf('staging')).toMatchObject(expected);
});

test('the summary names a manual step, of the rehearsal and of a wave, until it is reported', () => {
  const plan = aPlan({ version: 2, recipe: { ...aPlan().recipe, apply: aManualPlan().recipe.apply } });
  const fleet = playFleet({ plan, sites: [{ id: 'a' }], at });
  const details = () => currentDetails(fleet.state(), fleet.now(), { locale: 'en', offsets: [[0, 0]] });
  fleet.say('start', {});
  for (const site of ['staging', 'a']) {
    fleet.go(() => details().includes(`${site} waits for a person`));
    expect(details()).toMatch(/waits for a person: ..due .*run install/);
    do {
      fleet.sayTo(site, 'report', aReport(fleet.siteOf(site).task.number, 'passed'));
      fleet.go(() => Boolean(fleet.siteOf(site).task ?? fleet.siteOf(site).outcome));
    } while (fleet.siteOf(site).task);
    expect(details()).not.toContain(`${site} waits for a person`);
  }
});
