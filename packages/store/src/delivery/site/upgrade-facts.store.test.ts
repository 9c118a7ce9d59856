import { type RegisterName, registers } from '@perennial/domain/customers/register/schema';
import { aRelease } from '@perennial/domain/delivery/release/testing/a-release';
import { checkUpgrade } from '@perennial/domain/delivery/upgrade/check/check';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { type Role, type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { upgradeFacts } from './upgrade-facts.ts';

const tenant = freshName('tenant');
const staff: Scope = { tenant, actor: systemActor, requestId: 'test' };
const now = Date.parse('2026-01-05T09:00:00+08:00');
const day = 86_400_000;
let store: Store;
const put = <N extends RegisterName>(name: N, ...rows: object[]) =>
  store.registers.put(staff, name, rows.map((row) => registers[name].parse(row)) as never, 'test');

const grant = async (person: string, role: Role, customer?: string): Promise<void> => {
  const training = { person, course: 'signing', version: '1', date: now - day, expiresAt: now + 365 * day };
  await store.identity.training.add(staff, training);
  const term = { from: now - day, expiresAt: now + 30 * day, reason: 'test' };
  await store.identity.grants.grant(staff, { person, role, ...term, ...(customer ? { customer } : {}) });
};

beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), now: () => now });
  await store.ensureIndexes();
  await put('customers', { id: 'acme', name: 'Acme' });
  const site = {
    customer: 'acme',
    maintenance: { weekly: [{ days: ['sat'], from: '20:00', to: '24:00' }] },
    installed: [{ product: 'erp', version: '1.0.0' }],
    target: { kind: 'script', folder: '/srv/erp' },
    url: 'https://erp.acme.example',
    connection: 'secret:ACME_ERP',
  };
  await put(
    'sites',
    { id: 'acme-shanghai', name: 'Shanghai', ...site },
    { id: 'staging', name: 'Staging', staging: true, ...site },
    { id: 'acme-suzhou', name: 'Suzhou', ...site, connection: undefined },
  );
  await store.releases.put(staff, aRelease({ version: '1.1.0', from: '^1.0.0' }), undefined);
  await grant('qian', 'qa');
  await grant('wang', 'customer-owner', 'acme');
});
afterAll(() => store.close());

const found = async (over: Partial<UpgradePlan>, known: { change?: string } = {}): Promise<string[]> => {
  const plan = aPlan({ select: { sites: ['acme-shanghai'] }, ...over });
  const findings = checkUpgrade(plan, await upgradeFacts(store, staff, plan, { now, ...known }));
  return findings.map(({ path, code }) => `${path} ${code}`);
};

test('a plan is held against what the registers say now', async () => {
  expect(await found({})).toEqual([]);
  expect(await found({ startAt: '2026-01-19T09:00:00+08:00' })).toEqual([]);
  expect(await found({ startAt: '2026-01-19T08:59:59+08:00' })).toEqual(['/startAt notice']);
  // Nobody is a lead.
  expect(await found({ risk: 'major' })).toEqual(['/approvals/plan role']);
  // The two there are can sign an emergency; its review takes a third.
  expect(await found({ risk: 'emergency' })).toEqual(['/approvals/plan review']);
  await grant('he', 'project-manager');
  expect(await found({ risk: 'emergency' })).toEqual([]);
  expect(await found({ select: { sites: ['acme-suzhou'] } })).toEqual(['/invariants/0/probe address']);
  expect(await found({}, { change: 'C-404' })).toEqual([' change']);
  await store.releases.withdraw(staff, { product: 'erp', version: '1.1.0' }, 'loses lots');
  expect(await found({})).toEqual(['/release state']);
});
