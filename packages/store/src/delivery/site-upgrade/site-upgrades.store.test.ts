import { customerRow, siteRow } from '@perennial/domain/customers/register/schema';
import { noSites } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteEvent, SiteEvidence, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SitePlan } from './port.ts';

let store: Store;
beforeAll(async () => {
  store = openStore({ uri: freshDatabase() });
  await store.ensureIndexes();
});
afterAll(() => store.close());

const planHash = 'a'.repeat(64);
const place = (site: string, wave: number): SitePlan => ({
  site,
  wave,
  customer: 'acme',
  from: '1.0.0',
  to: '1.1.0',
});

/** An upgrade with these sites planned, each in the register with 1.0.0. */
const planned = async (...sites: SitePlan[]) => {
  const scope: Scope = { tenant: freshName('north'), actor: systemActor, requestId: 'test' };
  const { tenant } = scope;
  await store.registers.put(scope, 'customers', [customerRow.parse({ id: 'acme', name: 'Acme' })], undefined);
  const installed = [{ product: 'erp', version: '1.0.0' }];
  await store.registers.put(
    scope,
    'sites',
    sites.map(({ site: id, customer }) => siteRow.parse({ id, name: id, customer, installed })),
    undefined,
  );
  const opening = anUpgrade({ tenant });
  const { record } = opening;
  await store.upgrades.open(scope, opening);
  const plan = (all: SitePlan[], hash = planHash) =>
    store.siteUpgrades.plan(tenant, record.no, { planHash: hash, sites: all, reason: 'as planned' });
  await plan(sites);
  const get = async (site: string): Promise<SiteUpgrade> => {
    const found = await store.siteUpgrades.get(scope, record.no, site);
    if (!found) throw new Error(`${site} is not there`);
    return found;
  };
  const trail = async (stream: string) =>
    (await store.audit.stream(scope, stream, { limit: 30 })).items.map((e) => e.action);
  const installedAt = async (site: string) =>
    (await store.registers.get(scope, 'sites', site))?.installed?.map(({ version }) => version);
  const changes = async () =>
    (await store.changes.list(scope, { kind: 'upgrade', limit: 9 })).items.toReversed();
  return { scope, tenant, no: record.no, hash: opening.plan.hash, plan, get, trail, installedAt, changes };
};

const at = (seq: number, kind: SiteEvent['kind']): SiteEvent => ({
  seq,
  kind,
  at: 5,
  actor: { id: 'system', kind: 'system' },
  data: {},
});
const flush = (record: SiteUpgrade, events: SiteEvent[]) =>
  store.siteUpgrades.flush({ workflowId: record.workflow.id, runId: 'r', record, events, deliveries: [] });
const ended = (record: SiteUpgrade, outcome: 'done' | 'rolled-back' | 'failed', seq = 2): SiteUpgrade => ({
  ...record,
  seq,
  rev: seq,
  state: outcome,
  outcome,
});

test('plans sites once, skips removed ones and keeps started ones', async () => {
  const u = await planned(place('a', 1), place('b', 1), place('c', 2));
  await u.plan([place('a', 1), place('b', 1), place('c', 2)]);
  expect(await u.trail(`site-upgrade/${u.no}/a`)).toEqual(['site-upgrade.planned']);
  await flush({ ...(await u.get('a')), seq: 2, rev: 2, state: 'running' }, [at(2, 'begun')]);
  await u.plan([place('c', 1)], 'b'.repeat(64));
  expect(await u.get('a')).toMatchObject({ state: 'running', planHash });
  expect(await u.get('b')).toMatchObject({ state: 'skipped', outcome: 'skipped' });
  expect(await u.get('c')).toMatchObject({ state: 'planned', wave: 1, planHash: 'b'.repeat(64) });
});

