import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { aContract } from '../../../testing/tenant.ts';
import { morning } from '../../../testing/world.ts';
import { type Desk, openDesk } from './testing/desk.ts';

let desk: Desk;
beforeAll(async () => {
  desk = await openDesk();
  const credits = { clauses: [{ id: 'late', on: {}, amount: { fixed: 20_000 } }] };
  await desk.world.store.contracts.put(desk.world.scopeOf('lead'), aContract('acme', { credits }), {
    reason: 'as agreed',
  });
});
afterAll(() => desk.world.close());
beforeEach(() => {
  desk.world.clock.now = morning;
});

const bohaiSite = { site: 'bohai-tianjin' };
const numbers = ({ json }: { json: { items: { no: string }[] } }) => json.items.map(({ no }) => no);

test('tags filter lists for staff; customers neither see nor match them', async () => {
  const { li, acme } = desk;
  const [no, other] = [await acme.open(), await acme.open()];
  await li.post(`/tickets/${no}/tag`, { add: [' Month End ', '批号', 'month end'] });
  await li.post(`/tickets/${other}/tag`, { add: ['month'] });
  expect(numbers(await li.get('/tickets?tag=MONTH end'))).toEqual([no]);
  expect(numbers(await li.get('/tickets?tag=month'))).toEqual([other]);
  expect((await li.get('/ticket-tags')).json.items).toEqual(['month', 'month end', '批号']);
  expect(numbers(await acme.get('/tickets?tag=month'))).toEqual([]);
  for (const path of [`/tickets/${no}`, `/tickets/${no}/timeline`, '/ticket-tags'])
    expect((await acme.get(path)).text).not.toContain('批号');
  const many = Array.from({ length: 19 }, (_, i) => `t${i}`);
  expect((await li.post(`/tickets/${no}/tag`, { add: many })).json.errors).toMatchObject([
    { code: 'tooMany' },
  ]);
  expect((await li.post(`/tickets/${no}/tag`, { add: ['a,b'] })).status).toBe(422);
});

test('an archived ticket is still found by its tag', async () => {
  const { li, world } = desk;
  const no = await li.open();
  await li.post(`/tickets/${no}/tag`, { add: ['old', 'older'] });
  const found = await world.store.tickets.get(world.scopeOf('lead'), no);
  if (!found) throw new Error(`${no} was not stored`);
  await world.store.tickets.flush({
    workflowId: `ticket/north/${no}`,
    runId: 'run',
    record: found.record,
    events: [],
    archive: true,
  });
  expect(numbers(await li.get('/tickets?tag=older'))).toEqual([no]);
  expect((await li.post(`/tickets/${no}/tag`, { remove: ['old'] })).json.code).toBe('ticket.archived');
});

test('a link shows on both tickets, and to neither customer', async () => {
  const { li, acme, bohai } = desk;
  const [ours, theirs] = [await acme.open(), await bohai.open(bohaiSite)];
  await li.post(`/tickets/${ours}/link`, { ticket: theirs });
  expect((await li.get(`/tickets/${theirs}`)).json).toMatchObject({ linked: [ours] });
  for (const path of [`/tickets/${ours}`, `/tickets/${ours}/timeline`])
    expect((await acme.get(path)).text).not.toContain(theirs);
  await li.post(`/tickets/${theirs}/unlink`, { ticket: ours });
  expect((await li.get(`/tickets/${ours}`)).json).not.toHaveProperty('linked');
  for (const ticket of [ours, 'T-9999'])
    expect((await li.post(`/tickets/${ours}/link`, { ticket })).status).toBe(422);
});

test('a merge keeps a breach that no timer has recorded yet, and hands over the followers', async () => {
  const { li, acme, world } = desk;
  const duplicate = await acme.open({ requester: { name: 'Sun', email: 'Sun@acme.example' } });
  await li.post(`/tickets/${duplicate}/tag`, { add: ['only-staff'] });
  world.clock.now = morning + 90 * 60_000;
  const target = await acme.open();
  const { json } = await li.post(`/tickets/${duplicate}/merge`, { into: target });
  expect(json).toMatchObject({ state: 'cancelled', mergedInto: target });
  world.clock.now += 3_600_000;
  expect((await acme.get(`/tickets/${duplicate}`)).json.clocks).toMatchObject([
    { name: 'response', state: 'breached', overrunMs: 30 * 60_000 },
  ]);
  expect(numbers(await li.get('/tickets?sla=breached'))).toContain(duplicate);
  const { items: credits } = (await li.get('/credits')).json;
  expect(credits).toMatchObject([{ state: 'proposed' }]);
  expect(JSON.stringify(credits)).toContain(duplicate);
  expect((await li.post(`/tickets/${duplicate}/merge`, { into: target })).status).toBe(200);
  expect((await li.get(`/tickets/${target}`)).json).toMatchObject({
    mergedFrom: [duplicate],
    tags: ['only-staff'],
    cc: ['sun@acme.example'],
  });
  const timeline = await acme.get(`/tickets/${target}/timeline`);
  expect(timeline.json.items).toMatchObject([
    { kind: 'opened' },
    { kind: 'merged', data: { ticket: duplicate } },
  ]);
  expect(timeline.text).not.toContain('only-staff');
});

