import { personRow } from '@perennial/domain/customers/register/schema';
import { type FakeWecom, fakeWecom } from '@perennial/testkit/channels/fake-wecom/server';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { codeFor, consoleOrigin, openPeople, type PeopleWorld, seedScope } from '../../../testing/people.ts';

let wecom: FakeWecom;
let w: PeopleWorld;
let secret: string;

const putPerson = (id: string, more = {}) =>
  w.store.registers.put(
    seedScope,
    'people',
    [personRow.parse({ id, name: id, contacts: { wecom: id }, ...more })],
    'test',
  );

beforeAll(async () => {
  wecom = await fakeWecom();
  w = await openPeople([wecom.host]);
  await w.store.channels.put(seedScope, wecom.channels.app);
  for (const id of ['ann', 'new']) {
    await putPerson(id);
    await w.addLogin(id);
    await w.grant(id, 'agent');
  }
  for (const id of ['ann', 'new', 'unlisted']) wecom.members.add(id);
  ({ secret } = await w.enrol('ann@vendor.example'));
});
afterAll(() => Promise.all([w.close(), wecom.close()]));

const start = '/auth/wecom/north/app';

/** Returns the request with which WeCom sends the user's browser back. */
const begin = async (user: string, next = '/tickets/T-1001') => {
  const { headers, cookies } = await w.ask('GET', `${start}?${new URLSearchParams({ next })}`);
  return { path: wecom.authorize(headers.get('location') ?? '', user).replace(consoleOrigin, ''), cookies };
};
const signIn = async (user: string, next?: string) => {
  const { path, cookies } = await begin(user, next);
  return w.ask('GET', path, { cookies });
};
const nextOf = ({ headers }: { headers: Headers }) =>
  new URL(headers.get('location') ?? '').searchParams.get('next');

test('WeCom replaces the password but not the second factor; with a session, a link leads straight to its page', async () => {
  const back = await signIn('Ann');
  expect(back.headers.get('location')).toMatch(/\/sign-in\?.*#second-factor$/);
  expect(nextOf(back)).toBe(`${consoleOrigin}/tickets/T-1001`);
  expect((await w.ask('GET', '/v1/me', { cookies: back.cookies })).status).toBe(401);
  const body = { code: codeFor(secret, w.clock.now) };
  const { cookies } = await w.ask('POST', '/auth/two-factor/verify-totp', {
    body,
    cookies: back.cookies,
    origin: consoleOrigin,
  });
  expect((await w.ask('GET', '/v1/me', { cookies })).json).toMatchObject({ id: 'ann' });
  expect((await w.ask('GET', `${start}?next=/triage`, { cookies })).headers.get('location')).toBe(
    `${consoleOrigin}/triage`,
  );
});

test.each(['//other.example', 'https://other.example/', '/\\other.example'])(
  'next=%s stays in the console',
  async (next) => {
    expect(nextOf(await signIn('ann', next))).toBe(`${consoleOrigin}/`);
  },
);

test('a code works once, and only in the browser that began the sign-in', async () => {
  const [mine, other] = [await begin('ann'), await begin('ann')];
  for (const cookies of ['', other.cookies])
    expect((await w.ask('GET', mine.path, { cookies })).json.detail).toContain('another browser');
  expect((await w.ask('GET', mine.path, { cookies: mine.cookies })).status).toBe(302);
  expect((await w.ask('GET', mine.path, { cookies: mine.cookies })).json.detail).toContain('40029');
});

test('outsiders, unlisted members, accounts without a second factor and deactivated people are refused', async () => {
  const refusal = async (user: string) => (await signIn(user)).json.detail;
  expect(await refusal('outsider')).toContain('No active account');
  expect(await refusal('unlisted')).toContain('No active account');
  expect(await refusal('new')).toContain('set up a second factor');
  const { secret: token } = await w.store.keys.create(seedScope, {
    role: 'administrator',
    name: 'admin',
    expiresAt: w.clock.now + 60_000,
  });
  expect((await w.ask('POST', '/v1/people/ann/deactivate', { token, body: { reason: 'left' } })).status).toBe(
    200,
  );
  expect(await refusal('ann')).toContain('No active account');
});
