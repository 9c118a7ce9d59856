import { customerRow } from '@perennial/domain/customers/register/schema';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { day, openLearners } from '../../testing/learners.ts';
import { storedTicket } from '../../testing/stored-ticket.ts';
import { availabilitySignal } from './rules.ts';

let t: Awaited<ReturnType<typeof openLearners>>;
beforeAll(async () => {
  t = await openLearners();
  await t.person('pam', 'project-manager');
});
afterAll(() => t.close());

const healthOf = async (id) => (await t.get('pam', `customers/${id}`)).json.health;

test('a customer of whom nothing was measured is not called healthy', async () => {
  expect(await healthOf('acme')).toMatchObject({
    grade: 'unknown',
    signals: { sla: { grade: 'unknown' }, availability: { grade: 'unknown' } },
  });
  expect((await t.get('pam', 'customers/nobody')).status).toBe(404);
});

test('one unmonitored production site makes availability unknown, but hides no missed target', () => {
  const met = { percent: 99.9, met: true };
  expect(availabilitySignal([met, { percent: 100, met: true }])).toEqual({
    grade: 'good',
    value: 99.9,
    count: 2,
  });
  expect(availabilitySignal([met, {}])).toEqual({ grade: 'unknown', count: 1 });
  expect(availabilitySignal([{ met: false }, {}]).grade).toBe('risk');
});

test('each reason lowers the health of its own customer only', async () => {
  const ended = async (state) => {
    const { clocks, write } = await storedTicket(t, 'P1');
    const clock = clocks.find(({ kind }) => kind === 'sla');
    await write({ state: 'resolved', clocks: [{ ...clock, state, stoppedAt: t.clock.now }] });
  };
  // Last year's contract was tracked too, so the records cover the 90 days.
  const { version: _, ...contract } = await t.store.contracts.get(t.system, 'acme-2026');
  t.clock.now -= 100 * day;
  await t.store.contracts.put(
    t.system,
    { ...contract, id: 'last', from: '2025-01-01', to: '2025-12-31' },
    {},
  );
  t.clock.now += 100 * day;
  await ended('met');
  await ended('met');
  expect(await healthOf('acme')).toMatchObject({ grade: 'good', signals: { sla: { value: 100, count: 2 } } });
  const { no } = await t.create('lei', 'surveys', { contract: 'acme-2026' });
  await t.create('ada', `surveys/${no}/answer`, { scores: { overall: 3 } });
  expect(await healthOf('acme')).toMatchObject({
    grade: 'watch',
    signals: { satisfaction: { value: 3, count: 1 } },
  });
  t.clock.now += day;
  await ended('breached');
  expect((await t.get('ann', 'customers?limit=2')).json.items).toMatchObject([
    { id: 'acme', grade: 'risk', signals: { sla: { value: 66.6 } } },
    { id: 'bohai', grade: 'unknown' },
  ]);
  const { timeline, contacts } = (await t.get('ann', 'customers/acme')).json;
  expect(timeline.map((one) => one.no)).toEqual(['T-1003', 'T-1002', 'T-1001', no]);
  expect(contacts).toContainEqual(
    expect.objectContaining({ name: 'Printed owen', email: 'owen@acme.example' }),
  );
  expect((await t.get('ann', 'customers/bohai')).json.timeline).toEqual([]);
});

test('renewal counts the days to the end of the contract, or of its successor', async () => {
  const { version: _, ...contract } = await t.store.contracts.get(t.system, 'acme-2026');
  const put = (fields) => t.store.contracts.put(t.system, { ...contract, ...fields }, { reason: 'test' });
  await put({ to: '2026-01-16' });
  expect((await healthOf('acme')).signals.renewal).toEqual({ grade: 'risk', value: 10 });
  await put({ id: 'next', from: '2026-01-17', to: '2027-01-16' });
  expect((await healthOf('acme')).signals.renewal).toEqual({ grade: 'good', value: 375 });
});

test('a long list states its age, shows a new customer at once, and is refreshed', async () => {
  const add = (ids) =>
    t.store.registers.put(
      t.system,
      'customers',
      ids.map((id) => customerRow.parse({ id, name: id })),
      undefined,
    );
  const list = async () => (await t.get('ann', 'customers?limit=1')).json;
  await add(Array.from({ length: 20 }, (_, i) => `c${i}`));
  const { total } = await list();
  await add(['newest']);
  expect((await list()).total).toBe(total + 1);
  const measuredAt = t.clock.now;
  t.clock.now += 120_000;
  expect(Date.parse((await t.get('ann', 'customers/acme')).json.asOf)).toBe(t.clock.now);
  expect(Date.parse((await list()).asOf)).toBe(measuredAt);
  await expect.poll(async () => Date.parse((await list()).asOf)).toBe(t.clock.now);
  const { items } = (await t.get('ann', 'customers')).json;
  for (const id of ['acme', 'bohai']) expect(await healthOf(id)).toEqual(items.find((one) => one.id === id));
});

test('the list counts what is late now', async () => {
  const late = async () => (await healthOf('acme')).signals.late.value;
  const before = await late();
  await storedTicket(t, 'P1');
  t.clock.now += 3 * day;
  expect(await late()).toBeGreaterThan(before);
  const { items } = (await t.get('pam', 'customers')).json;
  expect(items.find(({ id }) => id === 'acme').signals.late.value).toBe(await late());
});

test('a ticket whose site is only a default is listed without one', async () => {
  const { no, write } = await storedTicket(t, 'P3');
  await write({ sources: { site: 'unknown' } });
  const { timeline } = (await t.get('pam', 'customers/acme')).json;
  const { items } = (await t.get('pam', 'inbox?view=open&customer=acme')).json;
  for (const list of [timeline, items]) expect(list.find((one) => one.no === no)).not.toHaveProperty('site');
});
