/** The upgrade's activities against master data in a real store. */

import { registers } from '@perennial/domain/customers/register/schema';
import { planHash } from '@perennial/domain/delivery/upgrade/plan/hash';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { SiteRollback, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { aSite } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { localize } from '@perennial/messages/localize';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { fleetPlan, seedFleet } from '@perennial/testkit/flow/fleet';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { customerMail } from '../site-upgrade/customer-mail.ts';
import { upgradeSteps } from './create.ts';
import { upgradeRecords } from './record.ts';

const now = Date.parse('2026-01-05T09:00:00+08:00');
const day = 86_400_000;
const tenant = freshName('north');
const scope: Scope = { tenant, actor: systemActor, requestId: 'test' };
let store: Store;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), now: () => now });
  await store.ensureIndexes();
  const contacts = [{ name: 'Wang Fang', email: 'wang.fang@acme.example' }];
  const acme = { id: 'acme', name: 'Acme', tier: 'standard', locale: 'en', contacts } as const;
  await store.registers.put(scope, 'customers', [acme], undefined);
  await seedFleet(store, scope, now);
});
afterAll(() => store.close());

/** An opened upgrade with no sites planned yet. */
const opened = async (over: Partial<UpgradePlan> = {}) => {
  const no = await store.upgrades.nextNumber(tenant);
  const opening = anUpgrade({ tenant, no, customer: 'acme', plan: fleetPlan(over) }, now);
  await store.upgrades.open(scope, opening);
  const deps = { store, now: () => now, origin: () => ({ workflowId: 'w', runId: 'r' }) };
  const of = { tenant, no, planHash: opening.plan.hash };
  const become = async (site: string, change: Partial<SiteUpgrade>): Promise<void> => {
    const record = await store.siteUpgrades.get(scope, no, site);
    if (!record) throw new Error(`${site} is not planned`);
    const next = { ...record, ...change, rev: record.rev + 1 };
    await store.siteUpgrades.flush({ workflowId: 'w', runId: 'r', record: next, events: [], deliveries: [] });
  };
  return { of, record: opening.record, become, steps: upgradeSteps(deps), records: upgradeRecords(deps) };
};

const rehearsed: SiteRollback = {
  cause: 'rehearsed',
  reason: 'the way back, too',
  calledAt: now,
  begun: ['install'],
  fromService: false,
  now: false,
  verdict: 'passed',
};

test('sites are entered in their waves, once; the rehearsal is wave 0', async () => {
  const { of, steps, records } = await opened();
  for (let i = 0; i < 2; i += 1)
    expect(await steps.planSites({ ...of, after: 0 })).toEqual({
      findings: [],
      waves: [{ number: 1, name: 'all', parallel: 5, soakMs: 0, maxFailed: 0, sites: 1 }],
    });
  // Saturdays from 20:00; one site, for as long as all of its stages may take.
  const { sites, endsAt = 0 } = await records.openWave({ ...of, wave: 1, parallel: 5, at: now });
  expect(sites).toEqual(['fleet-one']);
  const saturday = Date.parse('2026-01-10T20:00:00+08:00');
  expect((endsAt - saturday) / 3_600_000).toBeGreaterThan(5);
  expect((endsAt - saturday) / 3_600_000).toBeLessThan(8);
  expect(await store.siteUpgrades.get(scope, of.no, 'fleet-staging')).toMatchObject({
    wave: 0,
    from: '1.0.0',
    to: '1.1.0',
    state: 'planned',
  });
});

test('validation errors block the plan before any site is stored', async () => {
  const { of, steps } = await opened({ select: { sites: ['fleet-one', 'gone'] } });
  const { findings, waves } = await steps.planSites({ ...of, after: 0 });
  expect(findings).toMatchObject([{ verdict: 'failed', evidence: expect.stringContaining('gone') }]);
  expect([waves, await store.siteUpgrades.get(scope, of.no, 'fleet-one')]).toEqual([[], undefined]);
});

