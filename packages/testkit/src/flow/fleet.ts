/** Sites of Acme that can be upgraded, the staging site it is rehearsed at, and people who may sign for it. */
import { type RegisterName, registers } from '@perennial/domain/customers/register/schema';
import { aRelease } from '@perennial/domain/delivery/release/testing/a-release';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import type { Role, Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';

const day = 86_400_000;
const site = {
  customer: 'acme',
  url: 'https://erp.example',
  connection: 'env:ERP',
  maintenance: { weekly: [{ days: ['sat'], from: '20:00', to: '24:00' }] },
  installed: [{ product: 'erp', version: '1.0.0' }],
  target: { kind: 'script', folder: '/srv/erp' },
};

export const fleetPlan = (over: Partial<UpgradePlan> = {}): UpgradePlan =>
  aPlan({ select: { sites: ['fleet-one'] }, rehearsal: { site: 'fleet-staging' }, ...over });

export const seedFleet = async (
  store: Store,
  scope: Scope,
  now: number,
  ids: readonly string[] = ['fleet-one'],
): Promise<void> => {
  const put = <N extends RegisterName>(name: N, ...rows: object[]) =>
    store.registers.put(scope, name, rows.map((row) => registers[name].parse(row)) as never, 'for the tests');
  await put('sites', ...ids.map((id) => ({ id, name: id, ...site })), {
    id: 'fleet-staging',
    name: 'Staging',
    staging: true,
    ...site,
  });
  await store.releases.put(scope, aRelease({ version: '1.1.0', from: '^1.0.0' }), undefined);
  await grantRole(store, scope, now, { person: 'signer.qa', role: 'qa' });
  await grantRole(store, scope, now, { person: 'signer.owner', role: 'customer-owner', customer: 'acme' });
};

/** With the training that a signer's role needs. */
export const grantRole = async (
  { identity }: Store,
  scope: Scope,
  now: number,
  grant: { person: string; role: Role; customer?: string },
): Promise<void> => {
  const course = { course: 'signing', version: '1', date: now - day, expiresAt: now + 365 * day };
  await identity.training.add(scope, { ...course, person: grant.person });
  const term = { from: now - day, expiresAt: now + 30 * day, reason: 'for the tests' };
  await identity.grants.grant(scope, { ...grant, ...term });
};