test('the list is by wave and site, within the scope', async () => {
  const u = await planned(place('b', 1), place('a', 2), place('c', 1));
  const sites = async (filter: object, scope = u.scope) =>
    (await store.siteUpgrades.list(scope, u.no, { limit: 2, ...filter })).items.map(({ site }) => site);
  expect(await sites({})).toEqual(['b', 'c']);
  const { nextCursor = '' } = await store.siteUpgrades.list(u.scope, u.no, { limit: 2 });
  expect(await sites({ cursor: nextCursor })).toEqual(['a']);
  expect(await sites({ wave: 2 })).toEqual(['a']);
  expect(await sites({}, { ...u.scope, customer: 'bohai' })).toEqual([]);
  expect(await store.siteUpgrades.get({ ...u.scope, customer: 'bohai' }, u.no, 'a')).toBeUndefined();
});

test('accepts writes of a retried workflow task, but no older ones', async () => {
  const u = await planned(place('a', 1));
  const record = await u.get('a');
  const back = { ...ended(record, 'rolled-back', 3), updatedAt: 50 };
  await flush({ ...record, seq: 2, rev: 4, updatedAt: 40 }, [at(2, 'in-service')]);
  const called = (seq: number) => ({ ...at(seq, 'rollback-called'), data: { attempt: 1 } });
  await flush({ ...back, rev: 5 }, [called(3)]);
  // A later write with the same number of events, and then one with an extra event.
  for (const again of [
    { ...back, rev: 4, updatedAt: 60 },
    { ...back, seq: 4, rev: 4, updatedAt: 70 },
  ]) {
    await flush(again, [at(3, 'stage-late'), called(4)].slice(0, again.seq - 2));
    expect(await u.get('a')).toEqual(again);
  }
  await flush({ ...back, rev: 5 }, []);
  // A reset workflow gives a used number to another event.
  await expect(flush({ ...back, seq: 5 }, [at(3, 'paused')])).rejects.toThrow('another event');
  expect(await u.get('a')).toMatchObject({ seq: 4, updatedAt: 70 });
});

test('deduplicates a stage event re-emitted with another seq, and keeps the others', async () => {
  const u = await planned(place('a', 1));
  const record = await u.get('a');
  const entered = (seq: number, stage: SiteEvent['data'][string]): SiteEvent => ({
    ...at(seq, 'stage-entered'),
    data: { stage, attempt: 1 },
  });
  const write = (seq: number, rev: number, events: SiteEvent[]) =>
    flush({ ...record, seq, rev, updatedAt: 40 + rev }, events);
  await write(2, 2, [entered(2, 'pre-flight')]);
  await write(3, 3, [entered(3, 'backup')]);
  // The worker died before Temporal recorded either event. The run re-emits events until a write succeeds.
  const again = [at(2, 'stage-late'), entered(3, 'pre-flight'), entered(4, 'backup')];
  for (const seq of [2, 3, 4, 4]) await write(seq, seq + 2, again.slice(0, seq - 1));
  await write(5, 7, [entered(5, 'drain')]);
  const { items } = await store.audit.stream(u.scope, `site-upgrade/${u.no}/a`, { limit: 30 });
  expect(items.map(({ seq }) => seq)).toEqual([1, 2, 3, 4, 5]);
  expect(items.slice(1).map(({ action, changes }) => [action, changes[0]?.new])).toEqual([
    ['site-upgrade.stage-entered', { stage: 'pre-flight', attempt: 1 }],
    ['site-upgrade.stage-entered', { stage: 'backup', attempt: 1 }],
    ['site-upgrade.stage-late', undefined],
    ['site-upgrade.stage-entered', { stage: 'drain', attempt: 1 }],
  ]);
});

test('updates the installed version once, when the upgrade ends', async () => {
  const u = await planned(place('a', 1));
  const done = ended(await u.get('a'), 'done');
  await flush(done, [at(2, 'done')]);
  expect(await u.installedAt('a')).toEqual(['1.1.0']);
  expect(await u.trail('sites/a')).toEqual(['register.created', 'register.updated']);
  // A late duplicate flush must not overwrite a manual correction.
  const site = await store.registers.get(u.scope, 'sites', 'a');
  if (!site) throw new Error('no site');
  const corrected = { ...site, installed: [{ product: 'erp', version: '1.1.1' }] };
  await store.registers.put(u.scope, 'sites', [corrected], 'a patch by hand');
  await flush(done, [at(2, 'done')]);
  expect(await u.installedAt('a')).toEqual(['1.1.1']);
  await flush(ended(done, 'rolled-back', 3), [at(3, 'rolled-back')]);
  expect(await u.installedAt('a')).toEqual(['1.0.0']);
});

