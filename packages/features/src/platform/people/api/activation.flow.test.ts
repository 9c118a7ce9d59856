import { personRow } from '@perennial/domain/customers/register/schema';
import type { Role } from '@perennial/domain/scope/rules';
import { notify } from '@perennial/store/platform/notification/notify';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPeople, type PeopleWorld, password, seedScope, tenant } from '../../../testing/people.ts';

const expiresAt = Date.now() + 30 * 86_400_000;
const reason = 'staff change';

let world: PeopleWorld;
let administrator: string;
const keyOf = async (role: Role, more: { person?: string } = {}, of = tenant): Promise<string> =>
  (await world.store.keys.create({ ...seedScope, tenant: of }, { role, name: role, expiresAt, ...more }))
    .secret;
beforeAll(async () => {
  world = await openPeople();
  administrator = await keyOf('administrator');
});
afterAll(() => world.close());

const rowOf = (id: string) => personRow.parse({ id, name: id, contacts: { email: `${id}@vendor.example` } });
const add = (id: string) => world.store.registers.put(seedScope, 'people', [rowOf(id)], reason);
const post = (path: string, body: object = {}, token = administrator) =>
  world.ask('POST', `/v1/people/${path}`, { body: { reason, ...body }, token });
const invite = async (id: string, body: object = {}): Promise<string> => {
  const { json } = await post(`${id}/invite`, { showLink: true, ...body });
  return 'url' in json ? (String(json.url).split('#')[1] ?? '') : '';
};
const accept = async (token: string): Promise<number> =>
  (await world.ask('POST', '/auth/links/accept', { body: { token, password } })).status;
const overviewOf = async (id: string, token = administrator) =>
  (await world.ask('GET', '/v1/people/overview', { token })).json.items.find((one) => one.id === id);

test('a link is shown only on request, with a security event, and only for a first account', async () => {
  await add('new');
  expect(await overviewOf('new')).toMatchObject({ status: 'uninvited' });
  expect((await post('new/invite')).json).not.toHaveProperty('url');
  const link = await invite('new');
  expect(await overviewOf('new')).toMatchObject({ status: 'invited' });
  expect(JSON.stringify(await overviewOf('new'))).not.toContain(link);
  const { items } = await world.store.securityEvents.list(seedScope, { limit: 100 });
  expect(items.filter(({ detail }) => detail.action === 'invitation.createdAndShown')).toHaveLength(1);
  expect(await accept(link)).toBe(200);
  expect(await overviewOf('new')).toMatchObject({ status: 'active' });
  expect((await post('new/invite', { showLink: true, email: 'second@vendor.example' })).status).toBe(409);
});

test('a new invitation can cancel one that went to a mistyped address', async () => {
  await add('typo');
  const wrong = await invite('typo', { email: 'stranger@other.example' });
  const right = await invite('typo', { cancelEarlier: true });
  expect([await accept(wrong), await accept(right)]).toEqual([401, 200]);
});

test('deactivation ends every kind of access, and reactivation restores none of it', async () => {
  await add('leaver');
  const link = await invite('leaver', { email: 'private@vendor.example' });
  await world.addLogin('leaver');
  await world.grant('leaver', 'agent');
  const tokens = [
    (await world.enrol('leaver@vendor.example')).token,
    await keyOf('agent', { person: 'leaver' }),
  ];
  const statuses = () =>
    Promise.all(tokens.map(async (token) => (await world.ask('GET', '/v1/tickets', { token })).status));
  const grant = () => post('leaver/roles', { role: 'agent', expiresAt: new Date(expiresAt).toISOString() });
  expect(await statuses()).toEqual([200, 200]);

  expect((await post('leaver/deactivate')).status).toBe(200);
  expect(await statuses()).toEqual([401, 401]);
  const signIn = await world.ask('POST', '/auth/sign-in/email', {
    body: { email: 'leaver@vendor.example', password },
  });
  expect(signIn).toMatchObject({ status: 403, json: { errors: [{ code: 'deactivated' }] } });
  expect(await accept(link)).toBe(401);
  expect(await overviewOf('leaver')).toMatchObject({ status: 'deactivated', roles: [] });
  expect((await grant()).json.detail).toBe('leaver is deactivated. Reactivate them first.');
  expect((await post('leaver/invite', { email: 'again@vendor.example' })).status).toBe(409);
  await expect(keyOf('agent', { person: 'leaver' })).rejects.toThrow('deactivated');

  expect((await post('leaver/reactivate')).status).toBe(200);
  expect(await statuses()).toEqual([401, 401]);
  expect(await overviewOf('leaver')).toMatchObject({ status: 'active', roles: [] });
  expect((await grant()).status).toBe(201);
});

