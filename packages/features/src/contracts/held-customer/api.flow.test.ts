import { notify } from '@perennial/store/platform/notification/notify';
import { afterAll, expect, test } from 'vitest';
import { openWorld } from '../../testing/world.ts';

const world = await openWorld();
afterAll(() => world.close());
const { store, clock } = world;
const scope = world.scopeOf('lead');

const upload = (path, raw) => world.as('lead', 'POST', `/v1/${path}/import`, { raw, type: 'text/csv' });
await upload(
  'registers/customers',
  'Customer,Owner,Email,End date\nRiver,Ma,ma@river.example,2026-06-30\nLake,Ma,ma@river.example,2026-07-31',
);
await upload('ticket-sheets', 'id,title,state,opened,customer\n1,Old,open,2025-12-01,River');
await upload('registers/people', 'id,name\nstaff,Staff');

/** Returns a function that reads the delivery. */
const queue = async ({ id = 'river-owner', email = 'ma@river.example', ...more } = {}) => {
  clock.now += 1;
  const [delivery] = notify({
    id: `test/${clock.now}`,
    tenant: 'north',
    customer: 'river',
    event: 'reminder',
    about: `R-${clock.now}`,
    now: clock.now,
    to: [{ id, locale: 'en', contacts: { email } }],
    text: () => ({ subject: 's', text: 't' }),
    ...more,
  });
  await store.deliveries.queue([delivery]);
  return async () =>
    (await store.deliveries.list(scope, { ticket: delivery.ticket, limit: 50 })).items.find(
      (one) => one.id === delivery.id,
    );
};
const release = (by, body) =>
  world.as(by, 'POST', '/v1/held-customers/release', { body: { reason: 'test', ...body } });
const requester = { id: 'requester', audience: 'requester' };

test.each([
  [{}, 'held'],
  [{ customer: undefined }, 'held'],
  [{ id: 'contact-0', audience: 'customerContact', event: 'opened' }, 'held'],
  [{ event: 'account-change' }, 'held'],
  [{ ...requester, event: 'clock-breached', about: 'T-1001' }, 'held'],
  [{ ...requester, event: 'update-posted', about: 'T-1001' }, 'queued'],
  [{ ...requester, event: 'opened' }, 'queued'],
  [{ event: 'recovery' }, 'queued'],
  [{ id: 'staff' }, 'queued'],
  [{ id: 'contact-0', customer: 'acme' }, 'queued'],
])('%j is %s', async (message, state) => {
  const read = await queue(message);
  expect((await read()).state).toBe(state);
});

test('only an administrator invites owners, and only after their course', async () => {
  expect((await release('lead', { customers: 'all', ownersTrainedOn: '2026-01-05' })).status).toBe(403);
  expect((await release('administrator', { customers: 'all', ownersTrainedOn: '2026-01-06' })).status).toBe(
    422,
  );
  expect((await release('lead', { customers: ['river', 'nobody'] })).status).toBe(422);
  expect((await world.as('agent', 'GET', '/v1/held-customers')).json.items).toHaveLength(2);
});

test('a release invites the owner once, sends what still matters and keeps the rest', async () => {
  const signature = { event: 'approval-requested', audience: 'escalation', about: 'A.1' };
  const reads = [];
  for (const message of [signature, signature, {}, {}, {}, {}, { email: 'typo@river.example' }])
    reads.push(await queue(message));
  const body = { customers: ['river'], ownersTrainedOn: '2026-01-05' };
  expect((await release('administrator', body)).json.items).toMatchObject([
    { sent: 4, owners: [{ outcome: 'invited' }] },
  ]);
  expect((await release('administrator', body)).json.items).toMatchObject([{ sent: 0 }]);
  const deliveries = await Promise.all(reads.map((read) => read()));
  expect(deliveries.map(({ state }) => state)).toEqual([
    'held',
    'queued',
    'held',
    'queued',
    'queued',
    'queued',
    'held',
  ]);
  expect(await store.deliveries.replayAll(scope, {}, 'test')).toBe(0);
  expect(await store.deliveries.replay(scope, deliveries[2].id, 'test')).toMatchObject({ state: 'queued' });
  expect(await store.identity.links.invitations(scope)).toHaveLength(1);
  expect(await store.identity.grants.holders('north', clock.now, 'river')).toEqual([
    { person: 'river-owner', role: 'customer-owner', customer: 'river' },
  ]);
  expect((await (await queue())()).state).toBe('queued');
  expect((await release('administrator', { ...body, customers: 'all' })).json.items).toMatchObject([
    { id: 'lake', owners: [{ outcome: 'emailTaken' }] },
  ]);
});
