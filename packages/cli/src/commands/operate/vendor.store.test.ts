/** A new vendor from `init` to its first ticket and colleague, and the recovery of its administrator. */
import { randomBytes } from 'node:crypto';
import { openPeople, type PeopleWorld, password, self } from '@perennial/features/testing/people';
import { initVendor } from '@perennial/operator/vendor/init';
import { recoverAdmin } from '@perennial/operator/vendor/recover-admin';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { serve } from '../../testing/serve.ts';
import { terminal } from '../../testing/terminal.ts';

const dayMs = 86_400_000;
const masterKey = randomBytes(32);
let world: PeopleWorld;
let served: Awaited<ReturnType<typeof serve>>;

beforeAll(async () => {
  world = await openPeople([], masterKey);
  served = await serve(world.app);
});
afterAll(async () => {
  await served.close();
  await world.close();
});

const now = (): number => world.clock.now;
const target = () => ({ mongodb: world.uri, masterKey, intakeUrl: self, now });
const emailOf = (vendor: string): string => `zhang@${vendor}.example`;
const init = (vendor: string, adminEmail = emailOf(vendor)) =>
  initVendor(target(), { vendor, name: '华信医疗软件', adminName: '张敏', adminEmail });
const recover = (vendor: string, more: object = {}) =>
  recoverAdmin(target(), { vendor, adminEmail: emailOf(vendor), reason: 'lost phone', ...more });
const cli = (key: string | null, line: string) =>
  terminal({ now })('--intake', served.url, '--key', key ?? '', ...line.split(' '));
const accept = async (link: string | null): Promise<number> =>
  (await world.ask('POST', '/auth/links/accept', { body: { token: link?.split('#')[1], password } })).status;
const actions = async (tenant: string): Promise<string[]> =>
  (await world.db.collection('audit').find({ tenant }).toArray()).map(({ event }) => event.action);
/** Returns a session. Each enrolment of one account needs the code of a later 30 s step. */
const enrol = async (email: string, step = 1): Promise<string> => {
  world.clock.now = Math.max(now(), Date.now() + step * 30_000);
  return (await world.enrol(email)).token;
};
const addKangda = 'customer add --id kangda --name 康达医疗 --site kangda-suzhou';

test('init is audited; repeated, even at the same time, it writes nothing and prints the same secrets', async () => {
  const [one, other] = await Promise.all([init('twice'), init('twice')]);
  expect([one.created, other.created].sort()).toEqual([false, true]);
  const before = await actions('twice');
  expect(before.filter((action) => action === 'vendor.created')).toHaveLength(1);
  expect(await init('twice', 'somebody@else.example')).toEqual({ ...one, created: false });
  expect(await actions('twice')).toEqual(before);
  expect(one.keyExpiresAt).toBe(new Date(now() + dayMs).toISOString());
  const later = await initVendor(
    { ...target(), now: () => now() + 8 * dayMs },
    { vendor: 'twice', name: 'x', adminName: 'x', adminEmail: emailOf('twice') },
  );
  expect(later).toMatchObject({ created: false, invitation: null, key: null });
});

test('init leaves an older tenant alone, and refuses an address that has an account', async () => {
  expect(await init('north')).toMatchObject({ created: false, invitation: null, key: null });
  await world.addLogin('li.wei', 'taken@north.example');
  await expect(init('late', 'taken@north.example')).rejects.toThrow('already has an account');
  expect(await actions('late')).toEqual([]);
});

test('init refuses a wrong master key and writes nothing', async () => {
  await init('first');
  const given = { vendor: 'wrong', name: 'x', adminName: 'x', adminEmail: emailOf('wrong') };
  await expect(initVendor({ ...target(), masterKey: randomBytes(32) }, given)).rejects.toThrow(
    'PERENNIAL_MASTER_KEY',
  );
  expect(await actions('wrong')).toEqual([]);
});

test('invalid options are all named, before the store is needed', async () => {
  const { code, err } = await terminal()('init', '--vendor', '华信', '--name', ' ', '--admin-email', 'zhang');
  expect(code).toBe(2);
  expect(err).toMatch(/^--vendor: .*\n--name: .*\n--admin-name is required\n--admin-email: .*\n$/);
});

test('the set-up key adds a customer once, and opens a ticket under its contract', async () => {
  const { key } = await init('huaxin');
  expect(JSON.parse((await cli(key, `${addKangda} --json`)).out)).toMatchObject({
    contract: { created: true },
  });
  const before = await actions('huaxin');
  expect((await cli(key, addKangda)).out.match(/already exists/g)).toHaveLength(3);
  expect(await cli(key, addKangda.replace('康达医疗', 'Other'))).toMatchObject({ code: 5 });
  expect(await cli(key, addKangda.replace('--id kangda', '--id other'))).toMatchObject({ code: 5 });
  expect(await cli(key, 'customer add --id other --name Other --site 苏州')).toMatchObject({ code: 2 });
  expect(await actions('huaxin')).toEqual(before);
  const open = 'ticket open --title 无法出库 --description 报错 --module inventory --site kangda-suzhou';
  const { out } = await cli(key, `${open} --impact site --urgency critical --requester 王芳 --json`);
  expect(JSON.parse(out)).toMatchObject({ level: 'P1', clocks: [{ name: 'response', targetMs: 3_600_000 }] });
  expect((await cli(key, 'contract pending-terms')).out).toContain('Not entered');
  expect(await cli(key, 'contract enter-terms --includes desk,training=2')).toMatchObject({ code: 0 });
  expect((await cli(key, 'contract pending-terms')).out).not.toContain('kangda');
});