test('a deactivated person is not notified, and an import cannot change who is active', async () => {
  await add('away');
  await post('away/deactivate');
  const forged = { ...rowOf('here'), deactivatedAt: '2026-01-01T00:00:00Z' };
  await world.store.registers.put(seedScope, 'people', [rowOf('away'), forged], reason);
  const to = [...(await world.store.registers.getMany(seedScope, 'people', ['away', 'here'])).values()];
  const text = () => ({ subject: 'Hello', text: 'Hello' });
  const sent = notify({ id: 'n', tenant, event: 'invitation', about: 'T-1', now: 0, to, text });
  expect(sent.map(({ recipient }) => recipient)).toEqual(['here']);
});

test('only another administrator of the same vendor can deactivate a person', async () => {
  await add('boss');
  const foreign = await keyOf('administrator', {}, 'south');
  const callers = [await keyOf('administrator', { person: 'boss' }), await keyOf('lead'), foreign];
  const replies = await Promise.all(callers.map((token) => post('boss/deactivate', {}, token)));
  expect(replies.map(({ status }) => status)).toEqual([409, 403, 404]);
  expect(await overviewOf('boss', foreign)).toBeUndefined();
  expect((await world.ask('GET', '/v1/people/overview', { token: await keyOf('agent') })).status).toBe(403);
});

const askKeys = async (token: string, path: string, body: object) => {
  const { status, json } = await world.ask('POST', `/v1/keys${path}`, { body, token });
  return { ...json, status };
};
const create = (token: string, role: Role, more: object = {}) =>
  askKeys(token, '', { name: role, role, expiresAt: new Date(expiresAt).toISOString(), ...more });
const rotate = (token: string, id: string) => askKeys(token, `/${id}/rotate`, { reason });
const statusOf = async ({ secret }: { secret: string }, path = '/v1/me'): Promise<number> =>
  (await world.ask('GET', path, { token: secret })).status;
const signedIn = async (id: string, role: Role): Promise<string> => {
  await add(id);
  await world.addLogin(id);
  await world.grant(id, role);
  return (await world.enrol(`${id}@vendor.example`)).token;
};

test('keys end with their creator, as do those made with them, unless somebody rotates them', async () => {
  const maker = await signedIn('maker', 'security-administrator');
  const heir = await signedIn('heir', 'administrator');
  await add('colleague');
  const [plain, taken, parent] = [
    await create(maker, 'agent'),
    await create(maker, 'agent', { name: 'monitoring' }),
    await create(maker, 'administrator'),
  ];
  const acting = await create(maker, 'administrator', { person: 'colleague' });
  const [child, childOfActing] = [await create(parent.secret, 'agent'), await create(acting.secret, 'agent')];
  expect([plain, child, childOfActing].map((key) => key.createdBy)).toEqual([
    ['maker'],
    ['maker'],
    ['colleague', 'maker'],
  ]);
  const rotated = await rotate(maker, parent.id);
  const successor = await rotate(heir, taken.id);
  expect(successor).toMatchObject({ status: 201, name: 'monitoring', role: 'agent', createdBy: ['heir'] });
  expect(await statusOf(taken)).toBe(401);

  const ending = [plain, rotated, acting, child, childOfActing];
  const { keys } = (await world.ask('GET', '/v1/people/maker/handover', { token: heir })).json;
  expect(keys.map(({ id }) => id).sort()).toEqual(ending.map(({ id }) => id).sort());
  await post('maker/deactivate', {}, heir);
  expect(await Promise.all(ending.map((key) => statusOf(key)))).toEqual(ending.map(() => 401));
  expect(await statusOf(successor)).toBe(200);
  expect((await rotate(heir, plain.id)).status).toBe(409);
});

test('rotating a key needs the right to create it, and an auditor’s keeps its period', async () => {
  const guard = await keyOf('security-administrator');
  expect(await create(guard, 'auditor')).toMatchObject({ status: 422, errors: [{ path: '/period' }] });
  const auditor = await create(guard, 'auditor', { period: '2026' });
  expect(await statusOf(auditor, '/v1/tickets')).toBe(200);
  expect((await rotate(administrator, auditor.id)).status).toBe(403);
  expect(await statusOf(await rotate(guard, auditor.id), '/v1/tickets')).toBe(200);
  const { key } = await world.store.keys.create(seedScope, {
    role: 'lead',
    setup: true,
    name: 'set-up',
    expiresAt,
  });
  expect((await rotate(administrator, key.id)).status).toBe(409);
});
