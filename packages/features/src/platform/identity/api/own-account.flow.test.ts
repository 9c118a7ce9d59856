/** Codes that are sent in place of an authenticator's, and changing one's own password. */

import { personRow } from '@perennial/domain/customers/register/schema';
import { roles } from '@perennial/domain/scope/rules';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import {
  codeFor,
  openPeople,
  type PeopleWorld,
  password,
  secretOf,
  seedScope,
  tenant,
} from '../../../testing/people.ts';

let world: PeopleWorld;
let person: string;
let email: string;

const allowCodes = (signInCodes) =>
  world.store.identity.vendors.changeSettings(seedScope, { signInCodes, reason: 'test' });

beforeAll(async () => {
  world = await openPeople();
});
afterAll(() => world.close());
beforeEach(async () => {
  person = freshName('p').toLowerCase();
  email = `${person}@vendor.example`;
  const contacts = { email: 'edited@vendor.example', wecom: person };
  await world.store.registers.put(
    seedScope,
    'people',
    [personRow.parse({ id: person, name: '周娜', contacts })],
    undefined,
  );
  await world.addLogin(person);
  await world.grant(person, 'agent');
  await allowCodes(true);
});

const post = (path, token, body = {}) => world.ask('POST', `/auth/${path}`, { token, body });
const begin = async () => (await post('sign-in/email', undefined, { email, password })).json.token;
const send = (token, channel?) => post('two-factor/send-code', token, { channel });
const verify = (token, code) => post('two-factor/verify-code', token, { code });
const access = async (token) => (await world.ask('GET', '/v1/me', { token })).status;
const lastMessage = async () =>
  (await world.store.deliveries.list(seedScope, { limit: 100 })).items.find(
    ({ recipient }) => recipient === person,
  );
const receive = async (token, channel?) => {
  world.clock.now += 60_000;
  expect((await send(token, channel)).status).toBe(200);
  return (await lastMessage()).letter.code;
};
const signIn = async (channel?) => {
  const token = await begin();
  return (await verify(token, await receive(token, channel))).json;
};

test('a code goes to the account’s own address, and works once for the sign-in that requested it', async () => {
  const token = await begin();
  const code = await receive(token);
  expect(await lastMessage()).toMatchObject({ address: email, payload: { text: '' } });
  expect([await access(token), (await verify(await begin(), code)).status]).toEqual([403, 401]);
  const replies = await Promise.all([verify(token, code), verify(token, code)]);
  expect(replies.map(({ status }) => status).sort()).toEqual([200, 401]);
  expect([await access(token), await access(replies.find(({ json }) => json.token).json.token)]).toEqual([
    401, 200,
  ]);
});

test('a code expires, and five failures lock the account', async () => {
  const token = await begin();
  const expired = await receive(token);
  world.clock.now += 5 * 60_000;
  for (let i = 0; i < 4; i += 1) expect((await verify(token, expired)).status).toBe(401);
  const code = await receive(token);
  await verify(token, code === '000000' ? '000001' : '000000');
  expect((await verify(token, code)).json.code).toBe('auth.locked');
});

test('an account gets one code a minute and five an hour', async () => {
  const token = await begin();
  await receive(token);
  expect((await send(await begin())).json.code).toBe('limit.rate');
  for (let i = 0; i < 4; i += 1) await receive(token);
  world.clock.now += 60_000;
  expect((await send(token)).json.detail).toContain('55 minutes');
  expect((await verify(token, (await lastMessage()).letter.code)).status).toBe(200);
});

test('there is no code with a privileged role, without the setting, or beside an authenticator', async () => {
  const token = await begin();
  const { grants } = world.store.identity;
  for (const role of roles.filter((one) => one !== 'agent' && one !== 'customer')) {
    await world.grant(person, role);
    expect([role, (await send(token)).status]).toEqual([role, 403]);
    const { id } = (await grants.ofPerson(seedScope, person)).find((one) => one.role === role);
    await grants.revoke(seedScope, person, id, 'test');
  }
  await allowCodes(false);
  expect((await send(token)).status).toBe(403);
  await allowCodes(true);
  await world.enrol(email);
  expect((await send(token)).status).toBe(403);
});

test('a code cannot sign', async () => {
  const proof = { password, totp: await receive((await signIn()).token) };
  expect(
    await world.identity.verifyStepUp({ tenant, person, proof, challengeHash: 'ab', now: world.clock.now }),
  ).toEqual({ ok: false, reason: 'not-enrolled' });
});

test.each([
  ['the person gains a signing role', () => world.grant(person, 'lead')],
  ['the vendor turns codes off', () => allowCodes(false)],
])('when %s, a code only lets them enrol, and the password alone does not', async (_, change) => {
  const earlier = (await signIn()).token;
  await change();
  expect(await access(earlier)).toBe(403);
  expect((await post('two-factor/enable', await begin(), { password })).status).toBe(403);
  const { token, mustEnrol } = await signIn();
  expect([mustEnrol, await access(token)]).toEqual([true, 403]);
  const code = codeFor(
    secretOf((await post('two-factor/enable', token, { password })).json.totpURI),
    world.clock.now,
  );
  expect(await access((await post('two-factor/verify-totp', token, { code })).json.token)).toBe(200);
});

test('staff can get the code on WeCom once the vendor has an app there', async () => {
  expect((await send(await begin(), 'wecom')).status).toBe(403);
  await world.store.channels.put(seedScope, {
    id: 'app',
    kind: 'wecom-app',
    name: 'WeCom',
    enabled: true,
    settings: { corpId: 'ww1', agentId: 1 },
    credentials: { secret: 'secret', token: 'token', encodingAesKey: 'a'.repeat(43) },
  });
  expect(await access((await signIn('wecom')).token)).toBe(200);
  expect(await lastMessage()).toMatchObject({ channel: 'wecom', address: person });
});

test('changing the password needs both factors and the old one, and ends the other sessions', async () => {
  const newPassword = 'a different passphrase';
  const change = async (token, over = {}) =>
    (await post('password', token, { password, newPassword, ...over })).status;
  expect(await change(await begin())).toBe(403);
  const { token, secret } = await world.enrol(email);
  const other = await world.signIn(email, secret);
  for (const over of [{ password: 'wrong' }, { newPassword: 'short' }, { newPassword: password }])
    expect(await change(token, over)).toBe(422);
  expect([await change(token), await access(token), await access(other)]).toEqual([200, 200, 401]);
  expect(await lastMessage()).toMatchObject({ event: 'passwordChanged', address: email });
  expect((await post('sign-in/email', undefined, { email, password })).status).toBe(401);
  expect((await post('sign-in/email', undefined, { email, password: newPassword })).status).toBe(200);
  await change(token);
  await change(token);
  expect(await change(token)).toBe(429);
});

test('a common password keeps signing in, but cannot be chosen', async () => {
  const { token } = await world.enrol(email);
  const refused = await post('password', token, { password, newPassword: 'Password1234' });
  expect(refused).toMatchObject({
    status: 422,
    json: { errors: [{ path: '/newPassword', code: 'common' }] },
  });
  const { account } = await world.store.identity.logins.byEmail(email);
  await world.identity.accounts.setPassword(account, 'Password1234');
  expect((await post('sign-in/email', undefined, { email, password: 'Password1234' })).status).toBe(200);
});