test('a merge is refused across customers, into itself and into an ended ticket', async () => {
  const { li } = desk;
  const [no, theirs, ended] = [await li.open(), await li.open(bohaiSite), await li.open()];
  await li.post(`/tickets/${ended}/cancel`, { reason: 'a mistake' });
  for (const [into, code] of [
    [theirs, 'otherCustomer'],
    [no, 'same'],
    [ended, 'ended'],
    ['T-9999', 'unknown'],
  ])
    expect((await li.post(`/tickets/${no}/merge`, { into })).json.errors).toMatchObject([{ code }]);
  expect((await li.get(`/tickets/${no}`)).json).toMatchObject({ state: 'new' });
});

test('of two merges in opposite directions, one wins', async () => {
  const { li, wang } = desk;
  const [a, b] = [await li.open(), await li.open()];
  const replies = await Promise.all([
    li.post(`/tickets/${a}/merge`, { into: b }),
    wang.post(`/tickets/${b}/merge`, { into: a }),
  ]);
  expect(replies.map(({ status }) => status).sort()).toEqual([200, 422]);
});

test('a bulk command reports each ticket, and a retry with its key repeats nothing', async () => {
  const { li } = desk;
  const [open, ended] = [await li.open(), await li.open()];
  await li.post(`/tickets/${ended}/cancel`, { reason: 'a mistake' });
  const body = { tickets: [open, ended, 'T-9999', open], action: 'updates', body: { text: 'tonight' } };
  await li.post('/tickets/bulk', body, 'once');
  expect((await li.post('/tickets/bulk', body, 'once')).json).toMatchObject({
    succeeded: 1,
    failed: 2,
    items: [
      { no: open, ok: true },
      { no: ended, error: { code: 'ticket.illegalTransition' } },
      { no: 'T-9999', error: { code: 'notFound' } },
    ],
  });
  expect((await li.get(`/tickets/${open}/timeline`)).json.items).toHaveLength(2);
  const tickets = Array.from({ length: 101 }, (_, i) => `T-${i}`);
  expect((await li.post('/tickets/bulk', { ...body, tickets })).status).toBe(422);
});

test('a note for many tickets mentions a colleague once', async () => {
  const { li } = desk;
  const tickets = [await li.open(), await li.open(), await li.open()];
  await li.post(`/tickets/${tickets[0]}/cancel`, { reason: 'a mistake' });
  const body = { text: 'see these', visibility: 'internal', mentions: ['wang.fang'] };
  expect((await li.post('/tickets/bulk', { tickets, action: 'updates', body })).json.succeeded).toBe(2);
  const noteOf = async (no) => (await li.get(`/tickets/${no}/timeline`)).json.items.at(-1).data;
  expect(await noteOf(tickets[1])).toMatchObject({ text: 'see these', mentions: ['wang.fang'] });
  expect(await noteOf(tickets[2])).toEqual({ text: 'see these' });
});

test("a major incident updates its tickets together, and no customer learns of another's", async () => {
  const { li, acme, bohai } = desk;
  const [ours, theirs, apart] = [
    await acme.open(),
    await bohai.open({ ...bohaiSite, title: 'their words' }),
    await acme.open(),
  ];
  const incident = (await li.post('/major-incidents', { title: 'UDI gateway down' })).json.no;
  await li.post('/tickets/bulk', { tickets: [ours, theirs], action: 'major-incident', body: { incident } });
  const announce = (body: object) => li.post(`/major-incidents/${incident}/updates`, body);
  for (const text of [`Same as ${theirs}.`, '与bohai的问题相同'])
    expect((await announce({ text })).json.errors).toMatchObject([{ code: 'namesCustomer' }]);
  expect((await announce({ text: `Bohai first: ${theirs}`, visibility: 'internal' })).status).toBe(200);
  expect(numbers(await announce({ text: 'The gateway is back.' }))).toEqual([theirs, ours]);

  expect((await acme.get(`/tickets/${ours}/timeline`)).text).toContain('The gateway is back.');
  expect((await acme.get(`/tickets/${apart}/timeline`)).text).not.toContain('The gateway is back.');
  for (const path of [
    `/tickets/${ours}`,
    `/tickets/${ours}/timeline`,
    '/tickets',
    `/tickets?majorIncident=${incident}`,
  ])
    expect((await acme.get(path)).text).not.toMatch(
      new RegExp(`${theirs}|${incident}|bohai|their words`, 'i'),
    );
  expect((await acme.get(`/major-incidents/${incident}`)).status).toBe(403);

  await li.post(`/major-incidents/${incident}`, { state: 'resolved', reason: 'restarted' });
  for (const no of [incident, 'MI-9999'])
    expect((await li.post(`/tickets/${apart}/major-incident`, { incident: no })).status).toBe(422);
});
