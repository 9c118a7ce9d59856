import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPreventive } from '../../testing/preventive.ts';
import { aBody } from '../../testing/tenant.ts';
import { sweepProblems } from './actions/sweep.ts';
import { problemSummary } from './queries/summary.ts';

let t: Awaited<ReturnType<typeof openPreventive>>;
beforeAll(async () => {
  t = await openPreventive();
});
afterAll(() => t.close());

/** As triage would have classified it. */
const ticket = async (over = {}, of = 'data') => {
  t.clock.now += 1_000;
  const { no } = (await t.post('lei', '/v1/tickets', aBody({ impact: 'user', urgency: 'low', ...over })))
    .json;
  const { record } = await t.store.tickets.get(t.scope, no);
  const flush = { workflowId: `ticket/north/${no}`, runId: 'test', events: [], archive: false };
  await t.store.tickets.flush({ ...flush, record: { ...record, class: of, rev: record.rev + 1 } });
  return no;
};
const get = async (as, no) => t.say(as, 'GET', `/v1/problems/${no}`);
const step = (no, name, body = {}) => t.post('ann', `/v1/problems/${no}/${name}`, body);
const sweep = (days = 0) => sweepProblems({ ...t.deps, now: () => t.clock.now + days * dayMs });
const cause = {
  category: 'software',
  summary: 'Bohai’s import locks the table',
  whys: ['No lock', 'No review'],
};
const action = { kind: 'corrective', what: 'Lock by item', owner: 'li.wei', dueOn: '2026-02-01' };

const resolved = async (tickets, what) => {
  t.clock.now += 1_000;
  const { no } = (await t.post('ann', '/v1/problems', { title: what, tickets })).json;
  await step(no, 'cause', cause);
  const { actions } = (await step(no, 'action', { ...action, what })).json;
  await t.post('lei', `/v1/improvements/${actions[0].no}`, { state: 'done', reason: 'deployed' });
  expect((await step(no, 'resolve', { observeDays: 10 })).json.state).toBe('resolved');
  return no;
};

test('the proposal of a false alarm goes when its ticket is lowered', async () => {
  const no = await ticket({ impact: 'site', urgency: 'critical' }, 'usage');
  await sweep();
  const [proposal] = (await t.say('ann', 'GET', `/v1/tickets/${no}/problems`)).json.items;
  const { record } = await t.store.tickets.get(t.scope, no);
  const lowered = { ...record, level: 'P3', guesses: { outage: 'correctedByStaff' }, rev: record.rev + 1 };
  const flush = { workflowId: `ticket/north/${no}`, runId: 'test', events: [], archive: false };
  await t.store.tickets.flush({ ...flush, record: lowered });
  await sweep();
  expect((await get('ann', proposal.no)).json.state).toBe('dismissed');
});

test('a P1 proposes one problem, which its customer sees once it is taken up', async () => {
  const p1 = await ticket({ impact: 'site', urgency: 'critical' }, 'configuration');
  await sweep();
  await sweep();
  const { items } = (await t.say('ann', 'GET', `/v1/tickets/${p1}/problems`)).json;
  expect(items).toMatchObject([{ state: 'proposed', origin: 'p1' }]);
  const [{ no }] = items;
  expect((await get('owen', no)).status).toBe(404);
  expect((await step(no, 'accept', { owner: 'owen' })).status).toBe(422);
  expect((await step(no, 'accept', { owner: 'li.wei' })).json.timeline).toMatchObject([
    { event: 'lastChange' },
    { event: 'opened', ticket: p1 },
  ]);
  expect((await get('owen', no)).status).toBe(200);
  expect((await step(no, 'accept')).json.code).toBe('record.illegalTransition');
});

test('a customer reads nothing about another one', async () => {
  const tickets = [
    await ticket({ site: 'bohai-tianjin', title: 'Bohai is down' }, 'code'),
    await ticket({ title: 'Ours' }, 'code'),
  ];
  const { no } = (await t.post('ann', '/v1/problems', { title: 'Bohai is down', tickets })).json;
  await step(no, 'cause', cause);
  await step(no, 'note', { at: '2026-01-05T08:00:00+08:00', text: 'Bohai called' });
  await step(no, 'known-error', { title: 'Bohai is down', symptoms: 'At Bohai', workaround: 'Ask Bohai' });
  expect((await step(no, 'action', action)).json.errors).toMatchObject([{ path: '/contract' }]);
  await step(no, 'action', { ...action, what: 'Fix Bohai’s import', contract: 'bohai-2026' });
  for (const [name, body] of [
    ['action', { ...action, what: 'As at bohai-tianjin', contract: 'acme-2026' }],
    ['edit', { statement: 'Caused by BOHAI.' }],
  ])
    expect((await step(no, name, body)).json.errors).toMatchObject([{ code: 'otherCustomer' }]);
  const staff = (await step(no, 'edit', { statement: 'A table was locked.' })).json;
  expect(staff).toMatchObject({ knownError: { state: 'in-review' }, actions: [{ kind: 'corrective' }] });

  const { json } = await get('owen', no);
  expect(json).toMatchObject({
    title: 'Ours',
    category: 'software',
    statement: 'A table was locked.',
    actions: [],
  });
  const span = { from: 0, to: Infinity };
  const summary = await problemSummary(
    t.store,
    t.scope,
    { id: 'acme-2026', customer: 'acme' },
    span,
    t.clock.now,
  );
  expect(summary.byCategory).toEqual([{ category: 'software', count: 1 }]);
  const seen = JSON.stringify([json, summary, (await t.say('owen', 'GET', '/v1/problems')).json]);
  expect(seen).not.toMatch(new RegExp(`bohai|${tickets[0]}`, 'i'));
});

