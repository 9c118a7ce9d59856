/** What the vendor can and cannot do in the name of a customer's people. */
import { personRow } from '@perennial/domain/customers/register/schema';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPeople, seedScope } from '../../../testing/people.ts';

let world: Awaited<ReturnType<typeof openPeople>>;
const tokens = {};
const post = (as, path, body) => world.ask('POST', `/v1/${path}`, { body, token: tokens[as] });
const expiresAt = Date.now() + 86_400_000;
const reason = 'as agreed';
const addPerson = (id, customer, email = `${id}@${customer}.example`) =>
  world.store.registers.put(
    seedScope,
    'people',
    [personRow.parse({ id, name: id, customer, contacts: { email } })],
    reason,
  );

beforeAll(async () => {
  world = await openPeople();
  for (const [id, customer] of [
    ['ko', 'acme'],
    ['bo', 'bohai'],
  ]) {
    await addPerson(id, customer);
    await world.addLogin(id, `${id}@${customer}.example`, customer);
    await world.grant(id, 'customer-owner', customer);
    tokens[id] = (await world.enrol(`${id}@${customer}.example`)).token;
  }
  tokens.admin = (
    await world.store.keys.create(seedScope, { role: 'administrator', name: 'admin', expiresAt })
  ).secret;
});
afterAll(() => world.close());

test('a key answers for a person only while their own customer’s owner authorises it, and is then named', async () => {
  const { json: key } = await post('admin', 'keys', {
    name: 'CRM',
    role: 'customer',
    customer: 'acme',
    person: 'ko',
    expiresAt: new Date(expiresAt),
  });
  tokens.key = key.secret;
  const { no } = (await post('admin', 'surveys', { contract: 'acme-2026', owner: 'li.wei' })).json;
  const answer = () => post('key', `surveys/${no}/answer`, { scores: { overall: 5 } });
  const authorise = async (as, body = {}) =>
    (await post(as, `keys/${key.id}/authorisation`, { authorised: true, reason, ...body })).status;
  expect([
    await authorise('admin'),
    await authorise('key'),
    await authorise('bo'),
    await authorise('ko', { reason: '' }),
  ]).toEqual([403, 403, 404, 422]);
  expect((await answer()).json.messageCode).toBe('key.notAuthorised');
  await authorise('ko');
  await authorise('ko', { authorised: false });
  expect((await answer()).status).toBe(403);
  await authorise('ko');
  expect((await answer()).json.invitations).toMatchObject([
    { answer: { via: 'key', key: { id: key.id, name: 'CRM' } } },
  ]);
});

test('the owner is notified at their old address of each change to accounts, and sees only their own', async () => {
  await addPerson('ko', 'acme', 'other@vendor.example');
  await post('admin', 'people/ko/invite', { reason });
  await addPerson('new', 'acme');
  await world.grant('new', 'customer-owner', 'acme');
  const accessOf = async (as) => (await world.ask('GET', '/v1/customer-access', { token: tokens[as] })).json;
  expect((await accessOf('ko')).accountChanges.map(({ kind }) => kind).sort()).toEqual([
    'address',
    'invitation',
    'owner',
  ]);
  expect(await accessOf('bo')).toEqual({ keys: [], accountChanges: [], names: {} });
  for (const what of ['password', 'totp']) await post('admin', 'people/ko/reset', { what, reason });
  const { items } = await world.store.deliveries.list(seedScope, { limit: 100 });
  expect(
    items.filter(({ event, address }) => event === 'account-change' && address === 'ko@acme.example'),
  ).toHaveLength(5);
});
