import { groupRow, personRow } from '@perennial/domain/customers/register/schema';
import type { ChangeContent, ChangeStep } from '@perennial/domain/delivery/change/rules';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { anApproval } from '@perennial/testkit/flow/an-approval';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { aVendor, shanghai } from '../entitlement/testing/tickets.ts';

const uri = freshDatabase();
const quarterEnd = shanghai('2026-04-01T00:00:00');
let clock = quarterEnd;
let store: Store;
beforeAll(async () => {
  store = openStore({ uri, now: () => clock });
  await store.ensureIndexes();
});
afterAll(() => store.close());

/** A vendor with one incident that was answered and solved in the first quarter. */
const desk = async () => {
  clock = quarterEnd;
  const vendor = await aVendor(store);
  const ticket = vendor.ticket(1_001);
  await ticket.open();
  const { openedAt } = ticket.record;
  const say = (kind: 'responded' | 'resolved' | 'reopened', at: number) =>
    ticket.say(kind, { record: { updatedAt: at }, event: { at } });
  await say('responded', openedAt + 60_000);
  await say('resolved', openedAt + 3_600_000);
  return { ...vendor, key: { contract: vendor.contract.id, period: '2026-Q1' }, say };
};

const valuesOf = (stored: Awaited<ReturnType<Store['quarterlyReports']['read']>>) =>
  Object.fromEntries(stored?.report.figures.map(({ metric, value }) => [metric, value]) ?? []);

test('the figures are those of the tickets, and an unsealed report follows them', async () => {
  const { scope, key, say } = await desk();
  const before = await store.quarterlyReports.read(scope, key);
  expect(before).not.toHaveProperty('sealedAt');
  expect(valuesOf(before)).toMatchObject({
    'tickets-opened': 1,
    'tickets-resolved': 1,
    'backlog': 0,
    'first-response-time': 60_000,
  });
  await say('reopened', quarterEnd - 1);
  expect(valuesOf(await store.quarterlyReports.read(scope, key))).toMatchObject({ backlog: 1 });
});

test('what is sealed stays byte by byte, whatever happens to its tickets', async () => {
  const { scope, key, say } = await desk();
  const sealed = await store.quarterlyReports.seal(scope, key);
  await say('reopened', quarterEnd - 1);
  clock += 1_000;
  expect(await store.quarterlyReports.seal(scope, key)).toEqual(sealed);
  expect(await store.quarterlyReports.read(scope, key)).toEqual(sealed);
  const { items } = await store.audit.stream(scope, `quarterly-report/${key.contract}.2026-Q1`, { limit: 9 });
  expect(items).toMatchObject([
    { action: 'quarterly-report.sealed', changes: [{ path: '/hash', new: sealed?.hash }] },
  ]);
});

test('a period that goes on is told up to now, and cannot be sealed', async () => {
  const { scope, key } = await desk();
  clock = quarterEnd - 1;
  expect((await store.quarterlyReports.read(scope, key))?.report).toMatchObject({
    final: false,
    until: clock,
  });
  await expect(store.quarterlyReports.seal(scope, key)).rejects.toMatchObject({ code: 'report.early' });
});

test('a promise counts in the quarter it was due in, though its ticket was over before', async () => {
  clock = shanghai('2026-07-01T00:00:00');
  const { scope, contract, ticket } = await aVendor(store);
  const one = ticket(1_001);
  await one.open();
  const clocks = one.record.clocks.map((promise) => ({
    ...promise,
    state: 'met' as const,
    dueAt: quarterEnd + 1,
  }));
  await one.say('resolved', { record: { updatedAt: quarterEnd - 1, clocks }, event: { at: quarterEnd - 1 } });
  const attainment = async (period: string) =>
    valuesOf(await store.quarterlyReports.read(scope, { contract: contract.id, period }))['sla-attainment'];
  expect([await attainment('2026-Q1'), await attainment('2026-Q2')]).toEqual([null, 100]);
});

