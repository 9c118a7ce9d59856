import { dateAt } from '@perennial/domain/time/dates';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSigners, type Signers } from '../../../testing/signers.ts';
import { aContract } from '../../../testing/tenant.ts';

let t: Signers;
beforeAll(async () => {
  t = await openSigners();
  const { store, scopeOf } = t.world;
  await store.contracts.put(scopeOf('lead'), aContract('acme'), { reason: 'as signed' });
});
afterAll(() => t.close());

/** Keys of the tests last a day: what is due today is overdue before they end. */
const today = (): string => dateAt('Asia/Shanghai', t.world.clock.now);

const body = (over: object = {}) => ({
  contract: aContract('acme').id,
  what: 'Train the warehouse in batch scanning',
  owner: 'ann',
  because: 'a third of all faults is there',
  dueOn: today(),
  ...over,
});
const open = (over: object = {}) => t.say('lei', 'POST', '/v1/improvements', body(over));
const list = async (query = '') => (await t.say('lei', 'GET', `/v1/improvements${query}`)).json.items;

test('an action has an owner and a day, is overdue after it, and is followed until it is done', async () => {
  const { status, json } = await open();
  expect([status, json]).toMatchObject([201, { state: 'open', owner: 'ann', customer: 'acme' }]);
  // Entered once more by mistake, it is the same action.
  expect((await open()).json.no).toBe(json.no);
  const { clock } = t.world;
  const before = clock.now;
  clock.now = Date.parse(`${today()}T23:59:00+08:00`);
  expect(await list()).toMatchObject([{ no: json.no, overdue: false }]);
  clock.now += 60_000;
  expect(await list('?state=open')).toMatchObject([{ no: json.no, overdue: true }]);
  const path = `/v1/improvements/${json.no}`;
  await t.say('lei', 'POST', path, { dueOn: '2099-12-31', reason: 'the trainer was ill' });
  const done = await t.say('lei', 'POST', path, { state: 'done', reason: '14 people, two days' });
  expect(done.json).toMatchObject({ state: 'done', overdue: false, outcome: '14 people, two days' });
  expect(await list('?state=open')).toEqual([]);
  clock.now = before;
  const { store, scopeOf } = t.world;
  const trail = await store.audit.stream(scopeOf('lead'), `improvement/${json.no}`, { limit: 9 });
  expect(trail.items.map(({ action, changes }) => [action, ...changes.map((one) => one.path)])).toEqual([
    ['improvement.opened'],
    ['improvement.changed', '/dueOn'],
    ['improvement.changed', '/state'],
  ]);
});

test('nobody owes an action without a known owner, a day that exists and words', async () => {
  const faulty = await open({ owner: 'nobody' });
  expect([faulty.status, faulty.json.errors]).toMatchObject([422, [{ path: '/owner', code: 'unknown' }]]);
  const { json } = await open({ dueOn: '2026-02-30', what: ' ' });
  expect(json.errors.map(({ path }) => path)).toEqual(['/what', '/dueOn']);
  expect((await open({ contract: 'none' })).status).toBe(404);
});

test('the customer reads what is done for it, and changes nothing of it', async () => {
  const { json } = await open({ what: 'Move the print server' });
  const nos = async (who: 'bo' | 'sun') =>
    (await t.say(who, 'GET', '/v1/improvements')).json.items.map(({ no }) => no);
  expect(await nos('bo')).not.toContain(json.no);
  expect((await t.say('bo', 'POST', `/v1/improvements/${json.no}`, {})).status).toBe(403);
});
