import { isTicketReader } from '@perennial/domain/platform/notice/subscribers';
import { contactRowsOf } from '@perennial/store/platform/notification/contact-rows';
import { afterAll, expect, test } from 'vitest';
import { day, openLearners } from '../../../testing/learners.ts';
import { storedTicket } from '../../../testing/stored-ticket.ts';

const t = await openLearners();
afterAll(() => t.close());
const path = 'customers/acme/people';
const reason = 'test';
const contact = (name, box = name) => ({ name, email: `${box}@acme.example` });
const named = async (name) => (await t.get('ann', path)).json.items.filter((one) => one.name === name);
const rowOf = (register) =>
  t.store.registers.get(t.system, register, register === 'sites' ? 'acme-shanghai' : 'acme');
const list = async (register, ...contacts) =>
  t.store.registers.put(t.system, register, [{ ...(await rowOf(register)), contacts }], reason);
const remove = async (name) => t.post('lei', `${path}/${(await named(name))[0].id}/remove`, { reason });
const reads = async (requester) => {
  const ticket = { customer: 'acme', site: 'acme-shanghai', requester };
  return isTicketReader(await contactRowsOf(t.store, t.system, ticket), ticket, requester.email);
};

test('each person is listed once, namesakes apart, and an edit reaches all their entries', async () => {
  await list('customers', contact('王芳', 'w1'), contact('王芳', 'w2'), contact('欧总', 'owen'));
  await list('sites', contact('王芳', 'W1'));
  expect(await named('Printed owen')).toMatchObject([
    { isUser: true, isContact: true, roles: ['customer-owner'] },
  ]);
  const namesakes = await named('王芳');
  expect(namesakes).toMatchObject([{ sites: ['acme-shanghai'], isUser: false }, { sites: [] }]);
  await t.create('lei', `${path}/${namesakes[0].id}`, { email: 'w3@acme.example', reason });
  for (const register of ['customers', 'sites'])
    expect((await rowOf(register)).contacts[0]).toEqual(contact('王芳', 'w3'));
  await t.create('lei', `${path}/${namesakes[1].id}`, { isContact: false, reason });
  expect(await named('王芳')).toMatchObject([{ id: namesakes[1].id, isContact: false }, { isContact: true }]);
});

test.each([true, false])(
  'removal ends access to one’s own tickets, until added again (contact: %s)',
  async (isContact) => {
    const clerk = contact(`clerk-${isContact}`);
    await t.create('lei', path, { ...clerk, isContact });
    expect((await t.post('lei', path, clerk)).status).toBe(422);
    await remove(clerk.name);
    expect([await named(clerk.name), await reads(clerk)]).toEqual([[], false]);
    await t.create('lei', path, { ...clerk, isContact });
    expect([await named(clerk.name), await reads(clerk)]).toMatchObject([[{ isContact }], true]);
  },
);

test('removing one user of a shared mailbox keeps the other', async () => {
  await list('customers', contact('甲', 'office'));
  await t.create('lei', path, contact('乙', 'office'));
  await remove('乙');
  expect([(await named('甲')).length, await reads(contact('甲', 'office'))]).toEqual([1, true]);
});

test('a lead cannot remove a user, nor reach another customer’s person', async () => {
  expect((await remove('Printed ada')).status).toBe(403);
  expect((await t.post('lei', `${path}/bea`, { name: 'x', reason })).status).toBe(404);
});

test('a contact without an account attends training', async () => {
  await list('sites', contact('trainee'));
  const [{ id }] = await named('trainee');
  await t.create('lei', 'courses', { id: 'stock', title: 'Stock' });
  const startsAt = new Date(t.clock.now + day).toISOString();
  const { attendees } = await t.create('lei', 'training-sessions', {
    course: 'stock',
    customer: 'acme',
    startsAt,
    attendees: [id],
  });
  expect([attendees, await named('trainee')]).toMatchObject([[{ name: 'trainee' }], [{ id }]]);
});

test('a ticket that waits for a requester whom no mail reaches is in the staff’s inbox', async () => {
  const { write } = await storedTicket(t, 'P3');
  const actions = async () =>
    (await t.get('ann', 'inbox')).json.items
      .filter(({ kind }) => kind === 'ticket')
      .map(({ action }) => action);
  await t.create('lei', path, contact('leaver'));
  await write({ state: 'resolved', requester: contact('leaver') });
  expect(await actions()).toEqual([]);
  await remove('leaver');
  expect(await actions()).toEqual(['contact']);
  await write({ state: 'resolved', requester: { name: '王芳' } });
  expect(await actions()).toEqual(['contact']);
});
