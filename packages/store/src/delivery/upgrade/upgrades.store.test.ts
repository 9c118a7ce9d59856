import { customerRow, siteRow } from '@perennial/domain/customers/register/schema';
import { noSites, type UpgradeEvent, type UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { dropOpen } from '../../testing/drop-open.ts';

const uri = freshDatabase();
let store: Store;
beforeAll(async () => {
  store = openStore({ uri });
  await store.ensureIndexes();
});
afterAll(() => store.close());

const aScope = (): Scope => ({ tenant: freshName('north'), actor: systemActor, requestId: 'test' });
type Over = NonNullable<Parameters<typeof anUpgrade>[0]>;
const open = async (scope: Scope, over: Over = {}, request?: { key: string; bodyHash: string }) => {
  const no = over.no ?? (await store.upgrades.nextNumber(scope.tenant));
  const opening = anUpgrade({ ...over, tenant: scope.tenant, no });
  return store.upgrades.open(scope, { ...opening, ...(request ? { request } : {}) });
};
const opened = async (scope: Scope, over: Over = {}): Promise<UpgradeRecord> => {
  const result = await open(scope, over);
  if (result.kind !== 'created') throw new Error(result.kind);
  return result.record;
};
const event = (seq: number, kind: UpgradeEvent['kind']): UpgradeEvent => ({
  seq,
  kind,
  at: 1,
  actor: { id: 'ann', kind: 'person' },
  data: {},
});
const flush = (record: UpgradeRecord, events: UpgradeEvent[] = []) =>
  store.upgrades.flush({ workflowId: record.workflow.id, runId: 'run', record, events, deliveries: [] });
const actions = async (scope: Scope, stream: string) =>
  (await store.audit.stream(scope, stream, { limit: 20 })).items.map((e) => e.action);

test('opening stores plan, run, events and the start of the workflow at once', async () => {
  const scope = aScope();
  const record = await opened(scope);
  expect(record).toMatchObject({ no: 'U-1001', state: 'ready', phase: 'impact' });
  expect(await store.upgrades.get(scope, 'U-1001')).toEqual(record);
  expect(await store.starts.pending(`upgrade/${scope.tenant}/U-1001`)).toBe(true);
  expect(await store.upgrades.plan(scope.tenant, record.planHash)).toMatchObject({ plan: aPlan() });
  expect(await actions(scope, 'upgrade/U-1001')).toEqual(['upgrade.opened']);
  expect(await actions(scope, `upgrade-plan/${record.planHash}`)).toEqual(['upgrade-plan.stored']);
});

test('a plan is not stored under the hash of another, and nothing of the run either', async () => {
  const scope = aScope();
  const opening = anUpgrade({ tenant: scope.tenant });
  const wrong = { ...opening, plan: { ...opening.plan, plan: aPlan({ name: 'another' }) } };
  await expect(store.upgrades.open(scope, wrong)).rejects.toThrow(/was changed/);
  expect(await store.upgrades.get(scope, 'U-1001')).toBeUndefined();
  expect(await store.starts.pending(`upgrade/${scope.tenant}/U-1001`)).toBe(false);
});

test('a repeated request is answered with the first run; another body is a conflict', async () => {
  const scope = aScope();
  const request = { key: 'k', bodyHash: 'h' };
  expect(await open(scope, {}, request)).toMatchObject({ kind: 'created', record: { no: 'U-1001' } });
  expect(await open(scope, {}, request)).toMatchObject({ kind: 'repeated', record: { no: 'U-1001' } });
  expect(await open(scope, {}, { ...request, bodyHash: 'other' })).toEqual({ kind: 'conflict' });
});

test('a flush repeated changes nothing, and an older one after it adds nothing', async () => {
  const scope = aScope();
  const record = await opened(scope);
  const newer = { ...record, rev: 3, seq: 3, state: 'paused' as const };
  for (let i = 0; i < 2; i += 1) await flush(newer, [event(2, 'started'), event(3, 'paused')]);
  await flush({ ...record, rev: 2, seq: 2 }, [event(2, 'started')]);
  expect(await store.upgrades.get(scope, record.no)).toEqual(newer);
  expect(await actions(scope, `upgrade/${record.no}`)).toEqual([
    'upgrade.opened',
    'upgrade.started',
    'upgrade.paused',
  ]);
  expect((await store.audit.verify(scope.tenant, `upgrade/${record.no}`)).brokenAt).toBeUndefined();
});

test('the list is filtered, newest first, page by page', async () => {
  const scope = aScope();
  for (let i = 0; i < 3; i += 1) await opened(scope);
  await flush({ ...(await opened(scope)), rev: 2, outcome: 'closed', state: 'closed' });
  const numbers = async (filter: object) => {
    const { items, nextCursor } = await store.upgrades.list(scope, { limit: 2, ...filter });
    return { no: items.map((r) => r.no), nextCursor };
  };
  const first = await numbers({ open: true });
  expect(first.no).toEqual(['U-1003', 'U-1002']);
  expect((await numbers({ open: true, cursor: first.nextCursor })).no).toEqual(['U-1001']);
  expect((await numbers({ state: 'closed' })).no).toEqual(['U-1004']);
  expect((await numbers({ release: { product: 'erp', version: '9.9.9' } })).no).toEqual([]);
  expect(await dropOpen(uri, 'upgrades', scope.tenant)).toBe(3);
  expect((await numbers({})).no).toEqual(['U-1004']);
});

test('a customer sees an upgrade of its own alone, and another vendor none', async () => {
  const scope = aScope();
  const own = await opened(scope, { customer: 'acme' });
  const shared = await opened(scope);
  const acme = { ...scope, customer: 'acme' };
  expect(await store.upgrades.get(acme, own.no)).toMatchObject({ no: own.no });
  expect(await store.upgrades.get(acme, shared.no)).toBeUndefined();
  expect(await store.upgrades.get({ ...scope, customer: 'bohai' }, own.no)).toBeUndefined();
  expect(await store.upgrades.get(aScope(), own.no)).toBeUndefined();
  expect((await store.upgrades.list(acme, { limit: 9 })).items.map((r) => r.no)).toEqual([own.no]);
});

test('an upgrade has a vendor-level change record from opening to end', async () => {
  const scope = aScope();
  const { tenant } = scope;
  const place = (site: string, wave: number) => ({
    site,
    wave,
    customer: 'acme',
    from: '1.0.0',
    to: '1.1.0',
  });
  await store.registers.put(scope, 'customers', [customerRow.parse({ id: 'acme', name: 'Acme' })], undefined);
  const sites = ['a', 'b', 'staging'].map((id) =>
    siteRow.parse({ id, name: id, customer: 'acme', modules: id === 'a' ? ['stock'] : ['sales', 'stock'] }),
  );
  await store.registers.put(scope, 'sites', sites, undefined);
  const change = await store.changes.nextNumber(tenant);
  const opening = anUpgrade({ tenant, change });
  await store.upgrades.open(scope, { ...opening, entry: { no: change, sites: ['a'] } });
  const entry = () => store.changes.get(scope, change);
  expect(await entry()).toMatchObject({ state: 'open', sites: ['a'], modules: ['stock'], evidence: [] });
  expect(await store.changes.get({ ...scope, customer: 'acme' }, change)).toBeUndefined();

  let { record } = opening;
  const happens = async (kind: UpgradeEvent['kind'], over: Partial<UpgradeRecord> = {}) => {
    const seq = record.seq + 1;
    record = { ...record, ...over, seq, rev: seq };
    // Flushes twice, as after a lost response.
    for (let i = 0; i < 2; i += 1) await flush(record, [event(seq, kind)]);
    return entry();
  };
  const plan = { planHash: record.planHash, sites: [place('a', 1), place('b', 1), place('staging', 0)] };
  await store.siteUpgrades.plan(tenant, record.no, { ...plan, reason: 'as planned' });
  const asked = (no: string, state: 'pending' | 'rejected' | 'executing'): UpgradeRecord['approvals'] => [
    {
      gate: 'plan',
      attempt: 1,
      no,
      policy: 'change',
      planHash: record.planHash,
      state,
      at: 1,
      mayNotExecute: [],
    },
  ];
  // The approval request adds all planned sites and the rehearsal's result.
  expect(await happens('approval-requested', { approvals: asked('U-1001.plan.1', 'pending') })).toMatchObject(
    {
      state: 'approving',
      approval: 'U-1001.plan.1',
      sites: ['a', 'b'],
      modules: ['sales', 'stock'],
      evidence: [{ what: 'Rehearsal at staging, there and back' }],
    },
  );
  const rejected = await happens('approval-decided', { approvals: asked('U-1001.plan.1', 'rejected') });
  expect(rejected).toMatchObject({ state: 'rejected' });
  await happens('approval-requested', { approvals: asked('U-1001.plan.2', 'pending') });
  const signed = await happens('approval-decided', { approvals: asked('U-1001.plan.2', 'executing') });
  expect(signed).toMatchObject({ state: 'approved', approval: 'U-1001.plan.2' });
  const counts = { ...noSites, total: 2, open: 2 };
  const wave: UpgradeRecord['waves'][number] = {
    number: 1,
    name: 'all',
    parallel: 2,
    maxFailed: 0,
    soakMs: 0,
    sites: counts,
    state: 'running',
    startedAt: 5,
  };
  expect(await happens('wave-begun', { waves: [wave] })).toMatchObject({ state: 'executing' });
  const sitesAfter = { ...noSites, total: 2, done: 1, 'rolled-back': 1 };
  const closed = await happens('closed', { outcome: 'closed', state: 'closed', sites: sitesAfter });
  expect(closed).toMatchObject({ state: 'closed', effectiveness: { dueAt: expect.any(Number) } });
  // The change is due for its author's review. Tickets show only their own site's change.
  expect((await store.changes.toAssess(Date.now() + 30 * 86_400_000, 99)).map(({ no }) => no)).toContain(
    change,
  );
  expect((await store.registers.list(scope, 'changes', { limit: 9 })).items).toEqual([]);
  expect((await store.audit.verify(tenant, `change/${change}`)).brokenAt).toBeUndefined();
});
