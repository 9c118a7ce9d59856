/** Contracts that do not start on 1 January, through the API. */

import { allServices } from '@perennial/domain/contracts/contract/testing/files';
import { releaseDatabases } from '@perennial/testkit/stack/fresh';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openLearners } from '../../../testing/learners.ts';
import { chooseSettings } from '../../../testing/settings.ts';
import { aContract } from '../../../testing/tenant.ts';

let t: Awaited<ReturnType<typeof openLearners>>;
const iso = (date) => `${date}T10:00:00+08:00`;
afterEach(releaseDatabases);
beforeEach(async () => {
  t = await openLearners();
  await t.post('ann', 'courses', { id: 'basics', title: 'Basics', audience: { customers: ['acme'] } });
});
afterEach(() => t.close());

const limited = (amount, per = 'year', unit = 'count') => ({
  included: true,
  entitlement: { unit, amount, per },
});
const put = (id, from, to, services, more = {}) =>
  t.store.contracts.put(
    t.system,
    aContract('acme', { id, from, to, services: allServices(services), ...more }),
    { reason: 'agreed' },
  );
const book = (date, more = {}) =>
  t.post('ann', 'training-sessions', {
    course: 'basics',
    customer: 'acme',
    attendees: ['ada'],
    startsAt: iso(date),
    ...more,
  });
const hold = async (date, more = {}) => {
  t.clock.now = Date.parse(iso(date));
  const { no } = (await book(date, more)).json;
  await t.post('ann', `training-sessions/${no}/results`, { results: [{ person: 'ada', score: 100 }] });
};
const serviceOf = async (year, key) =>
  (await t.get('lei', `contract-years/${year}`)).json.services.find(({ service }) => service === key);

test('a year from 15 February promises what the contract says, and owes four quarterly reports', async () => {
  const services = {
    training: limited(6, 'year', 'days'),
    migration: limited(1),
    maintenance: limited(2, 'quarter'),
  };
  await put('own', '2026-02-15', '2027-02-14', services);
  await put('calendar', '2026-02-15', '2027-02-14', services, { periods: 'calendar' });
  for (const id of ['own', 'calendar']) {
    const lines = await Promise.all(Object.keys(services).map((key) => serviceOf(`${id}.2026`, key)));
    expect(lines.map(({ promised }) => promised)).toEqual([6, 1, 8]);
  }
  const { items } = (await t.get('lei', 'contracts/calendar/entitlements')).json;
  expect(items.find(({ service }) => service === 'training')).toMatchObject({ period: '2026', limit: 5 });
  const { obligations } = await serviceOf('own.2026', 'improvement');
  expect(obligations.filter(({ kind }) => kind === 'quarterly-report').map(({ to }) => to)).toEqual([
    '2026-05-14',
    '2026-08-14',
    '2026-11-14',
    '2027-02-14',
  ]);
  t.clock.now = Date.parse(iso('2026-05-15'));
  await chooseSettings(t.store, { confirmByMail: false });
  const due = await t.store.quarterlyReports.due(20);
  expect(Object.fromEntries(due.map(({ contract, period }) => [contract, period]))).toMatchObject({
    own: '2026-02-15..2026-05-14',
    calendar: '2026-Q1',
  });
});

test('a session counts in the period of its day, also after it is moved', async () => {
  await put('late', '2026-12-27', '2028-12-26', { training: limited(2) });
  t.clock.now = Date.parse(iso('2026-12-27'));
  const first = await book('2026-12-28');
  await book('2026-12-30');
  expect((await book('2027-03-10')).json.detail).toMatch(
    /0 of 2 left in 2026-12-27\.\.2027-12-26.* \/contracts\/late$/,
  );
  const nextYear = await book('2028-03-10');
  expect(nextYear.status).toBe(201);
  const move = ({ json }, date) =>
    t.post('ann', `training-sessions/${json.no}`, { startsAt: iso(date), reason: 'moved' });
  expect((await move(nextYear, '2027-03-10')).json.code).toBe('entitlement.exhausted');
  expect((await move(first, '2028-01-10')).status).toBe(200);
  expect((await book('2028-03-11')).status).toBe(409);
  expect((await book('2027-03-10')).status).toBe(201);
});

test('a session completes an obligation of one contract: the one that it draws from', async () => {
  const state = async (id) => {
    const { used, obligations } = await serviceOf(`${id}.2026`, 'training');
    return [used, obligations.filter(({ state }) => state === 'done').length];
  };
  await put('first', '2026-02-15', '2027-02-14', { training: limited(6) });
  await hold('2026-04-01');
  await put('second', '2026-03-01', '2027-02-28', { training: limited(6) });
  expect([await state('first'), await state('second')]).toEqual([
    [1, 1],
    [0, 0],
  ]);
  await hold('2026-09-10');
  expect([await state('first'), await state('second')]).toEqual([
    [1, 1],
    [1, 1],
  ]);
  await hold('2026-09-11', { contract: 'first' });
  expect([await state('first'), await state('second')]).toEqual([
    [2, 2],
    [1, 1],
  ]);
  expect((await book('2026-09-12', { contract: 'bohai-2026' })).json.errors).toMatchObject([
    { path: '/contract' },
  ]);
});
