/** Whole upgrades: waves, freezes, failures and user commands. */

import { office } from '@perennial/domain/contracts/sla/testing/clocks';
import type { SiteSchedule } from '@perennial/domain/delivery/freeze/rules';
import { openWindows } from '@perennial/domain/delivery/freeze/windows';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { UpgradeCommandBodies } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import { upgradePhases } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import { type UpgradeRefusal, upgradeRefusals } from '@perennial/domain/delivery/upgrade/run/refusals/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import type { Actor } from '@perennial/domain/scope/rules';
import { expect, test } from 'vitest';
import { always, minute, type Script } from '../site-upgrade/testing/play.ts';
import { refusalDetail } from './allow.ts';
import { type Fleet, playFleet } from './testing/fleet.ts';
import type { FleetSite } from './testing/fleet-world.ts';

const hour = 60 * minute;
const day = 24 * hour;
const at = Date.UTC(2026, 10, 2, 1);
const many = (count: number, schedule?: SiteSchedule): FleetSite[] =>
  Array.from({ length: count }, (_, i) => ({
    id: `site-${i + 1}`,
    ring: i === 0 ? 'canary' : 'general',
    ...(schedule ? { schedule } : {}),
  }));
const plan = aPlan({
  waves: [
    { name: 'canary', take: { ring: 'canary' }, soakMs: day },
    { name: 'first', take: { percent: 25 }, parallel: 2 },
    { name: 'rest', take: { rest: true }, parallel: 3, maxFailed: 1 },
  ],
});

const begun = (over: Partial<Parameters<typeof playFleet>[0]> = {}): Fleet => {
  const fleet = playFleet({ plan, sites: many(12), at, ...over });
  fleet.say('start', {});
  return fleet;
};

test('twelve sites in three waves: rehearsed, signed, announced, upgraded, reviewed', () => {
  const fleet = begun({ noticeMs: 10 * day });
  fleet.go();
  const record = fleet.record();
  expect(record).toMatchObject({ outcome: 'closed', blockers: [], sites: { total: 12, open: 0, done: 12 } });
  expect(record.phases.map((p) => p.phase)).toEqual(upgradePhases);
  expect(record.waves.map((w) => [w.name, w.state, w.sites.done])).toEqual([
    ['canary', 'done', 1],
    ['first', 'done', 3],
    ['rest', 'done', 8],
  ]);
  const real = fleet.did.filter(({ site }) => site !== 'staging');
  expect(Math.min(...real.map((d) => d.from))).toBeGreaterThanOrEqual(at + 10 * day);
  // The canary soaks for a day before any other site starts.
  const canary = Math.max(...real.filter((d) => d.site === 'site-1').map((d) => d.to));
  expect(Math.min(...real.filter((d) => d.site !== 'site-1').map((d) => d.from))).toBe(canary + day);
});

test('never more sites at a time than the wave allows', () => {
  const fleet = begun();
  fleet.go();
  const of = (wave: string[]) => fleet.did.filter(({ site }) => wave.includes(site));
  const atOnce = (wave: string[]): number =>
    Math.max(
      ...of(wave).map(({ from }) => {
        const busy = wave.filter((site) => {
          const own = of([site]);
          return own[0] && own[0].from <= from && from < Math.max(...own.map((d) => d.to));
        });
        return busy.length;
      }),
    );
  expect(atOnce(['site-2', 'site-3', 'site-4'])).toBe(2);
  expect(
    atOnce(
      many(12)
        .slice(4)
        .map(({ id }) => id),
    ),
  ).toBe(3);
});

test('twelve sites across a frozen weekend and the Spring Festival: nothing runs outside a window, nothing fails', () => {
  // Nights from Friday to Sunday; frozen the first weekend, and for the festival of 2027.
  const name = { zh: '冻结', en: 'freeze' };
  const schedule: SiteSchedule = {
    windows: { ...always.windows, weekly: [{ days: ['fri', 'sat', 'sun'], from: '22:00', to: '04:00' }] },
    freezes: [
      { id: 'closing', name, when: { kind: 'span', from: '2027-01-29', to: '2027-01-31' } },
      { id: 'spring', name, when: { kind: 'span', from: '2027-02-05', to: '2027-02-12' } },
    ],
    calendars: [],
  };
  const from = Date.UTC(2027, 0, 28, 1);
  const slow: Script = ({ name: action }) => (action === 'run backup' ? { ms: 50 * minute } : undefined);
  const step = { id: 'backup', run: './backup', undo: './backup undo', timeoutMs: 2 * hour };
  const nightly: UpgradePlan = { ...plan, recipe: { ...plan.recipe, backup: step } };
  const hours = { people: office, versionOf: () => 1 };
  const options = { plan: nightly, sites: many(12, schedule), at: from, script: () => slow, hours };
  const fleet = playFleet(options);
  fleet.say('start', {});
  fleet.go();
  expect(fleet.record()).toMatchObject({
    outcome: 'closed',
    sites: { done: 12, 'failed': 0, 'rolled-back': 0 },
  });
  // Holidays and closed windows cause no lateness.
  expect(fleet.kinds().filter((kind) => /warning|late|escalated/.test(kind))).toEqual([]);
  const open = openWindows(schedule, from, from + 120 * day);
  const real = fleet.did.filter(({ site, name: action }) => site !== 'staging' && action !== 'watch');
  for (const one of real) expect(open.some((w) => w.from <= one.from && one.to <= w.to)).toBe(true);
  const begins = (of: typeof real): string => new Date(Math.min(...of.map((d) => d.from))).toISOString();
  // Uses the rest of Sunday night after the freeze, and of Friday night after the festival.
  expect(begins(real)).toBe('2027-01-31T16:00:00.000Z');
  expect(begins(real.filter(({ site }) => site !== 'site-1'))).toBe('2027-02-12T16:00:00.000Z');
});

