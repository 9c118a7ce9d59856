/** The guards of the demo's sign-in and of its help with signing. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { demoTenant } from '@perennial/domain/platform/demo/rules';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { openPeople, type PeopleWorld, password, seedScope, self } from '../../../../testing/people.ts';

const dir = mkdtempSync(join(tmpdir(), 'perennial-demo-'));
const secret = '0123456789abcdef0123456789abcdef';
const people = {
  lead: { email: 'chen-jie@vendor.example', password },
  qa: { email: 'real@vendor.example', password },
};
const routes = ['GET tour', 'POST sign-in/lead', 'POST credentials'];
let world: PeopleWorld;
let leadToken: string;

const writeReady = (ready) => writeFileSync(join(dir, 'ready.json'), JSON.stringify(ready));
const enrolInDemo = async (person) => {
  const email = `${person}@vendor.example`;
  const account = await world.identity.accounts.create({ email, name: person, password });
  await world.store.identity.logins.attach({ ...seedScope, tenant: demoTenant }, { account, person, email });
  return (await world.enrol(email)).token;
};

beforeAll(async () => {
  world = await openPeople([], undefined, dir);
  leadToken = await enrolInDemo('chen-jie');
});
beforeEach(() => writeReady({ demoLink: `${self}/sign-in/demo#${secret}`, people }));
afterAll(async () => {
  await world.close();
  rmSync(dir, { recursive: true });
});

const visit = (
  route,
  { cookie = `perennial_demo=${secret}`, origin = self, clientAddress = '127.0.0.1', token = leadToken } = {},
) => {
  const [method, name] = route.split(' ');
  const headers = { cookie, origin, authorization: `Bearer ${token}` };
  return world.app.request(`${self}/auth/demo/${name}`, { method, headers }, { clientAddress });
};

test('one request signs in, and each set of credentials signs once', async () => {
  const { token } = await (await visit('POST sign-in/lead')).json();
  expect(await world.store.identity.sessions.find(token)).toMatchObject({
    person: 'chen-jie',
    enrolled: true,
  });
  const stepUp = (proof) =>
    world.identity.verifyStepUp({
      tenant: demoTenant,
      person: 'chen-jie',
      proof,
      challengeHash: 'ab',
      now: world.clock.now,
    });
  const credentials = async () => (await visit('POST credentials', { token })).json();
  const first = await credentials();
  const ofOtherSession = visit('POST credentials');
  expect(await stepUp(first)).toMatchObject({ ok: true });
  expect(await stepUp(first)).toMatchObject({ reason: 'replayed-totp' });
  expect(await stepUp(await (await ofOtherSession).json())).toMatchObject({ ok: true });
});

test.each([
  ['without the secret', { cookie: '' }],
  ['with a wrong secret', { cookie: `perennial_demo=${secret.slice(1)}` }],
  ['from another machine', { clientAddress: '192.0.2.7' }],
])('nothing works %s', async (_, how) => {
  for (const route of routes) expect((await visit(route, how)).status, route).toBe(404);
});

test('a page of another origin is refused', async () => {
  for (const route of routes.slice(1))
    expect((await visit(route, { origin: 'https://other.example' })).status, route).toBe(403);
});

test('nothing works on a stack that has printed no link', async () => {
  writeReady({ people });
  for (const route of routes) expect((await visit(route)).status, route).toBe(404);
});

test('it serves neither a real vendor’s account nor a person who was added to the demo', async () => {
  await world.addLogin('real');
  for (const role of ['qa', 'auditor', 'nobody'])
    expect((await visit(`POST sign-in/${role}`)).status, role).toBe(404);
  for (const token of [(await world.enrol(people.qa.email)).token, await enrolInDemo('added')])
    expect((await visit('POST credentials', { token })).status).toBe(404);
});

test('without the demo’s argument, intake has neither its routes nor its page', async () => {
  const plain = await openPeople();
  onTestFinished(plain.close);
  const demoPaths = ({ app }) => app.routes.filter(({ path }) => /^\/(auth|sign-in)\/demo/.test(path));
  expect(demoPaths(world)).toHaveLength(routes.length + 1);
  expect(demoPaths(plain)).toEqual([]);
});
