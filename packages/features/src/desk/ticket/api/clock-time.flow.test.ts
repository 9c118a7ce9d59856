/** The time that counts against a target: from the customer's report, and through a hold that nobody agreed. */
import { eventText } from '@perennial/compose/notice';
import { pausesInTimeline } from '@perennial/domain/contracts/sla/course/rules';
import { afterAll, expect, test } from 'vitest';
import { openFebruary } from '../../../testing/february.ts';
import { aBody } from '../../../testing/tenant.ts';

const t = await openFebruary();
const { store, scope } = t;
afterAll(() => t.close());

const hoursAgo = (hours) => new Date(t.deps.now() - hours * 3_600_000).toISOString();

test('a call that is entered later is late, and the audit log has both times', async () => {
  const [reportedAt, enteredAt] = [hoursAgo(30), t.deps.now()];
  const no = await t.answeredAfter(1, { reportedAt });
  const ticket = await t.get(`tickets/${no}`);
  expect([ticket.openedAt, ticket.enteredAt].map(Date.parse)).toEqual([Date.parse(reportedAt), enteredAt]);
  expect(ticket.clocks.find(({ name }) => name === 'response').state).toBe('breached');
  const [opened] = (await store.audit.stream(scope, `ticket/${no}`, { limit: 1 })).items;
  expect(opened).toMatchObject({ at: reportedAt, actor: { id: 'lei' } });
  expect(opened.changes.find(({ path }) => path === '/events/1').new).toMatchObject({ enteredAt });
});

test.each([
  ['owen', 1, 403],
  ['lei', -1, 422],
  ['lei', 169, 422],
])('%s cannot give a time %i hours ago', async (as, hours, status) => {
  expect((await t.say(as, 'POST', '/v1/tickets', aBody({ reportedAt: hoursAgo(hours) }))).status).toBe(
    status,
  );
});

test.each([
  ['no window', undefined, false],
  ['a past window', { weekly: [], extra: [{ from: hoursAgo(9), to: hoursAgo(8) }] }, false],
  ['a coming window', { weekly: [], extra: [{ from: hoursAgo(-8), to: hoursAgo(-9) }] }, true],
  ['a weekly window', { weekly: [{ days: ['sat'], from: '22:00', to: '23:00' }], extra: [] }, true],
])('a hold at a site with %s', async (_, maintenance, pauses) => {
  const { maintenance: __, ...site } = await store.registers.get(scope, 'sites', 'acme-shanghai');
  await store.registers.put(scope, 'sites', [{ ...site, ...(maintenance && { maintenance }) }], 'test');
  const { no } = await t.post('tickets', aBody());
  await t.post(`tickets/${no}/triage`, { class: 'data' });
  const { state, hold, clocks } = await t.post(`tickets/${no}/hold`, { on: 'window', reason: 'tonight' });
  expect([state, hold.unagreed]).toEqual(['waiting', pauses ? undefined : true]);
  expect(clocks.find(({ name }) => name === 'response').state).toBe(pauses ? 'paused' : 'running');

  const { items: events } = await store.tickets.timeline(scope, no, { limit: 50 });
  expect(pausesInTimeline(events)).toHaveLength(pauses ? 1 : 0);
  const { record } = await store.tickets.get(scope, no);
  const text = eventText(
    events.find(({ kind }) => kind === 'held'),
    record,
    'en',
    () => undefined,
  );
  expect(text.includes('keep running')).toBe(!pauses);
  expect((await t.post(`tickets/${no}/resume`)).state).toBe('triaged');
});

test('the pause ends with the agreed window', async () => {
  const site = await store.registers.get(scope, 'sites', 'acme-shanghai');
  const window = { from: hoursAgo(-8), to: hoursAgo(-9) };
  await store.registers.put(
    scope,
    'sites',
    [{ ...site, maintenance: { weekly: [], extra: [window] } }],
    'test',
  );
  const { no } = await t.post('tickets', aBody());
  await t.post(`tickets/${no}/triage`, { class: 'data' });
  await t.post(`tickets/${no}/hold`, { on: 'window', reason: 'tonight' });
  t.world.clock.now = Date.parse(window.to) + 60_000;
  await t.tick(`ticket/north/${no}`);
  const { record } = await store.tickets.get(scope, no);
  expect(record.state).toBe('triaged');
  expect(record.clocks.find(({ name }) => name === 'response').dueAt).toBe(Date.parse(window.to) + 3_600_000);
});