const bad =
  (...sites: string[]) =>
  (site: string): Script =>
  (action, { rollback }) =>
    sites.includes(site) && !rollback && action.name === 'verify' ? { verdict: 'failed' } : undefined;

test('a wave stops at its threshold until it is resumed or the site is retried', () => {
  const fleet = begun({ script: bad('site-2') });
  fleet.go();
  expect(fleet.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'wave 2' }] });
  expect(fleet.record().waves[1]).toMatchObject({ state: 'stopped', sites: { 'rolled-back': 1 } });
  expect(fleet.siteOf('site-4')?.state ?? 'planned').not.toBe('done');
  expect(fleet.say('accept', { finding: 'wave.2', reason: 'known, fixed next week' })).toBeUndefined();
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { 'done': 11, 'rolled-back': 1 } });
});

test('a stopped wave holds a site with a later window, even if all its sites may run at once', () => {
  const saturdays: SiteSchedule = {
    ...always,
    windows: { ...always.windows, weekly: [{ days: ['sat'], from: '22:00', to: '04:00' }] },
  };
  const fleet = begun({
    plan: aPlan({ waves: [{ name: 'all', take: { rest: true }, parallel: 5 }] }),
    sites: [{ id: 'first' }, { id: 'second' }, { id: 'later', schedule: saturdays }],
    script: bad('second'),
  });
  fleet.go();
  expect(fleet.record().waves[0]).toMatchObject({ state: 'stopped' });
  fleet.idleUntil(at + 20 * day);
  expect(fleet.did.filter(({ site }) => site === 'later')).toEqual([]);
  expect([fleet.siteOf('first').state, fleet.siteOf('second').state]).toEqual(['done', 'rolled-back']);

  fleet.say('accept', { finding: 'wave.1', reason: 'only this site is affected' });
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { 'done': 2, 'rolled-back': 1 } });
});

test('as many as a wave allows may fail in it', () => {
  const fleet = begun({ script: bad('site-7') });
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { 'done': 11, 'rolled-back': 1 } });
  const two = begun({ script: bad('site-7', 'site-8') });
  two.go();
  expect(two.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'wave 3' }] });
});

test('nothing begins at a customer without the signatures for exactly this plan', () => {
  const fleet = begun({ signs: false });
  fleet.go(() => fleet.record().phase === 'approval' && fleet.state().asking.length === 0);
  fleet.outcome('U-1.plan.1', 'approved');
  const { terms } = fleet.record();
  const edited = { planHash: 'b'.repeat(64), planVersion: 2, terms, reason: 'one site less' };
  expect(fleet.say('replan', edited)).toBeUndefined();
  expect(fleet.record()).toMatchObject({ phase: 'impact', approvals: [{ state: 'withdrawn' }] });
  const isAsked = () => fleet.record().approvals.length === 2 && fleet.state().asking.length === 0;
  fleet.go(isAsked);
  // A late outcome of the old approval does not approve the new plan.
  fleet.outcome('U-1.plan.1', 'executing');
  expect(fleet.record().phase).toBe('approval');
  fleet.outcome('U-1.plan.2', 'rejected');
  expect(fleet.record()).toMatchObject({
    state: 'blocked',
    blockers: [
      {
        step: 'approval',
        reasonCode: 'upgrade.retryApproval',
        reasonParams: { why: { messageCode: 'risk.state' } },
      },
    ],
  });
  fleet.say('retry', {});
  expect(fleet.state().asking).toEqual(['U-1.plan.3']);
  expect(fleet.did.filter(({ site }) => site !== 'staging')).toEqual([]);
});

