import { personRow, rotaRow } from '@perennial/domain/customers/register/schema';
import ICAL from 'ical.js';
import { afterAll, expect, test } from 'vitest';
import { aContract } from '../../../testing/tenant.ts';
import { openWorld } from '../../../testing/world.ts';
import { warnOfRotaGaps } from '../actions/warn-of-gaps.ts';

const world = await openWorld();
const { store, as, clock } = world;
const scope = world.scopeOf('lead');
afterAll(() => world.close());

const person = (id: string, more = {}) =>
  personRow.parse({ id, name: id, locale: 'en', contacts: { email: `${id}@vendor.example` }, ...more });
await store.registers.put(
  scope,
  'people',
  [person('ann'), person('bo'), person('boss', { roles: ['lead'] }), person('gone')],
  undefined,
);
const rota = rotaRow.parse({
  id: 'night',
  name: 'Night, weekend; 夜班',
  people: ['ann', 'bo', 'gone'],
  startsOn: '2026-01-05',
});
await store.registers.put(scope, 'rotas', [rota], undefined);
await store.identity.activation.deactivate(scope, 'gone', 'left');

const keyOf = async (id: string) => {
  const { secret } = await store.keys.create(scope, {
    role: 'agent',
    person: id,
    name: id,
    expiresAt: clock.now + 60_000,
  });
  return { authorization: `Bearer ${secret}` };
};
const [ann, boss] = [await keyOf('ann'), await keyOf('boss')];
const days = (who: string, from: number, to: number) => {
  const iso = (day: number) => `2026-01-${`${day}`.padStart(2, '0')}T09:00:00+08:00`;
  return { person: who, from: iso(from), to: iso(to) };
};
const mails = async () =>
  (await store.deliveries.list(scope, { limit: 50 })).items.map(
    ({ recipient, payload }) => `${recipient}: ${payload.subject}`,
  );
const schedule = async () => JSON.parse((await as('agent', 'GET', '/v1/on-call?days=21')).text).items[0];
const order = async () => (await schedule()).shifts.map((shift: { person: string }) => shift.person);

test('the schedule shows the gap of a deactivated person, and the leads are warned once', async () => {
  expect((await schedule()).gaps).toMatchObject([{ person: 'gone', reason: 'deactivated' }]);
  const calendars = { ...store.calendars, tenants: async () => ['north'] };
  for (const day of [1, 2])
    await warnOfRotaGaps({ store: { ...store, calendars }, now: () => clock.now + day * 86_400_000 });
  expect(await mails()).toEqual([`boss: Gap in the on-call rota ${rota.name}`]);
});

test('two people swap by themselves, and the other one is notified', async () => {
  const body = { shifts: [days('ann', 5, 12), days('bo', 12, 19)] };
  const swap = (headers: Record<string, string>) =>
    as(undefined, 'POST', '/v1/on-call/night/swaps', { body, headers });
  expect((await swap(boss)).status).toBe(403);
  expect((await swap(ann)).status).toBe(200);
  expect((await swap(ann)).status).toBe(409);
  expect(await order()).toEqual(['bo', 'ann', 'gone']);
  expect((await mails()).filter((line) => line.includes('change'))).toEqual([
    `bo: On-call change: ${rota.name}`,
  ]);
});

test('a lead closes the gap with an override of active staff, and can cancel it', async () => {
  const override = (body: object) => as('lead', 'POST', '/v1/on-call/night/overrides', { body });
  for (const who of ['gone', 'nobody'])
    expect((await override(days(who, 19, 26))).json.errors).toMatchObject([{ path: '/person' }]);
  await override(days('boss', 19, 26));
  expect((await schedule()).gaps).toEqual([]);
  await as('lead', 'POST', '/v1/on-call/night/overrides/cancel', { body: days('boss', 19, 26) });
  expect((await schedule()).gaps).toHaveLength(1);
});

test('the calendar needs its secret, which opens nothing else and ends when it is replaced', async () => {
  const create = async () =>
    JSON.parse((await as(undefined, 'POST', '/v1/on-call/feed', { headers: ann })).text);
  const events = async (path: string) =>
    new ICAL.Component(ICAL.parse((await as(undefined, 'GET', path)).text))
      .getAllSubcomponents('vevent')
      .map((one) => new ICAL.Event(one));
  const { mine, all } = await create();
  const own = await events(mine);
  expect(new Set(own.map(({ summary }) => summary))).toEqual(new Set([`On call: ann (${rota.name})`]));
  expect(own[0]?.startDate.toString()).toBe('2026-01-12T01:00:00Z');
  expect((await events(all)).length).toBeGreaterThan(own.length);
  expect(
    (
      await as(undefined, 'GET', '/v1/on-call', {
        headers: { authorization: `Bearer ${mine.split('/')[3]}` },
      })
    ).status,
  ).toBe(401);
  expect((await as(undefined, 'GET', `/hooks/on-call/${world.secrets.lead}/all.ics`)).status).toBe(404);
  await create();
  expect((await as(undefined, 'GET', mine)).status).toBe(404);
});

test('an edit is previewed, keeps the running shift and is announced; so is the retirement', async () => {
  const row = { id: 'week', name: 'Week', people: ['ann', 'bo'], startsOn: '2025-12-15' };
  await as('lead', 'PUT', '/v1/registers/rotas', { body: { rows: [row] } });
  const edit = async (query: string) =>
    (
      await as('lead', 'POST', `/v1/registers/rotas/import?${query}`, {
        raw: 'id,people\nweek,ann;bo;boss',
        type: 'text/csv',
      })
    ).json;
  const notified = async (subject: string) => (await mails()).filter((line) => line.endsWith(subject)).length;
  const { shifts, changes } = await edit('dryRun=true');
  expect(shifts[0]).toMatchObject({ from: '2026-01-12T01:00:00.000Z', old: 'ann', new: 'boss' });
  expect(changes).toMatchObject([{ field: 'people' }]);
  expect(await notified('change: Week')).toBe(0);
  expect((await edit('reason=joined')).shifts).toEqual(shifts);
  expect((await edit('replace=false')).unchanged).toBe(1);
  expect(await notified('change: Week')).toBe(3);

  expect((await as('lead', 'DELETE', '/v1/registers/rotas/week?reason=merged')).status).toBe(200);
  expect(await notified('retired: Week')).toBe(3);
  expect((await as('agent', 'GET', '/v1/on-call')).json.items).toMatchObject([{ id: 'night' }]);
});

test('a rota that a contract escalates to is not retired', async () => {
  const contract = aContract('acme');
  contract.levels.P1.clocks[0].steps = [{ at: { pct: 50 }, to: [{ rota: 'night' }] }];
  await store.contracts.put(scope, contract, { reason: 'escalation' });
  const { status, json } = await as('lead', 'DELETE', '/v1/registers/rotas/night?reason=merged');
  expect([status, json.detail]).toEqual([409, expect.stringContaining('acme-2026')]);
});