test('a statement about one customer keeps another from being linked', async () => {
  const { no } = (
    await t.post('ann', '/v1/problems', { title: 'Slow', tickets: [await ticket({}, 'interface')] })
  ).json;
  expect((await step(no, 'edit', { statement: 'Acme’s network was slow.' })).status).toBe(200);
  const other = await ticket({ site: 'bohai-tianjin' }, 'interface');
  expect((await step(no, 'link', { tickets: [other] })).json.errors).toMatchObject([
    { code: 'otherCustomer' },
  ]);
  const question = await ticket({ type: 'question' });
  expect((await step(no, 'link', { tickets: [question] })).json.errors).toMatchObject([{ code: 'type' }]);
});

test('a problem is resolved only with a cause and finished actions', async () => {
  const { no } = (await t.post('ann', '/v1/problems', { title: 'Gates' })).json;
  const refusal = async () => (await step(no, 'resolve')).json.errors[0].code;
  expect(await refusal()).toBe('incident');
  await step(no, 'link', { tickets: [await ticket({ module: 'quality' }, 'interface')] });
  expect(await refusal()).toBe('cause');
  expect((await step(no, 'cause', { ...cause, whys: [] })).status).toBe(422);
  await step(no, 'cause', cause);
  expect(await refusal()).toBe('action');
  for (const _ of [1, 2]) expect((await step(no, 'action', action)).json.actions).toHaveLength(1);
  expect(await refusal()).toBe('openActions');
});

test('the check is inconclusive without any sign of use, and effective with one', async () => {
  const no = await resolved([await ticket({ module: 'quality' }, 'code')], 'Quiet');
  expect((await step(no, 'close', { reason: 'looks fine' })).json.errors).toMatchObject([{ code: 'check' }]);
  await sweep(11);
  expect((await get('ann', no)).json).toMatchObject({
    state: 'resolved',
    checks: [{ result: 'inconclusive', reason: 'noActivity' }],
  });
  await ticket({ type: 'question' });
  await sweep(23);
  expect((await get('ann', no)).json).toMatchObject({
    state: 'closed',
    checks: [{}, { result: 'effective' }],
  });
  expect(await t.mails(no)).toHaveLength(2);
});

test('a recurrence reopens the problem at once', async () => {
  const no = await resolved([await ticket({ module: 'quality' })], 'Again');
  const again = await ticket({ module: 'quality' });
  t.clock.now += 1_000;
  await sweep();
  expect((await get('ann', no)).json).toMatchObject({
    state: 'investigating',
    incidents: [{}, { no: again }],
    checks: [{ result: 'recurred', recurrences: [again] }],
  });
});

test('three answered tickets with one title propose a problem, whose measure its owner completes', async () => {
  const answered = async (title) => {
    t.clock.now += 1_000;
    const { no } = (await t.post('lei', '/v1/tickets', aBody({ title, impact: 'user', urgency: 'low' })))
      .json;
    const { record } = await t.store.tickets.get(t.scope, no);
    const milestones = { ...record.milestones, answeredAt: t.clock.now };
    const flush = { workflowId: `ticket/north/${no}`, runId: 'test', events: [], archive: false };
    await t.store.tickets.flush({ ...flush, record: { ...record, milestones, rev: record.rev + 1 } });
    await sweep();
    return (await t.say('ann', 'GET', `/v1/tickets/${no}/problems`)).json.items;
  };
  for (const title of ['标签打不出来', '怎么改密码', '回复：标签打不出来'])
    expect(await answered(title)).toEqual([]);
  const [{ no, origin }] = await answered('标签打不出来！');
  expect([origin, (await get('ann', no)).json.incidents.length]).toEqual(['recurring', 3]);

  await step(no, 'accept', { owner: 'li.wei' });
  await step(no, 'cause', cause);
  await step(no, 'action', { ...action, what: 'Replace the driver' });
  const { actions } = (await step(no, 'action', { ...action, what: 'Test the driver', owner: 'ann' })).json;
  const [others, own] = actions.map((one) => `/v1/improvements/${one.no}`);
  const update = async (path, body) => (await t.post('ann', path, { reason: 'tested', ...body })).status;
  expect(await update(others, { state: 'done' })).toBe(403);
  expect(await update(own, { state: 'dropped' })).toBe(403);
  expect(await update(own, { state: 'done', dueOn: '2027-01-01' })).toBe(403);
  expect(await update(own, { state: 'done' })).toBe(200);
});