test('the remaining waves are planned anew: signed again, not rehearsed again, and nobody twice', () => {
  const fleet = begun();
  const canary = () => fleet.record().waves[0]?.state === 'soaking';
  fleet.go(canary);
  const { terms } = fleet.record();
  fleet.say('replan', { planHash: 'b'.repeat(64), planVersion: 2, terms, reason: 'smaller steps' });
  fleet.go();
  const record = fleet.record();
  expect(record).toMatchObject({ outcome: 'closed', sites: { total: 12, done: 12 } });
  expect(record.approvals.map((a) => [a.no, a.planHash[0]])).toEqual([
    ['U-1.plan.1', 'a'],
    ['U-1.plan.2', 'b'],
  ]);
  expect(record.phases.filter((p) => p.phase === 'rehearsal')).toHaveLength(1);
  const installs = fleet.did.filter((d) => d.name === 'run install' && d.site !== 'staging');
  expect(new Set(installs.map((d) => d.site)).size).toBe(installs.length);
});

test('a full rollback starts with the last wave', () => {
  const fleet = begun();
  fleet.go(() => (fleet.record().waves[2]?.sites.done ?? 0) >= 3);
  expect(
    fleet.say('rollback', { reason: 'prices are wrong', now: true, causedBy: 'customer' }),
  ).toBeUndefined();
  fleet.go();
  const { sites, outcome } = fleet.record();
  expect(outcome).toBe('rolled-back');
  expect(sites).toMatchObject({ done: 0, open: 0 });
  const undone = fleet.did.filter((d) => d.back && d.name === 'undo install' && d.site !== 'staging');
  expect(undone.at(-1)?.site).toBe('site-1');
  expect(fleet.siteOf('site-1')?.rollback?.causedBy).toBe('customer');
});

test('after one wave is rolled back, the upgrade waits for a decision', () => {
  const fleet = begun();
  fleet.go(() => fleet.record().waves[0]?.state === 'soaking');
  expect(fleet.say('rollback', { wave: 2, reason: 'x' })).toBe('wave.none');
  fleet.say('rollback', { wave: 1, reason: 'a label is wrong', now: true });
  fleet.go();
  expect(fleet.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'wave 1' }] });
  expect(fleet.record().waves[0]).toMatchObject({ state: 'rolled-back', sites: { 'rolled-back': 1 } });
  fleet.say('accept', { finding: 'pilot', reason: 'only this customer has that label' });
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { 'done': 11, 'rolled-back': 1 } });
});

test('an abort during a wave leaves no users offline and starts no more sites', () => {
  const fleet = begun();
  fleet.go(() => fleet.siteOf('site-2')?.downSince !== undefined);
  fleet.say('abort', { reason: 'recall' });
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'aborted', sites: { done: 1 } });
  for (const { id } of many(12)) expect(fleet.siteOf(id)?.downSince).toBeUndefined();
  expect(fleet.siteOf('site-9')).toBeUndefined();
});

test('a long pause causes no lateness', () => {
  const fleet = begun();
  fleet.go(() => fleet.record().waves[1]?.state === 'running' && fleet.siteOf('site-2') !== undefined);
  fleet.say('pause', { reason: 'month end' });
  fleet.go();
  expect(fleet.record().state).toBe('paused');
  for (const { id } of many(12)) expect(fleet.siteOf(id)?.downSince).toBeUndefined();
  const events = fleet.kinds().filter((kind) => kind.startsWith('phase-') && kind !== 'phase-entered');
  expect(events).toEqual([]);
  expect(fleet.say('resume', {})).toBeUndefined();
  fleet.go();
  expect(fleet.record()).toMatchObject({ outcome: 'closed', sites: { done: 12 } });
});

test('findings block a step until they are accepted or retried', () => {
  const finding = {
    id: 'window:site-9',
    verdict: 'failed',
    evidence: 'its window is too short',
    waivable: true,
  } as const;
  const fleet = begun({ step: (name) => (name === 'judgeRehearsal' ? { findings: [finding] } : undefined) });
  fleet.go();
  expect(fleet.record()).toMatchObject({ state: 'blocked', phase: 'rehearsal' });
  expect(fleet.say('accept', { finding: 'x', reason: 'x' })).toBe('finding.none');
  expect(fleet.say('accept', { finding: finding.id, reason: 'extended by phone' })).toBeUndefined();
  fleet.go();
  expect(fleet.record().outcome).toBe('closed');
  let broken = true;
  const away = begun({ step: () => (broken ? new Error('the store is away') : undefined) });
  away.go();
  expect(away.record().blockers).toMatchObject([{ step: 'planSites', reason: 'the store is away' }]);
  broken = false;
  away.say('retry', {});
  away.go();
  expect(away.record().outcome).toBe('closed');
});

