import { aContract, allServices } from '@perennial/domain/contracts/contract/testing/files';
import type { ServiceKey } from '@perennial/domain/contracts/entitlement/rules';
import { customerRow, siteRow } from '@perennial/domain/customers/register/schema';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { ReleaseKind } from '@perennial/domain/delivery/release/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { EntitlementsRefused } from './refused.ts';
import { aVendor, openedAt } from './testing/tickets.ts';

let store: Store;
beforeAll(async () => {
  // A site's upgrade is dated by the store's clock, which must lie within the contracts' term.
  store = openStore({ uri: freshDatabase(), now: () => openedAt });
  await store.ensureIndexes();
});
afterAll(() => store.close());

const actor = { id: 'ann', kind: 'person' } as const;

/** A vendor whose customers acme and bohai each get one unit of `service` a year. */
const vendorWith = async (service: ServiceKey, clause: object = {}) => {
  const one = { included: true, entitlement: { unit: 'count', amount: 1, per: 'year' }, ...clause };
  const services = allServices({ [service]: one });
  const vendor = await aVendor(store, { services });
  const { version: _, ...other } = aContract({ id: 'bohai-2026', customer: 'bohai', services });
  const contracts = {
    acme: vendor.contract,
    bohai: await store.contracts.put(vendor.scope, other, { reason: 'as agreed' }),
  };
  const use = async (customer: keyof typeof contracts = 'acme') => {
    const all = await store.entitlements.use(vendor.scope, contracts[customer], openedAt);
    const { reserved, drawn, billed } = all.find((item) => item.service === service) ?? {};
    return { reserved, drawn, billed };
  };
  return { ...vendor, use };
};
type Vendor = Awaited<ReturnType<typeof vendorWith>>;
const nothing = { reserved: 0, drawn: 0, billed: 0 };
const reserved = { ...nothing, reserved: 1 };
const drawn = { ...nothing, drawn: 1 };

describe('migrations', () => {
  const open = async ({ scope }: Vendor, no: string, over: Partial<MigrationRecord> = { metered: true }) => {
    const opening = aMigration({ tenant: scope.tenant, no }, openedAt);
    const record = { ...opening.record, ...over };
    await store.migrations.open(scope, { ...opening, record, request: { key: no, bodyHash: no } });
    return (end: Partial<MigrationRecord>) =>
      store.migrations.flush({
        workflowId: record.workflow.id,
        runId: 'run',
        deliveries: [],
        events: [{ seq: 2, kind: end.outcome ?? 'phase-entered', at: openedAt, actor, data: {} }],
        record: { ...record, seq: 2, rev: 2, ...end },
      });
  };
  const rollback = { seq: 1, calledAt: openedAt, by: actor, reason: 'why', late: false, done: [] };

  test.each<[string, Partial<MigrationRecord>, object]>([
    ['closed', { outcome: 'closed' }, drawn],
    ['aborted', { outcome: 'aborted' }, nothing],
    ['rolled back by the vendor', { outcome: 'rolled-back', rollback }, nothing],
    [
      'rolled back because of the customer',
      { outcome: 'rolled-back', rollback: { ...rollback, causedBy: 'customer' } },
      drawn,
    ],
    ['still rehearsing', { phase: 'rehearsal' }, reserved],
  ])('%s, with every write repeated', async (_, end, expected) => {
    const vendor = await vendorWith('migration');
    await open(vendor, 'M-1');
    const flush = await open(vendor, 'M-1');
    expect(await vendor.use()).toEqual(reserved);
    await flush(end);
    await flush(end);
    expect(await vendor.use()).toEqual(expected);
  });

  test('of two opened at once one gets the last unit and the other is not stored', async () => {
    const vendor = await vendorWith('migration');
    const results = await Promise.allSettled([open(vendor, 'M-1'), open(vendor, 'M-10')]);
    expect(results.flatMap((one) => (one.status === 'rejected' ? [one.reason] : []))).toEqual([
      expect.any(EntitlementsRefused),
    ]);
    expect((await store.migrations.list(vendor.scope, { limit: 9 })).items).toHaveLength(1);
  });

  test('one that goes live under the next contract draws from that one', async () => {
    const vendor = await vendorWith('migration');
    const flush = await open(vendor, 'M-1');
    const next = await vendor.amend({ id: 'acme-2027', from: '2027-01-01', to: '2027-12-31' });
    const updatedAt = Date.parse('2027-01-03');
    await flush({ outcome: 'closed', updatedAt });
    expect(await vendor.use()).toEqual(nothing);
    expect(await store.entitlements.use(vendor.scope, next, updatedAt)).toContainEqual(
      expect.objectContaining({ service: 'migration', period: '2027', ...drawn }),
    );
  });

  test('one beyond the limit is billed', async () => {
    const vendor = await vendorWith('migration', { atZero: 'bill', rate: 700 });
    for (const no of ['M-10', 'M-1']) await (await open(vendor, no))({ outcome: 'closed' });
    expect(await vendor.use()).toEqual({ ...drawn, billed: 1 });
    expect(await store.entitlements.ofRun(vendor.scope, 'M-1')).toMatchObject([{ billed: 1, rate: 700 }]);
  });

  test.each<[string, Partial<MigrationRecord>]>([
    ['opened by an earlier release', {}],
    ['ordered by a service request', { metered: true, serviceRequest: { no: 'T-1', customer: 'acme' } }],
  ])('one %s draws nothing itself', async (_, over) => {
    const vendor = await vendorWith('migration');
    await (await open(vendor, 'M-1', over))({ outcome: 'closed' });
    expect(await vendor.use()).toEqual(nothing);
  });
});