test('a site left for manual recovery keeps its recorded version', async () => {
  const u = await planned(place('a', 1));
  await flush(ended(await u.get('a'), 'failed'), [at(2, 'failed')]);
  expect(await u.trail('sites/a')).toEqual(['register.created']);
});

test('an upgrade that has ended still says how many of its sites are done', async () => {
  const u = await planned(place('a', 1), place('b', 1));
  const run = await store.upgrades.get(u.scope, u.no);
  if (!run) throw new Error(`${u.no} is not there`);
  const sites = { ...noSites, total: 2, done: 2 };
  const about = { number: 1, name: 'all', parallel: 1, soakMs: 0, maxFailed: 0, state: 'done' } as const;
  const closed = { ...run, rev: 9, outcome: 'closed', sites, waves: [{ ...about, sites }] } as const;
  const of = { workflowId: run.workflow.id, runId: 'r', events: [], deliveries: [] };
  await store.upgrades.flush({ ...of, record: { ...closed, waves: [...closed.waves] } });
  const [a, b] = [await u.get('a'), await u.get('b')];
  await flush(ended(b, 'done'), [at(2, 'done')]);
  await flush({ ...a, attempt: 2, seq: 2, rev: 2 }, [at(2, 'rollback-called')]);
  const counted = async () => {
    const { sites: all, waves = [] } = (await store.upgrades.get(u.scope, u.no)) ?? {};
    return [all, waves[0]?.sites];
  };
  const open = { ...noSites, total: 2, done: 1, open: 1 };
  expect(await counted()).toEqual([open, open]);
  await flush({ ...ended(a, 'rolled-back', 3), attempt: 2 }, [at(3, 'rolled-back')]);
  const back = { ...noSites, 'total': 2, 'done': 1, 'rolled-back': 1 };
  expect(await counted()).toEqual([back, back]);
});

test('stores full evidence once per action and attempt', async () => {
  const u = await planned(place('a', 1));
  const of = { tenant: u.tenant, upgrade: u.no, site: 'a' };
  const evidence = (what: string, verdict: 'passed' | 'failed', time: number): SiteEvidence => ({
    attempt: 1,
    what,
    at: time,
    results: [{ id: 'x', verdict, evidence: 'y'.repeat(4_000) }],
  });
  await store.siteUpgrades.noteEvidence(of, evidence('run install', 'failed', 1));
  await store.siteUpgrades.noteEvidence(of, evidence('run install', 'passed', 3));
  await store.siteUpgrades.noteEvidence(of, evidence('run backup', 'passed', 2));
  const found = await store.siteUpgrades.evidence(of);
  expect(found.map(({ what, results }) => [what, results[0]?.verdict])).toEqual([
    ['run backup', 'passed'],
    ['run install', 'passed'],
  ]);
  expect(await u.trail(`site-evidence/${u.no}/a`)).toHaveLength(3);
});