const key: Actor = { id: 'k-1', kind: 'key', role: 'engineer' };
const bodies: UpgradeCommandBodies = {
  start: {},
  pause: { reason: 'x' },
  resume: {},
  abort: { reason: 'x' },
  retry: {},
  accept: { finding: 'x', reason: 'x' },
  rollback: { reason: 'x' },
  replan: { planHash: 'a'.repeat(64), planVersion: 2, terms: begun().record().terms, reason: 'x' },
};
const until =
  (holds: (fleet: Fleet) => boolean, over: Parameters<typeof begun>[0] = {}) =>
  (): Fleet => {
    const fleet = begun(over);
    fleet.go(() => holds(fleet));
    return fleet;
  };
const inCanary = until((f) => f.siteOf('site-1')?.downSince !== undefined);
const after =
  (of: () => Fleet, ...said: (keyof UpgradeCommandBodies)[]) =>
  (): Fleet => {
    const fleet = of();
    for (const name of said) fleet.say(name, bodies[name]);
    return fleet;
  };
const onScratch = { ...plan, rehearsal: { site: 'site-1', scratch: true } };
const inScratch = until((f) => f.state().rehearsal === 'running', { plan: onScratch });
const cases: [UpgradeRefusal, () => Fleet, keyof UpgradeCommandBodies, Actor?][] = [
  ['state.ready', () => playFleet({ plan, sites: many(2), at }), 'pause'],
  ['state.started', inCanary, 'start'],
  ['notice.running', until((f) => f.record().noticeUntil !== undefined, { noticeMs: day }), 'start'],
  ['state.over', until(() => false), 'pause'],
  ['state.paused', after(inCanary, 'pause'), 'pause'],
  ['state.notPaused', inCanary, 'resume'],
  ['state.aborting', after(inCanary, 'abort'), 'pause'],
  ['state.rollingBack', after(inCanary, 'rollback'), 'pause'],
  ['rollout.notBegun', until((f) => f.record().phase === 'rehearsal'), 'rollback'],
  ['wave.running', inCanary, 'replan'],
  ['scratch.exists', inScratch, 'replan'],
  ['blocker.none', inCanary, 'retry'],
  ['finding.none', inCanary, 'accept'],
  ['plan.editedMeanwhile', until((f) => f.record().phase === 'rehearsal'), 'replan'],
  ['plan.same', until((f) => f.record().phase === 'rehearsal'), 'replan'],
  ['person.needed', inCanary, 'rollback', key],
];

test.each(cases)('%s', (code, of, name, actor) => {
  const fleet = of();
  const basedOn = code === 'plan.editedMeanwhile' ? 'older' : undefined;
  const body =
    name === 'replan' && code !== 'plan.same'
      ? { ...bodies.replan, planHash: 'c'.repeat(64), basedOn }
      : bodies[name];
  expect(fleet.say(name, body as (typeof bodies)[typeof name], actor)).toBe(code);
});

test('a start during the notice period is refused with the earliest date', () => {
  const fleet = until((f) => f.record().noticeUntil !== undefined, { noticeMs: day })();
  const actor: Actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' };
  const command = {
    id: 'c',
    name: 'start',
    actor,
    receivedAt: fleet.now(),
    requestId: 'r',
    body: {},
  } as const;
  const end = new Date(fleet.record().noticeUntil ?? 0).toISOString();
  expect(refusalDetail(fleet.state(), command, 'notice.running')?.message).toContain(end);
});

test('every refusal has its case', () => {
  const seen = new Set<string>([...cases.map(([code]) => code), 'wave.none']);
  expect(Object.keys(upgradeRefusals).filter((code) => !seen.has(code))).toEqual([]);
});

test('no scratch copy is made while the customer refuses it', () => {
  const fleet = begun({ plan: onScratch, signs: false });
  fleet.go(() => true);
  fleet.outcome('U-1.scratch.1', 'rejected');
  expect(fleet.record().state).toBe('blocked');
  fleet.say('retry', {});
  fleet.go(() => true);
  expect(fleet.siteOf('site-1@scratch')).toBeUndefined();
  fleet.outcome('U-1.scratch.2', 'approved');
  expect(fleet.state().rehearsal).toBe('running');
});

test('a scratch copy that cannot be removed blocks even an abort, until a person accepts that', () => {
  const findings = [
    { id: 'scratch', verdict: 'inconclusive', evidence: 'no answer', waivable: true } as const,
  ];
  const fleet = begun({
    plan: onScratch,
    step: (name) => (name === 'removeScratch' ? { findings } : undefined),
  });
  fleet.go(() => true);
  fleet.say('abort', bodies.abort);
  fleet.go();
  expect(fleet.record()).toMatchObject({ state: 'blocked', blockers: [{ step: 'removeScratch' }] });
  fleet.say('accept', { finding: 'scratch', reason: 'removed manually' });
  fleet.go();
  expect(fleet.record().outcome).toBe('aborted');
});