test('warnings do not block the plan, and the latest are stored for signers', async () => {
  const lims = { id: 'lims-one', name: 'LIMS', site: 'fleet-one', kind: 'LIMS', owner: 'Acme' };
  await store.registers.put(scope, 'interfaces', [registers.interfaces.parse(lims)], 'a new analyser');
  const { of, steps, become } = await opened();
  const warned = async () =>
    (await store.upgrades.warnings(of)).map(({ planHash, items }) => [
      planHash,
      items.map((item) => [item.path, item.code, localize(item, 'zh-CN')]),
    ]);
  expect((await steps.planSites({ ...of, after: 0 })).findings).toEqual([]);
  const known = ['/select/sites/0', 'interface', expect.stringContaining('fleet-one 有 LIMS 接口 lims-one')];
  expect(await warned()).toEqual([[of.planHash, [known]]]);
  // By the time it is rehearsed, the staging site has one, too.
  const staging = { ...lims, id: 'lims-staging', site: 'fleet-staging' };
  await store.registers.put(scope, 'interfaces', [registers.interfaces.parse(staging)], 'to try it');
  const back = { state: 'rolled-back', outcome: 'rolled-back', rollback: rehearsed } as const;
  await become('fleet-staging', { ...back, downtimeMs: 600_000 });
  expect((await steps.judgeRehearsal(of)).findings).toEqual([]);
  const tried = ['/rehearsal/site', 'interface', expect.stringContaining('lims-staging')];
  expect(await warned()).toEqual([[of.planHash, [known, tried]]]);
  const trail = await store.audit.stream(scope, `upgrade-check/${of.no}`, { limit: 9 });
  expect(trail.items.map(({ action }) => action)).toEqual(['upgrade.checked', 'upgrade.checked']);
});

test('a rehearsal passes after upgrade and rollback, if the windows are long enough', async () => {
  const { of, steps, become } = await opened();
  await steps.planSites({ ...of, after: 0 });
  // A site signals its end before the store has it.
  await expect(steps.judgeRehearsal(of)).rejects.toThrow('fleet-staging is not written yet');
  await become('fleet-staging', { state: 'skipped', outcome: 'skipped', siteName: 'Test plant' });
  expect((await steps.judgeRehearsal(of)).findings).toMatchObject([
    { id: 'rehearsal', evidence: expect.stringContaining('The rehearsal at Test plant failed') },
  ]);
  const back = { state: 'rolled-back', outcome: 'rolled-back', rollback: rehearsed } as const;
  await become('fleet-staging', { ...back, downtimeMs: 600_000 });
  expect(await steps.judgeRehearsal(of)).toEqual({ findings: [], rehearsedMs: 600_000 });
  // Windows there are four hours long.
  await become('fleet-staging', { ...back, downtimeMs: 5 * 3_600_000 });
  expect((await steps.judgeRehearsal(of)).findings).toMatchObject([
    { evidence: expect.stringContaining('300 minutes') },
  ]);
});

test('no site begins before every customer had the notice it was promised, nor before the plan says', async () => {
  const early = await opened();
  await early.steps.planSites({ ...early.of, after: 0 });
  const { until } = await early.steps.giveNotice(early.of);
  // Ten working days for a feature.
  expect(until).toBe(now + 14 * day);
  const startAt = '2026-03-01T22:00:00+08:00';
  const late = await opened({ startAt });
  await late.steps.planSites({ ...late.of, after: 0 });
  expect((await late.steps.giveNotice(late.of)).until).toBe(Date.parse(startAt));
});

test('each customer has one notice of it, which says where; given again it keeps its dates', async () => {
  const { of, steps } = await opened();
  await steps.planSites({ ...of, after: 0 });
  const first = await steps.giveNotice(of);
  expect(await steps.giveNotice(of)).toEqual(first);
  const given = await store.changeNotices.ofSubject(scope, { type: 'upgrade', id: of.no });
  expect(given).toMatchObject([
    { customer: 'acme', kind: 'feature', sites: ['fleet-one'], earliestStart: first.until },
  ]);
});

test('an edited plan is announced again only if its notice changes', async () => {
  const { of, steps } = await opened();
  await steps.planSites({ ...of, after: 0 });
  const first = await steps.giveNotice(of);
  const deps = { store, now: () => now + day, origin: () => ({ workflowId: 'w', runId: 'r' }) };
  const after = async (over: Partial<UpgradePlan>) => {
    const plan = fleetPlan(over);
    const hash = planHash(plan);
    const text = JSON.stringify(plan);
    await store.upgrades.putPlan(scope, { hash, plan, text }, { no: of.no, reason: 'edited' });
    const { until } = await upgradeSteps(deps).giveNotice({ ...of, planHash: hash });
    const notices = await store.changeNotices.ofSubject(scope, { type: 'upgrade', id: of.no });
    return [until, notices.length];
  };
  expect(await after({ waves: [{ name: 'everybody', take: { rest: true } }] })).toEqual([first.until, 1]);
  expect(await after({ impact: 'an hour without the ERP' })).toEqual([first.until + day, 2]);
});