test('a change has taken from its opening to its end; the upgrade of a site from its plan being signed', async () => {
  const { scope, key } = await desk();
  const day = 86_400_000;
  const wu = { id: 'wu', name: 'Wu Tao' };
  const openedAt = quarterEnd - 5 * day;
  // Of a fleet: no customer could read it.
  const draft = anApproval({ ...scope, customer: '', subject: { type: 'upgrade', id: 'U-1' }, openedAt });
  const asked = await store.approvals.request(scope, draft, { workflowIdOf: (no) => `approval/${no}` });
  if (asked.kind !== 'created') throw new Error(asked.kind);
  const record = { ...asked.record, state: 'executing', approvedAt: quarterEnd - 9 * day, rev: 1 } as const;
  const written = { workflowId: record.workflow.id, runId: 'r', events: [], deliveries: [] };
  await store.approvals.flush({ ...written, record });
  const made = async (source: 'upgrade' | 'ticket'): Promise<void> => {
    const content: ChangeContent = {
      customer: 'acme',
      kind: 'upgrade',
      risk: 'normal',
      title: 'erp 1.1.0',
      reason: 'the law',
      sites: [],
      modules: [],
      items: [],
      impact: 'none',
      evidence: [],
      rollbackPlan: 'as rehearsed',
      source: { type: source, id: 'U-1' },
    };
    const author = { id: 'ann', name: 'Ann' };
    const change = await store.changes.open(scope, { content, author, openedAt });
    if (change.kind === 'conflict') throw new Error(change.kind);
    const steps: ChangeStep[] = [
      { name: 'ask', approval: record.no },
      { name: 'grant' },
      { name: 'execute', executor: wu },
      { name: 'verify', checks: checkKinds.map((kind) => ({ kind, result: 'pass' })) },
      { name: 'close' },
    ];
    for (const step of steps)
      await store.changes.step(scope, change.record.no, step, { id: step.name, at: quarterEnd - day });
  };
  await made('upgrade');
  await made('ticket');
  for (const customer of [undefined, 'acme']) {
    const reader = customer === undefined ? scope : { ...scope, customer };
    const report = (await store.quarterlyReports.read(reader, key))?.report;
    expect(report?.figures.find(({ metric }) => metric === 'change-lead-time')).toMatchObject({
      value: 6 * day,
      evidence: ['C-1001', 'C-1002'],
      spread: { median: 4 * day, p90: 8 * day },
    });
  }
});

test('another vendor and another customer have no report of it', async () => {
  const { scope, key } = await desk();
  await store.quarterlyReports.seal(scope, key);
  for (const foreign of [
    { ...scope, tenant: freshName('south') },
    { ...scope, customer: 'bohai' },
  ]) {
    expect(await store.quarterlyReports.read(foreign, key)).toBeUndefined();
    expect(await store.quarterlyReports.seal(foreign, key)).toBeUndefined();
  }
});

test('its customer reads names where tickets and actions have ids, also of groups and people of the vendor', async () => {
  const { scope, key } = await desk();
  const [group, person] = [
    groupRow.parse({ id: 'wms', name: 'Warehouse' }),
    personRow.parse({ id: 'li-wei', name: 'Li Wei' }),
  ];
  await store.registers.put(scope, 'groups', [group], undefined);
  await store.registers.put(scope, 'people', [person], undefined);
  const body = { contract: key.contract, what: 'Train them', owner: 'li-wei', dueOn: '2026-01-31' };
  clock -= 1;
  await store.improvements.create(scope, { ...body, customer: 'acme', state: 'open', openedAt: clock });
  clock += 1;
  const reader = { ...scope, customer: 'acme' };
  const report = (await store.quarterlyReports.read(reader, key))?.report;
  expect(report?.names).toMatchObject({ 'group/wms': { en: 'Warehouse' } });
  expect(report?.actions).toMatchObject([{ owner: { name: 'Li Wei' }, overdue: true }]);
});

test.each([
  ['2026-Q1', '2026-01-01..2026-03-31'],
  ['2026-02', '2026-02-01..2026-02-28'],
])('%s and %s are one report', async (period, dates) => {
  const { scope, key } = await desk();
  const sealed = await store.quarterlyReports.seal(scope, { ...key, period: dates });
  expect(await store.quarterlyReports.seal(scope, { ...key, period })).toEqual(sealed);
  expect(await store.quarterlyReports.read(scope, { ...key, period: dates })).toEqual(sealed);
  expect(await store.quarterlyReports.sealedPeriods(scope, key.contract)).toEqual([period]);
});
