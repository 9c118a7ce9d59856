import { notify } from '@perennial/store/platform/notification/notify';
import {
  bookkeepers,
  changeRecipients,
  staffOrLeads,
} from '@perennial/store/platform/notification/recipients';
import { anApproval } from '@perennial/testkit/flow/an-approval';
import { afterAll, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';

const desk = await openMailDesk();
const { world } = desk;
const { store, scopeOf, clock } = world;
const scope = scopeOf('administrator');
afterAll(() => world.close());

const queue = (about, to, more = {}) =>
  store.deliveries.queue(
    notify({
      id: crypto.randomUUID(),
      tenant: 'north',
      customer: 'acme',
      event: 'reminder',
      about,
      now: clock.now,
      to,
      text: () => ({ subject: about, text: '' }),
      ...more,
    }),
  );
const mailed = async () => (await desk.mails()).map(({ to }) => to);
const inbox = async (no) =>
  (await world.as('lead', 'GET', '/v1/inbox')).json.items.filter((item) => item.no === no);
const contact = (name) => ({ name, email: `${name}@acme.example` });

test('a lead whose role has expired is not chosen, and gets nothing that was queued or is replayed', async () => {
  await desk.hire('lei');
  const grant = {
    person: 'lei',
    role: 'lead',
    from: clock.now,
    expiresAt: clock.now + 1_000,
    reason: 'test',
  };
  await store.identity.training.add(scope, {
    person: 'lei',
    course: 'signing',
    version: '1',
    date: clock.now,
    expiresAt: clock.now + 86_400_000,
  });
  await store.identity.grants.grant(scope, grant);
  const chosen = async () => (await bookkeepers(store, scope)).filter(({ id }) => id === 'lei');
  await queue('ST-1', await chosen());
  expect(await mailed()).toEqual(['lei@vendor.example']);
  await queue('ST-2', await chosen());
  clock.now += 1_000;
  expect([await chosen(), await mailed()]).toEqual([[], []]);
  expect(await store.deliveries.replayAll(scope, { ticket: 'ST-2' }, 'test')).toBe(1);
  expect(await mailed()).toEqual([]);
  expect(await inbox('ST-2')).toMatchObject([{ kind: 'undelivered' }]);
});

test.each([
  ['deactivated', (id) => store.identity.activation.deactivate(scope, id, 'left')],
  ['readdressed', (id) => desk.put('people', { id, name: id, contacts: { email: 'new@vendor.example' } })],
  ['revoked', (id, grant) => store.identity.grants.revoke(scope, id, grant.id, 'left')],
])('a queued message does not reach somebody who was %s', async (id, change) => {
  const grant = await desk.hire(id);
  await queue(id, await store.registers.people(scope, { ids: [id, 'li.wei'] }));
  await change(id, grant);
  expect(await mailed()).toEqual(['li.wei@vendor.example']);
  expect(await inbox(id)).toEqual([]);
});

test('a named person who could not open the record is replaced by the leads', async () => {
  for (const role of ['bookkeeper', 'manager'])
    await desk.put('people', {
      id: role,
      name: role,
      roles: [role],
      contacts: { email: `${role}@vendor.example` },
    });
  const chosen = async (...wanted) => (await staffOrLeads(store, scope, ...wanted)).map(({ id }) => id);
  expect(await chosen(['bookkeeper'])).toEqual(await chosen([]));
  expect(await chosen(['bookkeeper'], 'contract.read')).toEqual(['bookkeeper']);
  expect(await chosen(['bookkeeper', 'manager'])).toEqual(['manager']);
});

test('a queued notice does not reach a removed contact', async () => {
  const acme = { id: 'acme', name: 'Acme', locale: 'en', contacts: [contact('a'), contact('b')] };
  await queue('N-1', await changeRecipients(store, scope, acme, []), { event: 'change-notice' });
  await desk.put('customers', { ...acme, contacts: [contact('b')] });
  expect(await mailed()).toEqual(['b@acme.example']);
});

test.each(['requester', 'cc'])(
  'a former %s gets no ticket mail, although still a contact',
  async (audience) => {
    await desk.put('customers', {
      id: 'acme',
      name: 'Acme',
      contacts: [{ ...contact('b'), subscribed: false }],
    });
    const no = await desk.key.open({ requester: contact('a'), impact: 'user', urgency: 'low' });
    await mailed();
    const to = ['a', 'b'].map((key) => ({ id: audience, key, locale: 'en', contacts: contact(key) }));
    await queue(no, to, { audience, event: 'update-posted' });
    expect(await mailed()).toEqual(['a@acme.example']);
  },
);

test('a colleague who reported a ticket gets its mail only until they leave', async () => {
  await desk.hire('tao');
  const email = 'tao@vendor.example';
  const no = await desk.key.open({ requester: { name: 'Tao', email }, impact: 'user', urgency: 'low' });
  const update = async () => {
    await mailed();
    const to = [{ id: 'requester', locale: 'en', contacts: { email } }];
    await queue(no, to, { audience: 'requester', event: 'update-posted' });
    return mailed();
  };
  expect(await update()).toEqual([email]);
  await store.identity.activation.deactivate(scope, 'tao', 'left');
  expect(await update()).toEqual([]);
});

test('an owner is not mailed about the approval of a ticket that was refiled to another customer', async () => {
  const contacts = { email: 'ma@acme.example' };
  await desk.put('people', { id: 'ma', name: 'Ma', customer: 'acme', roles: ['customer-owner'], contacts });
  const no = await desk.li.open({ impact: 'user', urgency: 'low' });
  const draft = anApproval({ tenant: 'north', customer: 'acme', subject: { type: 'ticket', id: no } });
  const { record } = await store.approvals.request(scope, draft, {
    workflowIdOf: (id) => `approval/north/${id}`,
  });
  const remind = async () => {
    await mailed();
    await queue(record.no, await store.registers.people(scope, { ids: ['ma'] }));
    return mailed();
  };
  expect(await remind()).toEqual(['ma@acme.example']);
  const [{ id: site }] = (
    await store.registers.list(scope, 'sites', { limit: 1, where: { customer: 'bohai' } })
  ).items;
  await desk.li.post(`/tickets/${no}/refile`, { site, requester: { name: '赵强' }, messages: [] });
  expect(await remind()).toEqual([]);
});

test('a reminder that can reach nobody is in the inbox until it is dismissed', async () => {
  await queue('PB-9', await store.registers.people(scope, { ids: ['zhao.min'] }));
  expect(await mailed()).toEqual([]);
  const [{ key, ...item }] = await inbox('PB-9');
  expect(item).toMatchObject({ kind: 'undelivered', action: 'contact', link: '/customers/acme' });
  await world.as('lead', 'POST', '/v1/inbox/dismiss', { body: { key } });
  expect(await inbox('PB-9')).toEqual([]);
});

test('a mail names an erased person in words, without the id', async () => {
  await desk.hire('yan');
  const text = () => ({ subject: '[erased]', text: '处理人：erased person li.wei-2.' });
  await queue('ST-9', await staffOrLeads(store, scope, ['yan']), { text });
  expect(await desk.mails()).toMatchObject([
    { subject: '[已删除]', text: expect.stringContaining('处理人：[已删除的人员].') },
  ]);
});
