/** A site that leaves its version plan has one ticket, until it is back. */
import { siteRow } from '@perennial/domain/customers/register/schema';
import { createLogger } from '@perennial/service-kit/logger';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { IntakeDeps } from '../../../api-deps.ts';
import { reducerFlow } from '../../../testing/reducer-flow.ts';
import { openWorld, type World } from '../../../testing/world.ts';
import { checkDrift } from '../actions/check-drift.ts';

let world: World;
let deps: IntakeDeps;
beforeAll(async () => {
  world = await openWorld();
  const flow = reducerFlow(world.store, () => world.clock.now);
  world.flow.answer = flow.answer;
  deps = {
    store: world.store,
    command: (workflowId, envelope) => flow.answer({ workflowId, envelope }),
    now: () => world.clock.now,
    logger: createLogger('intake', 'silent'),
    urls: { self: 'http://intake', console: 'http://intake', namespace: 'default' },
  };
  const plan = { id: 'spring', customer: 'acme', product: 'erp', version: '1.2.0', on: '2026-01-01' };
  await world.store.registers.put(world.scopeOf('lead'), 'version-plans', [plan], undefined);
});
afterAll(() => world.close());

const install = async (version: string, site = 'acme-shanghai', customer = 'acme'): Promise<void> => {
  const installed = [{ product: 'erp', version }];
  const row = siteRow.parse({ id: site, name: site, customer, modules: ['inventory'], installed });
  await world.store.registers.put(world.scopeOf('lead'), 'sites', [row], 'as found');
  await checkDrift(deps);
  await checkDrift(deps);
};
const shown = async (query = '?drift=true') => {
  const { json } = await world.as('lead', 'GET', `/v1/fleet${query}`);
  return json.items as { site?: string; state?: string; ticket?: string }[];
};
const stateOf = async (ticket = '') => (await world.as('lead', 'GET', `/v1/tickets/${ticket}`)).json;

test('behind the plan there is one ticket, without promises to the customer; back in step it ends', async () => {
  await install('1.1.0');
  const [behind, ...others] = await shown();
  expect(others).toEqual([]);
  expect(behind).toMatchObject({
    site: 'acme-shanghai',
    state: 'behind',
    ticket: expect.stringMatching(/^T-/),
  });
  expect(await stateOf(behind?.ticket)).toMatchObject({
    type: 'alert',
    state: 'new',
    clocks: [],
  });
  await install('1.2.0');
  expect(await shown()).toEqual([]);
  expect(await shown('?customer=acme&product=erp')).toMatchObject([{ state: 'as-planned' }]);
  expect(await stateOf(behind?.ticket)).toMatchObject({ state: 'cancelled' });
  // Taken back to the old version: that is news again.
  await install('1.1.0');
  const [again] = await shown();
  expect(again?.ticket).not.toBe(behind?.ticket);
  expect(await stateOf(again?.ticket)).toMatchObject({ state: 'new' });
});

test('one that cannot have a ticket holds up no other', async () => {
  const plans = ['gamma', 'bohai'].map((customer) => ({
    id: customer,
    customer,
    product: 'erp',
    version: '1.2.0',
    on: '2026-01-01',
  }));
  await world.store.registers.put(world.scopeOf('lead'), 'version-plans', plans, undefined);
  // Gamma has no contract in force.
  await install('1.3.0', 'a-gamma-site', 'gamma');
  await install('1.3.0', 'bohai-tianjin', 'bohai');
  const found = await shown();
  expect(found.find(({ site }) => site === 'a-gamma-site')).not.toHaveProperty('ticket');
  expect(found.find(({ site }) => site === 'bohai-tianjin')).toMatchObject({
    state: 'ahead',
    ticket: expect.stringMatching(/^T-/),
  });
});

test('a customer sees its own sites, and what comes to them', async () => {
  const { json } = await world.as('acme', 'GET', '/v1/fleet');
  expect(new Set(json.items.map((one) => Object(one).customer))).toEqual(new Set(['acme']));
  const plan = await world.as('acme', 'GET', '/v1/fleet/plan');
  expect(plan.json.items).toMatchObject([
    { plan: 'spring', version: '1.2.0', sites: [{ site: 'acme-shanghai', state: 'late' }] },
  ]);
});
