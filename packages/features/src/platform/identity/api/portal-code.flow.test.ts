import { registers } from '@perennial/domain/customers/register/schema';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { openPeople, password, seedScope, self, tenant } from '../../../testing/people.ts';

const world = await openPeople();
const { store, clock, ask } = world;
afterAll(() => world.close());

let id: string;
let email: string;

const put = (name, row) => store.registers.put(seedScope, name, [registers[name].parse(row)], 'test');
const list = (customer, contacts = [{ name: '周娜', email }]) =>
  put('customers', { id: customer, name: customer, contacts });
const addPerson = (over = {}) =>
  put('people', { id, name: '周娜', customer: 'acme', contacts: { email }, ...over });
const allow = (portalCodes) =>
  store.identity.vendors.changeSettings(seedScope, { portalCodes, reason: 'test' });
const send = (to = email) => ask('POST', '/auth/sign-in/code', { body: { email: to } });
const verify = (body) => ask('POST', '/auth/sign-in/code/verify', { body });
const me = (cookies) => ask('GET', '/v1/me', { cookies });
const begin = async () => {
  const { challenge } = (await send()).json;
  const mail = () => world.db.collection('deliveries').findOne({ address: email, event: 'signInCode' });
  await expect.poll(mail, { timeout: 10_000 }).not.toBeNull();
  return { challenge, code: (await mail()).letter.code };
};

beforeEach(async () => {
  id = freshName('p').toLowerCase();
  email = `${id}@acme.example`;
  await allow(true);
  await list('acme');
});

test('a contact signs in with a code, once, sees no fee, and signs out', async () => {
  expect((await ask('GET', '/auth/sign-in/options')).json.portalCodes).toBe(true);
  const given = await begin();
  const { cookies } = await verify(given);
  const { json } = await me(cookies);
  expect(json).toMatchObject({ name: '周娜', email, customer: 'acme', roles: ['customer'] });
  expect(json.may).not.toContain('fee.read');
  expect((await verify(given)).status).toBe(401);
  expect((await ask('POST', '/auth/sign-out', { cookies, origin: self })).status).toBe(200);
  expect((await me(cookies)).status).toBe(401);
});

test('listed and unknown addresses get the same responses', async () => {
  for (const to of [email, `not-${email}`])
    expect([(await send(to)).status, (await send(to)).status]).toEqual([202, 429]);
});

test('a code ends after five wrong tries', async () => {
  const given = await begin();
  for (const _ of [1, 2, 3, 4, 5])
    await verify({ ...given, code: given.code === '000000' ? '000001' : '000000' });
  expect((await verify(given)).status).toBe(401);
});

test('a code ends after five minutes', async () => {
  const given = await begin();
  clock.now += 301_000;
  expect((await verify(given)).status).toBe(401);
});

test('a contact of two customers chooses one, and is signed out when it removes her', async () => {
  await list('bohai');
  const given = await begin();
  expect(await verify(given)).toMatchObject({ cookies: '', json: { customers: { length: 2 } } });
  const { cookies } = await verify({ ...given, customer: 'bohai' });
  expect((await me(cookies)).json.customer).toBe('bohai');
  await list('bohai', []);
  expect((await me(cookies)).status).toBe(401);
});

test.each([
  ['becomes an owner', () => world.grant(id, 'customer-owner', 'acme')],
  ['is deactivated', () => store.identity.activation.deactivate(seedScope, id, 'left')],
  ['shares her address with staff', () => addPerson({ id: `${id}-staff`, customer: undefined })],
  [
    'loses her role',
    async () => {
      const [grant] = await store.identity.grants.ofPerson(seedScope, id);
      await store.identity.grants.revoke(seedScope, id, grant.id, 'test');
    },
  ],
  ['has a vendor who turns it off', () => allow(false)],
])('a user who %s loses her session, and gets no code', async (_, change) => {
  await addPerson();
  await world.addLogin(id, email, 'acme');
  await world.grant(id, 'customer', 'acme');
  const { cookies } = await verify(await begin());
  expect((await me(cookies)).json.id).toBe(id);
  expect(
    (await ask('POST', '/auth/two-factor/enable', { cookies, origin: self, body: { password } })).status,
  ).toBe(403);
  await change();
  expect((await me(cookies)).status).toBe(401);
  expect(await store.identity.clerks.find(tenant, email)).toEqual([]);
});

test('an edited address in the register opens nobody’s account', async () => {
  await addPerson();
  expect(await store.identity.clerks.find(tenant, email)).toHaveLength(1);
  await world.addLogin(id, `own-${email}`, 'acme');
  expect(await store.identity.clerks.find(tenant, email)).toEqual([]);
});
