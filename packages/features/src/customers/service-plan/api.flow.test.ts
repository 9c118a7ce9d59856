import { afterAll, expect, test } from 'vitest';
import { openWorld } from '../../testing/world.ts';

const world = await openWorld();
afterAll(() => world.close());

const post = async (path, body) =>
  (await world.as('lead', 'POST', `/v1/${path}`, { body, headers: { 'x-reason': 'test' } })).json;
const get = async (path) => (await world.as('lead', 'GET', `/v1/${path}`)).json;
const add = async (id, more = {}) => {
  await world.as('lead', 'PUT', '/v1/registers/customers', { body: { rows: [{ id, name: id }] } });
  return post('service-plans/contracts', {
    customer: id,
    plan: '金牌',
    from: '2025-12-01',
    fee: '12万',
    ...more,
  });
};
const gold = async () => (await get('service-plans')).items.find(({ id }) => id === 'gold').file;

test('a year and a day is a question in the short form, and a warning for a file', async () => {
  const terms = { plan: 'standard', to: '2026-12-01' };
  expect((await add('a', terms)).errors).toMatchObject([{ path: '/to', code: 'extraDay' }]);
  expect((await add('a', { fee: '面议' })).errors).toMatchObject([{ path: '/fee' }]);
  expect(await add('a', { ...terms, extraDay: 'drop' })).toMatchObject({
    to: '2026-11-30',
    annualFee: { amount: 12_000_000 },
  });
  expect((await add('a')).errors).toMatchObject([{ code: 'overlap' }]);
  const { file } = await get('contracts/a-2025/source');
  expect((await post('contracts?dryRun=true', { ...file, to: terms.to })).warnings).toMatchObject([
    { code: 'extraDay' },
  ]);
});

test.each([
  [{ from: '2026-01-01' }, '/from'],
  [{ reopenWithin: '1h' }, '/reopenWithinMs'],
  [{ id: 'copy' }, '/name'],
])('a plan with %j is refused', async (more, path) => {
  expect((await post('service-plans', { ...(await gold()), ...more })).errors).toMatchObject([{ path }]);
});

test('an edited plan reaches its contracts only when applied, and leaves their own clauses', async () => {
  await add('b');
  await add('c');
  await post('contracts', { ...(await get('contracts/c-2025/source')).file, paymentDays: 90 });
  await post('service-plans', { ...(await gold()), paymentDays: 30, tax: { percent: 6 } });
  const apply = (more) => post('service-plans/apply', { plan: 'gold', reason: 'test', ...more });
  expect((await apply({ dryRun: true })).items).toMatchObject([
    { outcome: 'amended', own: [] },
    { outcome: 'amended', own: ['paymentDays'] },
  ]);
  expect((await apply({ contracts: ['a-2025'] })).errors).toMatchObject([{ path: '/contracts' }]);
  await apply({ contracts: ['c-2025'] });
  expect((await get('contracts/b-2025')).version).toBe(1);
  expect((await apply()).items).toMatchObject([{ outcome: 'amended' }, { outcome: 'unchanged' }]);
  expect((await get('contracts/b-2025/source')).file.paymentDays).toBe(30);
  expect((await get('contracts/c-2025/source')).file).toMatchObject({
    paymentDays: 90,
    tax: { milliPct: 6_000 },
  });
});