test('customers are notified of a cancellation unless their sites have begun', async () => {
  for (const isBegun of [false, true]) {
    const { of, steps, become, records, record } = await opened();
    await steps.planSites({ ...of, after: 0 });
    await steps.giveNotice(of);
    const stage = { stage: 'pre-flight', plannedMs: 1, startedAt: now, pausedMs: 0 } as const;
    if (isBegun) await become('fleet-one', { stages: [stage] });
    const over = { ...record, state: 'aborted', outcome: 'aborted', rev: record.rev + 1 } as const;
    await records.projectUpgrade({ record: over, events: [] });
    const [notice] = await store.changeNotices.ofSubject(scope, { type: 'upgrade', id: of.no });
    expect(notice?.calledOff !== undefined).toBe(!isBegun);
  }
});

test.each(['aborted', 'rolled-back'])(
  'an upgrade that is %s cancels the notice of a skipped site',
  async (outcome) => {
    const { of, steps, become, records, record } = await opened();
    await steps.planSites({ ...of, after: 0 });
    await steps.giveNotice(of);
    const stages = [{ stage: 'pre-flight', plannedMs: 1, startedAt: now, pausedMs: 0 }];
    await become('fleet-one', { stages, state: 'skipped', outcome: 'skipped' });
    await records.projectUpgrade({
      record: { ...record, state: outcome, outcome, rev: record.rev + 1 },
      events: [],
    });
    const [notice] = await store.changeNotices.ofSubject(scope, { type: 'upgrade', id: of.no });
    expect(notice?.calledOff).toEqual({ at: expect.any(Number) });
  },
);

test('the review reports sites that need manual recovery, but not rolled-back ones', async () => {
  const { of, steps, become } = await opened();
  await steps.planSites({ ...of, after: 0 });
  await expect(steps.reviewUpgrade(of)).rejects.toThrow('fleet-one is not written yet');
  await become('fleet-one', { state: 'rolled-back', outcome: 'rolled-back' });
  expect((await steps.reviewUpgrade(of)).findings).toEqual([]);
  await become('fleet-one', {
    state: 'failed',
    outcome: 'failed',
    rollback: { ...rehearsed, reason: 'lots differ' },
  });
  expect((await steps.reviewUpgrade(of)).findings).toMatchObject([
    { waivable: true, evidence: 'fleet-one: lots differ' },
  ]);
});

test('the contacts hear of a production site once for each downtime, and the owner of a loss', async () => {
  const owner = {
    id: 'owner',
    name: 'Owner',
    customer: 'acme',
    roles: ['customer-owner'],
    contacts: { email: 'owner@acme.example' },
  };
  await store.registers.put(scope, 'people', [registers.people.parse(owner)], 'test');
  const mail = (kind: string, over: object) =>
    customerMail(store, aSite({ tenant, site: 'fleet-one', ...over }), [{ kind, data: {} }], now);
  expect(await mail('done', { outcome: 'done' })).toMatchObject([{ recipient: 'contact-1' }]);
  expect(await mail('done', { outcome: 'done', site: 'fleet-staging' })).toEqual([]);
  const loss = { since: 0, countedAt: 1, tables: [], unknown: ['files'] };
  expect(await mail('rolled-back', { outcome: 'rolled-back', rollback: { loss } })).toMatchObject([
    { recipient: 'contact-1' },
    { recipient: 'owner' },
  ]);
  const blocked = await Promise.all(
    [{}, { seq: 9, attempt: 2 }, { downtimeMs: 5 }].map((over) => mail('blocked', { downSince: 1, ...over })),
  );
  expect(blocked.map(([{ id }]) => id === blocked[0][0].id)).toEqual([true, true, false]);
});

test('the contacts hear that a site is skipped, if it was announced', async () => {
  const { of, steps } = await opened();
  await steps.planSites({ ...of, after: 0 });
  const site = aSite({ tenant, upgrade: of.no, site: 'fleet-one', outcome: 'skipped' });
  const mail = (requestId) => customerMail(store, site, [{ kind: 'skipped', data: {}, requestId }], now);
  expect(await mail('skip')).toEqual([]);
  await steps.giveNotice(of);
  expect(await mail('skip')).toMatchObject([
    {
      recipient: 'contact-1',
      payload: { text: expect.stringMatching(/will not take place.*stays on version 1.0.0/s) },
    },
  ]);
  expect(await mail(undefined)).toEqual([]);
});
