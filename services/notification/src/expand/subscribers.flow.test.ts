import { afterAll, beforeEach, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';

const desk = await openMailDesk();
const { world } = desk;
const { store, scopeOf } = world;
afterAll(() => world.close());
const contact = (name, more = {}) => ({ name, email: `${name}@acme.example`, ...more });
const list = (...contacts) => desk.put('customers', { id: 'acme', name: 'Acme', contacts });
const mailsFor = async (requester, more = {}) => {
  await desk.key.open({ requester, impact: 'user', urgency: 'low', ...more });
  return (await desk.mails()).filter(({ to }) => to.endsWith('@acme.example'));
};
const mailed = async (...ticket) => (await mailsFor(...ticket)).map(({ to }) => to.split('@')[0]).sort();
const linkOf = async (name) =>
  /\/hooks\/subscription\S+/.exec(
    (await mailsFor(contact(name))).find(({ to }) => to === contact(name).email).text,
  )?.[0];
const choose = async (link, tickets) =>
  (
    await world.as(undefined, 'POST', link, {
      raw: `tickets=${tickets}`,
      type: 'application/x-www-form-urlencoded',
    })
  ).status;

const change = (settings) =>
  store.identity.vendors.changeSettings(scopeOf('administrator'), { ...settings, reason: 'test' });
beforeEach(async () => {
  await change({ subscribeContacts: false });
  await list();
  await list(contact('a'), contact('b'), contact('c'));
});

test('contacts who have made no choice follow the vendor’s setting', async () => {
  await change({ subscribeContacts: true });
  expect(await mailed(contact('a'))).toEqual(['a', 'b', 'c']);
  await change({ subscribeContacts: false });
  expect(await mailed(contact('a'))).toEqual(['a']);
});

test('a contact chooses by the link in a mail, and a later import keeps the choice', async () => {
  const link = await linkOf('b');
  expect((await world.as(undefined, 'GET', link)).text).toContain('当前接收：仅我');
  expect([await choose(link, ''), await choose(`${link}0`, 'all')]).toEqual([422, 404]);
  expect(await mailed(contact('a'))).toEqual(['a']);
  expect(await choose(link, 'all')).toBe(200);
  await list(contact('a'), contact('b'));
  expect(await mailed(contact('a'))).toEqual(['a', 'b']);
  await choose(link, 'own');
  expect(await mailed(contact('a'))).toEqual(['a']);
  await list(contact('a'));
  expect(await choose(link, 'all')).toBe(404);
  expect(await linkOf('stranger')).toBeUndefined();
});

test('a user’s subscription ends with their deactivation', async () => {
  await desk.put('people', { id: 'u', name: 'u', customer: 'acme', contacts: { email: 'u@acme.example' } });
  await choose(await linkOf('u'), 'all');
  expect(await mailed(contact('a'))).toEqual(['a', 'u']);
  await store.identity.activation.deactivate(scopeOf('administrator'), 'u', 'left');
  expect(await mailed(contact('a'))).toEqual(['a']);
});

test('without a requester’s address, only an alert goes to the contacts', async () => {
  await list(contact('a', { subscribed: false }), contact('b'), contact('c'));
  expect(await mailed({ name: 'a' })).toEqual([]);
  expect(await mailed({ name: 'Monitor' }, { type: 'alert' })).toEqual(['b', 'c']);
});

test('a sheet subscribes a site’s contact to that site alone', async () => {
  const raw = '编号,联系人,邮箱,订阅\nacme-shanghai,s,s@acme.example,是';
  await world.as('lead', 'POST', '/v1/registers/sites/import?reason=test', { raw, type: 'text/csv' });
  await desk.put('sites', { id: 'second', name: 'Second', customer: 'acme' });
  expect(await mailed(contact('a'))).toEqual(['a', 's']);
  expect(await mailed(contact('a'), { site: 'second' })).toEqual(['a']);
});