test('each upgrade of a site is a change of its own, from before it is touched to its end', async () => {
  const u = await planned(place('a', 1), place('staging', 0));
  const play = async (
    site: string,
    seq: number,
    kind: SiteEvent['kind'],
    over: Partial<SiteUpgrade>,
    data: SiteEvent['data'] = {},
  ) => {
    const { outcome: _, rollback: __, ...before } = await u.get(site);
    const next = { ...before, planHash: u.hash, seq, rev: seq, ...over };
    const events = [{ ...at(seq, kind), data }];
    await flush(next, events);
    await flush(next, events);
  };
  await play('staging', 2, 'begun', { state: 'running' });
  await play('a', 2, 'begun', { state: 'waiting' });
  expect(await u.changes()).toMatchObject([
    { state: 'approved', customer: 'acme', sites: ['a'], source: { type: 'upgrade', id: u.no } },
  ]);
  await play('a', 3, 'stage-entered', { state: 'running', begun: ['drain'] }, { stage: 'drain' });
  expect(await u.changes()).toMatchObject([{ state: 'executing', executor: { id: 'ann' } }]);
  const rollback = { cause: 'gate', reason: 'a column is missing', verdict: 'passed' } as const;
  const how = { calledAt: 1, begun: [], fromService: false, now: false };
  await play('a', 4, 'rolled-back', { outcome: 'rolled-back', begun: [], rollback: { ...rollback, ...how } });
  expect(await u.changes()).toMatchObject([
    { state: 'rolled-back', rollback: { result: 'equal', reason: 'a column is missing' } },
  ]);
  // A retry gets a new change record, and so does a rollback after completion.
  await play('a', 5, 'retried', { state: 'waiting' });
  await play('a', 6, 'done', { outcome: 'done', begun: ['install'] });
  const back = { ...rollback, ...how, cause: 'person', fromService: true } as const;
  await play('a', 7, 'rollback-called', { state: 'parked', begun: ['install'], rollback: back });
  await play('a', 8, 'failed', { outcome: 'failed', rollback: { ...back, verdict: 'failed' } });
  expect((await u.changes()).map(({ state, rollback: of }) => [state, of?.result])).toEqual([
    ['rolled-back', 'equal'],
    ['closed', undefined],
    ['rolled-back', 'different'],
  ]);
  // What tickets of the site show as its last change.
  const last = await store.registers.list(u.scope, 'changes', { limit: 9 });
  expect(last.items.map(({ site, what }) => `${site} ${what}`)).toHaveLength(3);
});

test('of two upgrades that want one site, one works there at a time', async () => {
  const first = await planned(place('a', 1));
  const { tenant } = first;
  const of = (upgrade: string) => ({ tenant, upgrade, site: 'a' });
  const other = `${first.no}0`;
  await store.siteUpgrades.plan(tenant, other, { planHash, sites: [place('a', 1)], reason: 'as planned' });
  const claims = await Promise.all([first.no, other].map((no) => store.siteUpgrades.claim(of(no))));
  expect(claims.filter((one) => one === undefined)).toHaveLength(1);
  const [holder = '', waiting = ''] = claims[0] === undefined ? [first.no, other] : [other, first.no];
  const record = await store.siteUpgrades.get(first.scope, holder, 'a');
  if (!record) throw new Error(`${holder} is not there`);
  await flush({ ...record, seq: 2, rev: 2, state: 'blocked', begun: ['install'] }, [at(2, 'begun')]);
  expect(await store.siteUpgrades.claim(of(waiting))).toBe(holder);
  expect(await store.siteUpgrades.claim(of(holder))).toBeUndefined();
  await flush(ended({ ...record, begun: ['install'] }, 'done', 3), [at(3, 'done')]);
  expect(await store.siteUpgrades.claim(of(waiting))).toBeUndefined();
});

test('sites that write together are each stored once, and an invalid write fails alone', async () => {
  const { get, trail, no, installedAt } = await planned(place('a', 1), place('b', 1), place('c', 1));
  const [a, b, c] = await Promise.all(['a', 'b', 'c'].map(async (site) => ended(await get(site), 'done')));
  const finish = (record) => flush(record, [at(2, 'done')]);
  await Promise.all([a, b, a].map(finish));
  const outcomes = await Promise.allSettled([{ ...a, customer: 'other' }, c].map(finish));
  expect(outcomes.map(({ status }) => status)).toEqual(['rejected', 'fulfilled']);
  for (const site of ['a', 'b', 'c']) {
    expect(await trail(`site-upgrade/${no}/${site}`)).toEqual(['site-upgrade.planned', 'site-upgrade.done']);
    expect(await installedAt(site)).toEqual(['1.1.0']);
  }
});
