import { allServices } from '@perennial/domain/contracts/contract/testing/files';
import { termsOf } from '@perennial/domain/delivery/migration/run/terms/rules';
import { requestKinds } from '@perennial/domain/desk/ticket/rules';
import { aPlan } from '@perennial/testkit/flow/a-migration';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type MigrationWorld, openMigrationWorld } from '../../../testing/migration-world.ts';
import { aBody, aContract } from '../../../testing/tenant.ts';

let m: MigrationWorld;
beforeAll(async () => {
  m = await openMigrationWorld();
});
afterAll(() => m.close());

/** Each test counts under a contract of its own, which is the newest in force. */
const contractWith = async (id: string, clauses: Parameters<typeof allServices>[0]) => {
  const { store, scopeOf, clock } = m.world;
  clock.now += 1;
  const contract = await store.contracts.put(
    scopeOf('lead'),
    aContract('acme', { id, services: allServices(clauses) }),
    { reason: 'as agreed' },
  );
  return async (): Promise<Record<string, number>> => {
    const use = await store.entitlements.use(scopeOf('lead'), contract, clock.now);
    return Object.fromEntries(use.map((one) => [one.service, one.reserved + one.drawn + one.billed]));
  };
};
const one = { included: true, entitlement: { unit: 'count', amount: 1, per: 'year' } };
const openTicket = async (over: object) => (await m.say('mo', 'POST', '/v1/tickets', aBody(over))).json.no;
const migrate = (over: object = {}) =>
  m.say('ann', 'POST', '/v1/migrations', {
    plan: aPlan({ name: freshName('plan') }),
    ticket: 'none',
    ...over,
  });

test('tickets can move each of the twelve counters, and a request is not service desk work', async () => {
  const used = await contractWith('acme-a', {});
  for (const requestKind of requestKinds) await openTicket({ type: undefined, requestKind });
  expect((await used()).desk).toBe(0);
  for (const type of ['incident', 'change']) await openTicket({ type });
  expect(Object.values(await used())).toEqual([1, 1, 1, 1, 1, 2, 1, 1, 1, 1, 1, 1]);
});

test('a migration beyond the limit is refused, unless the request that holds the unit ordered it', async () => {
  const used = await contractWith('acme-b', { migration: one });
  const ticket = await openTicket({ type: 'request', requestKind: 'migration' });
  expect(await migrate()).toMatchObject({ status: 409, json: { code: 'entitlement.exhausted' } });
  expect((await migrate({ ticket: undefined })).json).toMatchObject({
    errors: [{ code: 'whichRequest' }],
    allowed: expect.arrayContaining([ticket, 'none']),
  });
  const other = await openTicket({ type: 'request', requestKind: 'drill' });
  expect(await migrate({ ticket: other })).toMatchObject({
    status: 422,
    json: { errors: [{ path: '/ticket' }] },
  });
  expect((await migrate({ ticket })).status).toBe(201);
  expect((await used()).migration).toBe(1);
});

test('a migration shows what is billed for it, or requests the approval that the contract calls for', async () => {
  await contractWith('acme-c', { migration: { included: false, atZero: 'bill', rate: 900 } });
  const { json } = await m.say('lei', 'GET', `/v1/migrations/${(await migrate()).json.no}`);
  expect(json.entitlements).toMatchObject([{ customer: 'acme', billed: { units: 1, amount: 900 } }]);
  await contractWith('acme-d', { migration: { included: false, atZero: 'approval' } });
  expect((await migrate()).json).toMatchObject({ code: 'approval.needed', missing: ['acme-d.migration.1'] });
});

test('a regulation update draws once, and a refused one opens no change', async () => {
  const used = await contractWith('acme-e', { compliance: one });
  const add = (id: string, over = {}) =>
    m.say('ann', 'POST', '/v1/regulations', {
      id,
      title: { zh: 'UDI 三期', en: 'UDI, phase 3' },
      source: 'NMPA 2026/117',
      effectiveOn: '2026-06-01',
      customers: ['acme'],
      change: { impact: 'labels', rollbackPlan: 'print the old ones' },
      ticket: 'none',
      ...over,
    });
  for (const _ of ['first', 'repeated'])
    expect((await add('udi-3')).json.entitlements).toMatchObject([{ service: 'compliance', drawn: 1 }]);
  expect(await add('udi-4')).toMatchObject({ status: 409, json: { code: 'entitlement.exhausted' } });
  expect((await used()).compliance).toBe(1);
  expect((await m.say('ann', 'GET', '/v1/changes')).json.items).toHaveLength(1);
  const unlimited = await contractWith('acme-f', {});
  await add('udi-4');
  expect((await unlimited()).compliance).toBe(1);
  await add('udi-5', { ticket: await openTicket({ type: 'request', requestKind: 'compliance' }) });
  expect((await unlimited()).compliance, 'the request draws in its place').toBe(2);
});

test('a migration and its reloads use one unit', async () => {
  const used = await contractWith('acme-g', { migration: one });
  const terms = termsOf(aPlan({ loadOnly: true }));
  const phases = [{ phase: 'load', plannedMs: 1, startedAt: 0, pausedMs: 0 } as const];
  let { no } = (await migrate()).json;
  for (const end of [{}, { outcome: 'closed' }, {}] as const) {
    await m.flow.become(m.workflowOf(no), { terms, phases, phase: 'load', state: 'running', ...end });
    const { status, json } = await m.say('ann', 'POST', `/v1/migrations/${no}/reload`, {});
    expect([status, (await used()).migration]).toEqual([200, 1]);
    no = json.no;
  }
});