test('the set-up key neither signs nor creates lasting access', async () => {
  const token = (await init('huaxin')).key ?? '';
  for (const route of [
    'POST /v1/keys',
    'POST /v1/people/admin/invite',
    'POST /v1/people/admin/roles',
    'POST /v1/approvals/T-1001.fix.1/challenge',
    'POST /v1/approvals/T-1001.fix.1/sign',
    'POST /v1/tickets/T-1001/approve',
    'POST /v1/agents',
    'POST /v1/secrets',
    'PUT /v1/registers/webhooks',
    'POST /v1/registers/webhooks/import',
  ]) {
    const [method = '', path = ''] = route.split(' ');
    const { status, json } = await world.ask(method, path, { token, body: {} });
    expect([route, status, json.detail]).toEqual([route, 403, expect.stringContaining('set-up key')]);
  }
});

test('the first administrator alone adds, invites, trains and promotes a colleague, and creates a key', async () => {
  const { invitation } = await init('alone');
  expect([await accept(invitation), await accept(invitation)]).toEqual([200, 401]);
  const token = await enrol(emailOf('alone'));
  for (const line of [
    'user add li-wei --name 李伟 --email li@alone.example',
    'user invite li-wei --reason joins',
    'user training li-wei --expires +365d',
    'user grant li-wei --role lead --expires +365d --reason joins',
    'key create --name monitoring --role agent --expires +90d',
    addKangda,
  ])
    expect({ line, ...(await cli(token, line)) }).toMatchObject({ line, code: 0 });
  expect(await cli(token, 'user add li-wei --name Other --email li@alone.example')).toMatchObject({
    code: 5,
  });
});

test('recovery replaces password and second factor, ends lockout and sessions, and renews an expired role', async () => {
  const email = emailOf('locked');
  await accept((await init('locked')).invitation);
  const old = await enrol(email);
  const signIn = async (guess: string) =>
    (await world.ask('POST', '/auth/sign-in/email', { body: { email, password: guess } })).status;
  for (let tries = 0; tries < 5; tries += 1) await signIn('not the password');
  expect(await signIn(password)).toBe(429);
  await world.db
    .collection('grants')
    .updateMany({ tenant: 'locked' }, { $set: { 'grant.expiresAt': now() } });

  const interrupted = await recover('locked');
  const { invitation, accountReset } = await recover('locked');
  expect(accountReset).toBe(true);
  expect((await world.ask('GET', '/v1/me', { token: old })).status).toBe(401);
  expect(await signIn(password)).toBe(401);
  expect([await accept(interrupted.invitation), await accept(invitation)]).toEqual([401, 200]);
  const token = await enrol(email, 2);
  expect((await world.ask('GET', '/v1/me', { token })).json).toMatchObject({ roles: ['administrator'] });
  expect(await actions('locked')).toEqual(
    expect.arrayContaining(['vendor.administratorRecovered', 'security.reset']),
  );
});

test('recovery replaces an unused invitation, and appoints somebody new only when given a name', async () => {
  const first = await init('unused');
  const second = await recover('unused');
  expect([await accept(first.invitation), await accept(second.invitation)]).toEqual([401, 200]);
  const adminEmail = 'new@unused.example';
  await expect(recover('unused', { adminEmail })).rejects.toThrow('Its administrators: zhang@unused.example');
  await expect(recover('nobody')).rejects.toThrow('Vendor nobody does not exist.');
  await world.addLogin('chen.jie', 'staff@north.example');
  for (const vendor of ['north', 'unused'])
    await expect(recover(vendor, { adminEmail: 'staff@north.example' })).rejects.toThrow(
      'not an administrator',
    );
  expect(await accept((await recover('unused', { adminEmail, adminName: '李娜' })).invitation)).toBe(200);
  const token = await enrol(adminEmail);
  expect((await world.ask('GET', '/v1/me', { token })).json).toMatchObject({
    name: '李娜',
    roles: ['administrator'],
  });
});

test('a revoked administrator is recovered only while the vendor has no other one', async () => {
  await init('revoked');
  const revoke = () =>
    world.db
      .collection('grants')
      .updateMany({ tenant: 'revoked', person: 'admin' }, { $set: { 'grant.revokedAt': now() } });
  await revoke();
  await recover('revoked');
  expect((await actions('revoked')).filter((action) => action === 'role.granted')).toHaveLength(2);
  await recover('revoked', { adminEmail: 'new@revoked.example', adminName: '李娜' });
  await revoke();
  await expect(recover('revoked')).rejects.toThrow('Its administrators: new@revoked.example');
});
