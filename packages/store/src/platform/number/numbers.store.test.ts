/** What a restore that nobody reported must not cause: a number issued twice, or one record written over another. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { anApproval } from '@perennial/testkit/flow/an-approval';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { snapshot } from '../audit/testing/snapshot.ts';
import { ForeignRecord, MissingEvents } from '../flow/conflicts.ts';
import type { NumberGuardOptions } from './guard.ts';

const uri = freshDatabase();
const anchors = mkdtempSync(join(tmpdir(), 'perennial-anchors-'));
const opened: Store[] = [];
const masterKey = randomBytes(32);
/** Stands for a process. */
const start = (numbers: NumberGuardOptions = {}): Store => {
  const store = openStore({ uri, numbers, masterKey });
  opened.push(store);
  return store;
};
beforeAll(() => start().ensureIndexes());
afterAll(async () => {
  await Promise.all(opened.map((store) => store.close()));
  rmSync(anchors, { recursive: true });
});

const scopeOf = (tenant: string) => ({ tenant, actor: systemActor, requestId: 'test' });
const requestApproval = async (store: Store, tenant: string, openedAt = 1) => {
  const asked = await store.approvals.request(scopeOf(tenant), anApproval({ tenant, openedAt }), {
    workflowIdOf: (no) => `approval/${tenant}/${no}`,
  });
  if (asked.kind !== 'created') throw new Error(asked.kind);
  return asked.record;
};
const allocate = async (store: Store, tenant: string) => [
  await store.tickets.nextNumber(tenant),
  await store.migrations.nextNumber(tenant),
  await store.upgrades.nextNumber(tenant),
  (await requestApproval(store, tenant)).no,
];
const second = [1_002, 'M-1002', 'U-1002', 'M-1.cutover.2'];
const unreachable = () => Promise.reject(new Error('unreachable'));

test.each<[string, NumberGuardOptions, NumberGuardOptions | undefined]>([
  ['without a restart', {}, undefined],
  ['after a restart, with Temporal unreachable', { anchors }, { anchors, highestStarted: unreachable }],
  [
    'after a restart without the anchors',
    {},
    { highestStarted: async ({ kind }) => (kind === 'approval' ? 1 : 1_001) },
  ],
])('no number is issued again %s', async (_, before, after) => {
  const tenant = freshName('north');
  const store = start(before);
  const restore = await snapshot(uri);
  expect(await allocate(store, tenant)).toEqual([1_001, 'M-1001', 'U-1001', 'M-1.cutover.1']);
  await restore();
  expect(await allocate(after ? start(after) : store, tenant)).toEqual(second);
});

test('a data key that is newer than the backup comes back, and its id is not given to another', async () => {
  const tenant = freshName('north');
  const restore = await snapshot(uri);
  const key = await start({ anchors }).dataKeys.active(tenant);
  await restore();
  expect(await start({ anchors }).dataKeys.find(key.id)).toEqual(key);
  expect(await start({ anchors }).dataKeys.rotate(scopeOf(tenant), 'yearly')).toEqual({ id: `${tenant}.2` });
  expect(await start().dataKeys.find(key.id)).toEqual(key);
});

test('an unusable anchors folder is reported and does not keep a ticket from being opened', async () => {
  const file = join(anchors, 'a-file');
  writeFileSync(file, '');
  const errors: string[] = [];
  const store = start({ anchors: file, onError: (_, message) => errors.push(message) });
  expect(await store.tickets.nextNumber(freshName('north'))).toBe(1_001);
  expect(errors[0]).toContain('AUDIT_ANCHORS');
});

test("a ticket's workflow cannot write over another ticket with its number, even from a warm cache", async () => {
  const store = start();
  const { record: acme, event } = aTicket();
  const scope = scopeOf(acme.tenant);
  const workflowId = `ticket/${acme.tenant}/${acme.no}`;
  const flush = (seq: number, archive = false) =>
    store.tickets.flush({
      workflowId,
      runId: 'run',
      record: { ...acme, seq, rev: seq },
      events: [{ ...event, seq }],
      archive,
    });
  const restore = await snapshot(uri);
  await store.tickets.open(scope, { record: acme, event, start: { workflowId, input: {} } });
  await flush(2);
  await restore();
  const bohai = { ...acme, customer: 'bohai', openedAt: acme.openedAt + 1, rev: 2 };
  await store.tickets.open(scope, { record: bohai, event, start: { workflowId, input: {} } });
  await expect(flush(3)).rejects.toThrow(ForeignRecord);
  await expect(flush(3, true)).rejects.toThrow(ForeignRecord);
  expect(await store.tickets.get(scope, acme.no)).toEqual({ record: bohai, archived: false });
  expect((await store.tickets.timeline(scope, acme.no, { limit: 9 })).items).toHaveLength(1);
});

test('nor can that of an approval, a migration or an upgrade', async () => {
  const store = start();
  const tenant = freshName('north');
  const scope = scopeOf(tenant);
  const [approval, migration, upgrade] = [
    await requestApproval(store, tenant),
    aMigration({ tenant }),
    anUpgrade({ tenant }),
  ];
  await store.migrations.open(scope, migration);
  await store.upgrades.open(scope, upgrade);
  const ofAnother = <R>(record: R) => ({
    workflowId: 'other',
    runId: 'run',
    events: [],
    deliveries: [],
    record: { ...record, openedAt: 5, rev: 9 },
  });
  await expect(store.approvals.flush(ofAnother(approval))).rejects.toThrow(ForeignRecord);
  await expect(store.migrations.flush(ofAnother(migration.record))).rejects.toThrow(ForeignRecord);
  await expect(store.upgrades.flush(ofAnother(upgrade.record))).rejects.toThrow(ForeignRecord);
});

test('a projection that would leave a gap is refused when it asks for that', async () => {
  const store = start();
  const { record, event } = aTicket();
  const flush = { workflowId: freshName('ticket'), runId: 'run', archive: false, contiguous: true } as const;
  await store.tickets.flush({ ...flush, record, events: [event] });
  await expect(
    store.tickets.flush({ ...flush, record: { ...record, seq: 3, rev: 3 }, events: [{ ...event, seq: 3 }] }),
  ).rejects.toThrow(MissingEvents);
});
