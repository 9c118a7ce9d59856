/** "Forgot password", and the vendor that the sign-in pages name. */
import { softAuthenticator } from '@perennial/devstack/passkey/authenticator';
import { personRow } from '@perennial/domain/customers/register/schema';
import { maxFailures, recoveryMailMs, resetLinkMs } from '@perennial/domain/platform/people/sign-in';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import {
  codeFor,
  consoleOrigin,
  openPeople,
  type PeopleWorld,
  password,
  seedScope,
} from '../../../../testing/people.ts';
import { sendRecovery } from './send.ts';

const hotline = '400-820-1234';
const chosen = 'seven quiet lanterns';
let world: PeopleWorld;
let person: string;
let email: string;
let account: string;

beforeAll(async () => {
  world = await openPeople();
  await world.store.identity.vendors.changeSettings(seedScope, {
    hotline,
    signInCodes: true,
    reason: 'test',
  });
});
afterAll(() => world.close());
beforeEach(async () => {
  world.clock.now = Date.now();
  person = freshName('p').toLowerCase();
  email = `${person}@acme.example`;
  const row = { id: person, name: '马丽', customer: 'acme', contacts: { email: 'edited@acme.example' } };
  await world.store.registers.put(seedScope, 'people', [personRow.parse(row)], undefined);
  account = await world.addLogin(person, email, 'acme');
  await world.grant(person, 'customer', 'acme');
});

const post = (path, body, token?) => world.ask('POST', `/auth/${path}`, { body, token });
const mails = async () =>
  (await world.store.deliveries.list(seedScope, { limit: 100 })).items.filter(
    ({ recipient }) => recipient === person,
  );
const request = (next?) => sendRecovery({ ...world, now: () => world.clock.now }, { email, next }, 'test');
const requestLink = async (next?) => {
  await request(next);
  return new URL((await mails()).find(({ event }) => event === 'recovery').letter.url);
};
const accept = async (link, proof) =>
  (await post('links/accept', { token: link.hash.slice(1), password: chosen, ...proof })).json.code ?? 'ok';
const isChanged = () => world.identity.accounts.passwordFits(account, chosen);

test('known and unknown addresses get the same response, five times a minute', async () => {
  const forgot = async (address) => {
    const { status, json, cookies } = await post('password/forgot', { email: address });
    return { status, json, cookies };
  };
  for (const address of [email, ...Array(4).fill('nobody@acme.example')])
    expect(await forgot(address)).toEqual({ status: 202, json: {}, cookies: '' });
  expect((await forgot(email)).status).toBe(429);
  await expect.poll(mails).toHaveLength(1);
});

test('a user of mailed codes gets the hotline and no link, once in each period', async () => {
  await Promise.all([request(), request()]);
  const [mail, ...others] = await mails();
  expect([mail.letter, others]).toEqual([undefined, []]);
  expect(mail.payload.text).toContain(hotline);
  world.clock.now += recoveryMailMs;
  await request();
  expect(await mails()).toHaveLength(2);
});

test('the link needs an unused code, works once and ends the sessions', async () => {
  const { secret, token } = await world.enrol(email);
  const code = (steps) => ({ code: codeFor(secret, world.clock.now, steps) });
  const link = await requestLink('/approvals/M-1.load.1');
  expect(link.searchParams.get('next')).toBe(`${consoleOrigin}/approvals/M-1.load.1`);
  expect(await mails()).toMatchObject([{ address: email, letter: { vendor: { hotline } } }]);
  for (const proof of [{}, code(9), code(-1)]) expect(await accept(link, proof)).toBe('auth.invalid');
  expect(await isChanged()).toBe(false);
  expect((await world.ask('GET', '/v1/me', { token })).status).toBe(200);

  expect(await accept(link, code(0))).toBe('ok');
  expect(await isChanged()).toBe(true);
  expect((await world.ask('GET', '/v1/me', { token })).status).toBe(401);
  expect((await mails()).map(({ event }) => event).sort()).toEqual(['passwordChanged', 'recovery']);
  expect(await accept(link, code(1))).toBe('auth.expired');
});

test('wrong codes lock the account, and the link expires', async () => {
  const { secret } = await world.enrol(email);
  const link = await requestLink('https://other.example/');
  expect(link.search).toBe('');
  for (let i = 0; i < maxFailures; i += 1) await accept(link, { code: codeFor(secret, 0) });
  expect(await accept(link, { code: codeFor(secret, world.clock.now) })).toBe('auth.locked');
  world.clock.now += resetLinkMs;
  expect(await accept(link, { code: codeFor(secret, world.clock.now) })).toBe('auth.expired');
});

test('only the account’s own passkey replaces the code', async () => {
  const register = async (address) => {
    const { secret, token } = await world.enrol(address);
    const device = softAuthenticator();
    const { json } = await post(
      'passkeys/options',
      { password, totp: codeFor(secret, world.clock.now) },
      token,
    );
    const credential = device.create({ challenge: json.challenge });
    expect((await post('passkeys', { name: 'phone', credential }, token)).status).toBe(201);
    return device;
  };
  const proofOf = async (device) => ({
    assertion: device.get((await post('sign-in/passkey/options', {})).json),
  });
  await world.addLogin('colleague');
  const [own, foreign] = [await register(email), await register('colleague@vendor.example')];
  const link = await requestLink();
  expect(await accept(link, await proofOf(foreign))).toBe('auth.invalid');
  expect(await accept(link, { assertion: own.get({ challenge: 'never-issued' }) })).toBe('auth.invalid');
  expect(await accept(link, await proofOf(own))).toBe('ok');
});

test('the pages name the only vendor, or among several the one of the link', async () => {
  const shown = async (cookies?) => (await world.ask('GET', '/auth/sign-in/options', { cookies })).json;
  expect(await shown()).toEqual({ hotline, portalCodes: true, providers: [] });
  const token = 'the-first-invitation-of-south';
  const admin = { email: 'zhou@south.example', password };
  await world.store.identity.vendors.create(
    { ...seedScope, tenant: 'south' },
    { name: '远航软件', adminName: '周敏', adminEmail: admin.email },
    () => ({ invitation: token, key: 'pk_the-set-up-key-of-south' }),
  );
  expect(await shown()).toEqual({ portalCodes: true, providers: [] });
  expect((await shown((await post('links/inspect', { token })).cookies)).name).toBe('远航软件');

  await post('links/accept', { token, password });
  const { json } = await post(
    'two-factor/enable',
    { password },
    (await post('sign-in/email', admin)).json.token,
  );
  expect(new URL(json.totpURI).searchParams.get('issuer')).toBe('远航软件');
});
