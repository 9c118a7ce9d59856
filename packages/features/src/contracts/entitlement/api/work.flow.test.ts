/** Each piece of work is drawn once, as it was recorded. */
import { allServices } from '@perennial/domain/contracts/contract/testing/files';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { itemText } from '../../../billing/statement/report/lines.ts';
import { february, openFebruary } from '../../../testing/february.ts';
import { aBody } from '../../../testing/tenant.ts';

let t: Awaited<ReturnType<typeof openFebruary>>;
beforeEach(async () => {
  t = await openFebruary();
});
afterEach(() => t.close());

const include = async (service, unit, amount) => {
  const clause = {
    included: true,
    entitlement: { unit, amount, per: 'year' },
    atZero: 'bill',
    rate: 200_000,
  };
  const file = { ...february, services: allServices({ [service]: clause }) };
  await t.post('contracts?reason=agreed&effectiveFrom=2026-02-15', file);
};
const open = async (over = {}) =>
  (await t.post('tickets', aBody({ type: 'question', impact: 'user', urgency: 'low', ...over }))).no;
const finish = async (no) => {
  await t.post(`tickets/${no}/answer`, { text: '已核对无误' });
  await t.post(`tickets/${no}/close`);
};
const statement = () => t.get('contracts/feb/statement?period=2026-02-15..2026-05-14');
const billed = async () => (await statement()).totals.overage;

const visitUntil = async (lastDay) => {
  const no = await open({ title: '月结前核对库存' });
  const requestedAt = new Date(t.deps.now()).toISOString();
  const { id } = await t.post(`tickets/${no}/visits`, {
    engineer: 'lei',
    purpose: '核对',
    requestedAt,
    checklist: [],
  });
  await t.post(`visits/${id}/check-in`);
  t.goTo(lastDay);
  await t.post(`visits/${id}/check-out`, { summary: '已核对' });
  await finish(no);
  return id;
};

test('days are those of visits, a phone question uses none, and the line explains itself', async () => {
  await include('desk', 'days', 2);
  await visitUntil('2026-03-04');
  for (const _ of [1, 2]) await finish(await open({ channel: 'phone' }));
  const shown = await statement();
  expect(shown.totals.overage).toBe(400_000);
  const line = shown.lines.find(({ kind }) => kind === 'overage');
  expect(itemText(line, 'zh-CN', shown)).toMatch(
    /月结前核对库存.*2026-03-01.*2026-03-04.*2 天.*4 天.*¥2,000\.00/,
  );
});

test('a freed day undoes an overage', async () => {
  await include('desk', 'days', 2);
  const first = await visitUntil('2026-03-02');
  t.goTo('2026-03-10');
  await visitUntil('2026-03-12');
  expect(await billed()).toBe(600_000);
  await t.post(`visits/${first}/price`, { price: 100_000 });
  expect(await billed()).toBe(200_000);
});

test('hours go along with a merge', async () => {
  await include('desk', 'hours', 1);
  const [into, duplicate] = [await open(), await open({ title: 'The same again' })];
  const from = new Date(t.deps.now()).toISOString();
  t.world.clock.now += 3 * 3_600_000;
  await t.post(`tickets/${duplicate}/log-work`, { from, to: new Date(t.deps.now()).toISOString() });
  await t.post(`tickets/${duplicate}/merge`, { into });
  await finish(into);
  expect(await billed()).toBe(400_000);
});

const training = { customer: 'acme', title: '库存培训', heldOn: '2026-03-01', price: 150_000 };

test('a priced training takes the place of its request, and is charged once whoever records it', async () => {
  await include('training', 'count', 1);
  await t.post('held-trainings', { ...training, title: '入门', price: undefined, names: ['王芳'] });
  const request = await open({ type: 'request', requestKind: 'training' });
  await t.post('held-trainings', { ...training, names: ['王芳', '唐敏'] });
  await t.post('held-trainings', { ...training, names: ['唐敏', '王芳'] }, 'pam');
  await finish(request);
  expect((await statement()).closing).toBe(3_000_000 + 150_000);
});

test('with several open requests, the training asks which one it serves', async () => {
  await include('training', 'count', 1);
  const requests = [];
  for (const title of ['库存', '财务'])
    requests.push(await open({ type: 'request', requestKind: 'training', title }));
  const record = (over) =>
    t.say('lei', 'POST', '/v1/held-trainings', { ...training, names: ['王芳'], ...over });
  const { json } = await record({});
  expect(json.allowed.toSorted()).toEqual([...requests, 'none']);
  expect((await record({ ticket: requests[1] })).status).toBeLessThan(300);
});
