/** The settings of a vendor that `init --small-team` created, through the CLI. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openPeople, type PeopleWorld, password, self } from '@perennial/features/testing/people';
import { initVendor } from '@perennial/operator/vendor/init';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { serve } from '../../testing/serve.ts';
import { terminal } from '../../testing/terminal.ts';

const adminEmail = 'zhang@huaxin.example';
const png = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
  'base64',
);
const dir = mkdtempSync(join(tmpdir(), 'perennial-logo-'));
let world: PeopleWorld;
let served: Awaited<ReturnType<typeof serve>>;
let founder: { token: string; secret: string };

const now = (): number => world.clock.now;
const cli = (...args: string[]) => terminal({ now })('--intake', served.url, '--key', founder.token, ...args);
const set = (...args: string[]) => cli('vendor', 'set', ...args, '--reason', 'agreed');
const me = async (token = founder.token) => (await world.ask('GET', '/v1/me', { token })).json;
const signIn = (): Promise<string> => {
  world.clock.now += 30_000;
  return world.signIn(adminEmail, founder.secret);
};

beforeAll(async () => {
  const masterKey = randomBytes(32);
  world = await openPeople([], masterKey);
  served = await serve(world.app);
  const { invitation } = await initVendor(
    { mongodb: world.uri, masterKey, intakeUrl: self, now },
    { vendor: 'huaxin', name: '华信', adminName: '张敏', adminEmail, smallTeam: true },
  );
  await world.ask('POST', '/auth/links/accept', { body: { token: invitation?.split('#')[1], password } });
  founder = await world.enrol(adminEmail);
});
afterAll(async () => {
  await served.close();
  await world.close();
  rmSync(dir, { recursive: true });
});

test('a vendor hides the fee and mails only subscribers, however it was made', async () => {
  expect((await cli('vendor', 'show')).out).toContain('The requester, CC and subscribers');
  expect((await cli('vendor', 'show')).out).toContain('The customer’s owner only');
  expect(await world.store.identity.vendors.settings('north')).toEqual({
    feeVisibleTo: 'owner',
    confirmByMail: true,
    optionalReasons: true,
    shortMenu: true,
    subscribeContacts: false,
    idleMinutes: 15,
    signInCodes: false,
    portalCodes: true,
    mailEveryStep: false,
    smallTeam: false,
  });
});

test('the founder works on tickets for as long as the preset is on, and each change is audited', async () => {
  expect((await me()).may).toContain('command:respond');
  await set('--small-team', 'no');
  expect((await me()).roles).toEqual(['administrator']);
  await set('--small-team', 'yes');
  await set('--small-team', 'yes');
  expect((await me()).roles).toEqual(['administrator', 'agent', 'project-manager']);
  const events = await world.db
    .collection('audit')
    .find({ 'event.action': 'vendor.settingsChanged' })
    .toArray();
  expect(events.map(({ event }) => event.actor.id).sort()).toEqual(['admin', 'admin', 'operator']);
});

test('the hotline is a phone number, and can be removed', async () => {
  await set('--hotline', '400-820-1234');
  expect((await set('--hotline', 'ask Zhang')).err).toContain('Enter a phone number');
  expect((await me()).hotline).toBe('400-820-1234');
  await set('--hotline', '');
  expect(await me()).not.toHaveProperty('hotline');
});

test('the logo is a small raster image, whatever its file is called', async () => {
  const upload = (content: string | Buffer) => {
    writeFileSync(join(dir, 'logo.png'), content);
    return cli('vendor', 'set-logo', join(dir, 'logo.png'), '--reason', 'new brand');
  };
  expect((await upload(Buffer.concat([png], 200_000))).code).toBe(0);
  await upload(png);
  expect((await upload(Buffer.concat([png], 200_001))).err).toContain('larger than 200 kB');
  for (const text of ['<svg xmlns="http://www.w3.org/2000/svg"/>', '<html></html>', ''])
    expect((await upload(text)).err).toContain('PNG, JPEG or WebP');
  const image = await world.app.request((await me()).logoUrl, {
    headers: { authorization: `Bearer ${founder.token}` },
  });
  expect(Object.fromEntries(image.headers)).toMatchObject({
    'content-type': 'image/png',
    'x-content-type-options': 'nosniff',
  });
  expect(Buffer.from(await image.arrayBuffer())).toEqual(png);
  await cli('vendor', 'remove-logo', '--reason', 'outdated');
  expect(await me()).not.toHaveProperty('logoUrl');
});

test('a user lists their sessions and ends another one', async () => {
  const other = await signIn();
  const { items } = JSON.parse((await cli('account', 'sessions', '--json')).out);
  const { id } = items.find(({ current }) => !current);
  expect((await cli('account', 'end-session', id, '--reason', 'lost laptop')).code).toBe(0);
  expect((await me(other)).code).toBe('auth.invalid');
});

test('a new idle timeout applies to active sessions, and revives none', async () => {
  for (const minutes of ['4', '481']) expect((await set('--idle-minutes', minutes)).code).not.toBe(0);
  const timedOut = founder.token;
  world.clock.now += 16 * 60_000;
  founder.token = await signIn();
  await set('--idle-minutes', '60');
  expect((await me(timedOut)).code).toBe('auth.expired');
  const later = await signIn();
  world.clock.now += 59 * 60_000;
  expect([(await me()).id, (await me(later)).id]).toEqual(['admin', 'admin']);
  world.clock.now += 60 * 60_000;
  expect((await me()).code).toBe('auth.expired');
});