describe('upgrades', () => {
  const sites = [
    { site: 'staging', customer: 'bohai', wave: 0 },
    { site: 'a1', customer: 'acme', wave: 1 },
    { site: 'a2', customer: 'acme', wave: 1 },
    { site: 'b1', customer: 'bohai', wave: 1 },
  ];
  const open = async ({ scope }: Vendor, kind: ReleaseKind, customers = ['acme', 'acme', 'bohai']) => {
    const { tenant } = scope;
    const opening = anUpgrade(
      { tenant, no: await store.upgrades.nextNumber(tenant), metered: true },
      openedAt,
    );
    const { record } = opening;
    const words = { zh: '版本', en: 'release' };
    const lists = {
      platforms: [],
      interfaces: [],
      dependsOn: [],
      artefacts: [],
      migrations: [],
      knownIssues: [],
      training: [],
      regulations: [],
    };
    await store.releases.put(
      scope,
      { ...record.release, ...lists, kind, state: 'released', title: words, notes: words, from: '*' },
      'test',
    );
    await store.registers.put(
      scope,
      'customers',
      ['acme', 'bohai'].map((id) => customerRow.parse({ id, name: id })),
      'test',
    );
    await store.registers.put(
      scope,
      'sites',
      sites.map(({ site: id, customer }) => siteRow.parse({ id, name: id, customer })),
      'test',
    );
    await store.upgrades.open(scope, { ...opening, customers });
    const planned = sites.map((site) => ({ ...site, from: '1.0.0', to: '1.1.0' }));
    await store.siteUpgrades.plan(tenant, record.no, {
      planHash: record.planHash,
      sites: planned,
      reason: 'test',
    });
    const flush = { workflowId: record.workflow.id, runId: 'run', deliveries: [] };
    const endSite = async (
      site: string,
      outcome: 'done' | 'rolled-back',
      over: Partial<SiteUpgrade> = {},
    ) => {
      const old = await store.siteUpgrades.get(scope, record.no, site);
      if (!old) throw new Error(`site ${site} is not planned`);
      const next = { ...old, state: outcome, outcome, seq: old.seq + 1, rev: old.rev + 1, ...over };
      await store.siteUpgrades.flush({
        ...flush,
        record: next,
        events: [{ seq: next.seq, kind: outcome, at: openedAt, actor, data: {} }],
      });
    };
    const close = () =>
      store.upgrades.flush({ ...flush, events: [], record: { ...record, rev: 2, outcome: 'closed' } });
    return { endSite, close };
  };
  const rollback = {
    cause: 'person',
    reason: 'why',
    calledAt: openedAt,
    begun: [],
    fromService: true,
    now: true,
  } satisfies SiteUpgrade['rollback'];

  test('one unit per customer with an upgraded site; the rehearsal and a failed site draw nothing', async () => {
    const vendor = await vendorWith('maintenance');
    const { endSite, close } = await open(vendor, 'feature');
    expect([await vendor.use(), await vendor.use('bohai')]).toEqual([reserved, reserved]);
    for (const site of ['staging', 'a1', 'a2']) await endSite(site, 'done');
    await endSite('b1', 'rolled-back', { rollback });
    await close();
    await close();
    expect([await vendor.use(), await vendor.use('bohai')]).toEqual([drawn, nothing]);

    await endSite('b1', 'done', { attempt: 2 });
    await endSite('a1', 'rolled-back', { attempt: 2, rollback });
    expect([await vendor.use(), await vendor.use('bohai')]).toEqual([drawn, drawn]);
    await endSite('a2', 'rolled-back', { attempt: 2, rollback });
    await endSite('b1', 'rolled-back', { attempt: 3, rollback: { ...rollback, causedBy: 'customer' } });
    expect([await vendor.use(), await vendor.use('bohai')]).toEqual([nothing, drawn]);
  });

  test('an exempt kind of release draws nothing', async () => {
    const vendor = await vendorWith('maintenance', { exempt: ['security'] });
    const { endSite, close } = await open(vendor, 'security');
    await endSite('a1', 'done');
    await close();
    expect(await vendor.use()).toEqual(nothing);
  });

  test('a refusal for one customer reserves nothing for the others', async () => {
    const vendor = await vendorWith('maintenance');
    await open(vendor, 'feature', ['bohai']);
    await expect(open(vendor, 'feature')).rejects.toMatchObject({
      refusals: [{ contract: { id: 'bohai-2026' } }],
    });
    expect(await vendor.use()).toEqual(nothing);
  });
});

test('a request that triage moves to an exempt kind gives its unit back', async () => {
  const vendor = await vendorWith('customization', { exempt: ['interface'] });
  const ticket = vendor.ticket(1, { type: 'request', requestKind: 'customization' });
  await ticket.open();
  expect(await vendor.use()).toEqual(reserved);
  await ticket.say('triaged', { record: { requestKind: 'interface' } });
  await ticket.say('closed', { record: { state: 'closed' } });
  expect(await vendor.use()).toEqual(nothing);
});
