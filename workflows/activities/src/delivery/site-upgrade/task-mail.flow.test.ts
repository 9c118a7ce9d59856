import { aManualPlan } from '@perennial/domain/delivery/upgrade/testing/a-manual-plan';
import { openSigners } from '@perennial/features/testing/signers';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { grantRole } from '@perennial/testkit/flow/fleet';
import { afterAll, expect, test } from 'vitest';
import { taskMail } from './task-mail.ts';

const { world, close } = await openSigners();
afterAll(close);
const [{ store, clock }, scope] = [world, world.scopeOf('lead')];
const { items } = await store.registers.list(scope, 'people', { limit: 100 });
const reachable = items.map((one) => ({ ...one, contacts: { email: `${one.id}@example.com` } }));
await store.registers.put(scope, 'people', reachable, 'test');
for (const { id: person, roles, customer } of items.filter(({ name }) => name.startsWith('Printed')))
  await grantRole(store, scope, clock.now, { person, role: roles[0], customer });
const opening = anUpgrade({ tenant: 'north', no: 'U-1', plan: aManualPlan() });
await store.upgrades.open(scope, opening);
const sites = [{ site: 'acme-shanghai', customer: 'acme', wave: 1, from: '1.0.0', to: '1.1.0' }];
await store.siteUpgrades.plan('north', 'U-1', { planHash: opening.plan.hash, sites, reason: 'planned' });
const record = await store.siteUpgrades.get(scope, 'U-1', 'acme-shanghai');

test.each([
  ['task-opened', 'engineer', ['ann', 'mei']],
  ['task-reminded', 'engineer', ['ann', 'mei']],
  ['task-escalated', 'engineer', ['ann', 'lei', 'mei']],
  // Not the owner of another customer.
  ['task-reminded', 'customer-owner', ['owen']],
  // Nobody has this role, so the author and the lead are notified.
  ['task-opened', 'agent', ['ann', 'lei']],
])('%s for the role %s is mailed to %j, with a link', async (kind, role, people) => {
  const mails = await taskMail(store, record, [{ kind, seq: 1, data: { role } }], clock.now);
  expect(mails.map(({ recipient }) => recipient).sort()).toEqual(people);
  for (const { payload } of mails) expect(payload.path).toBe('/upgrades/U-1/sites/acme-shanghai');
});
