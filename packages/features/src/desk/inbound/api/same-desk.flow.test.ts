/** The portal, the API and mail treat the same words and people alike. */
import { contextOf, withClient } from '@perennial/store/core/bulk-client';
import { readTable } from '@perennial/tabular/read-table';
import { afterAll, expect, test } from 'vitest';
import { aBody } from '../../../testing/tenant.ts';
import { openInbox } from './testing/inbox.ts';

const box = await openInbox();
const { world, li, acme } = box;
afterAll(() => world.close());

const outage = '整个系统都登不上了，全厂停工';
const short = { impact: 'user', urgency: 'normal', unknown: ['impact'] };
const reviewsOf = async (no) => (await li.get(`/inbound?outcome=triage&ticket=${no}`)).json.items;
const deactivate = (id) =>
  withClient(world.uri, (client) => {
    const { rows, transact } = contextOf(client);
    const $set = { 'row.deactivatedAt': '2026-01-05T00:00:00Z' };
    return transact((session) => rows.registers.updateOne({ register: 'people', id }, { $set }, { session }));
  });
const pagingsOf = (id) => world.store.pagings.list(world.scopeOf('lead'), { kind: 'ticket', id });

test('an outage in the portal’s short form is a P1, also when the request is repeated', async () => {
  const body = aBody({ ...short, title: '登不上', description: outage });
  const { json } = await acme.post('/tickets', body, 'once');
  expect(json).toMatchObject({
    level: 'P1',
    impact: 'site',
    urgency: 'critical',
    sources: { impact: 'inferred' },
  });
  world.clock.now += 1_000;
  expect((await acme.post('/tickets', body, 'once')).json.no).toBe(json.no);
  await li.post(`/tickets/${json.no}/cancel`, { reason: 'test' });
});

test('an outage against a stated impact, or in a later message, reaches a person', async () => {
  const stated = await acme.open({ impact: 'user', urgency: 'normal', description: outage });
  expect([(await box.ticket(stated)).level, (await pagingsOf(stated)).length]).toEqual(['P3', 1]);
  world.clock.now += 3 * 3_600_000;
  const later = await acme.open({ ...short, title: '标签', description: '标签少了批号' });
  expect([await pagingsOf(later), await reviewsOf(later)]).toEqual([[], []]);
  await acme.post(`/tickets/${later}/messages`, { text: outage });
  expect(await pagingsOf(later)).toHaveLength(1);
});

test('an unverified mail keeps the customer’s known addresses in CC, and offers the others', async () => {
  const cc = ['consultant@example.org', 'stranger@else.example', 'zhao@bohai.example'];
  const { ticket: no } = await box.receive({ verified: false, cc });
  expect((await box.ticket(no)).cc).toEqual(cc.slice(0, 1));
  expect((await li.get(`/tickets/${no}/deliveries`)).json.offeredCc).toEqual(cc.slice(1));
  expect((await acme.get(`/tickets/${no}/deliveries`)).status).toBe(403);
});

test('the timeline says how many copied addresses found no room', async () => {
  const cc = Array.from({ length: 50 }, (_, i) => `u${i}@acme.example`);
  const { ticket: no } = await box.receive({ cc, moreCc: 250 });
  expect((await box.timeline(no)).at(-1).data.text).toMatch(/^280 of the addresses/);
});

test('a listed domain admits a verified newcomer, who reads only their own tickets', async () => {
  const adopt = async (address) =>
    li.post(`/inbound/${(await box.receive({ address })).id}/adopt`, {
      customer: 'acme',
      rememberDomain: true,
    });
  expect((await adopt('somebody@163.com')).json.errors).toMatchObject([{ path: '/rememberDomain' }]);
  expect((await adopt('new@acme.example')).json.outcome).toBe('opened');
  const { ticket: no, outcome } = await box.receive({ address: 'newer@acme.example' });
  expect([outcome, (await box.ticket(no)).requester.email]).toEqual(['opened', 'newer@acme.example']);
  expect((await box.receive({ address: 'newer@acme.example', subject: `Re: [${no}] Labels` })).outcome).toBe(
    'appended',
  );
  const { id } = await box.receive({ address: 'newer@acme.example', subject: 'my tickets', text: '' });
  expect((await box.deliveries(id))[0].payload.text.match(/T-\d+/g)).toEqual([no]);
  expect((await box.receive({ address: 'forged@acme.example', verified: false })).outcome).toBe('triage');

  await box.put('people', {
    id: 'left',
    name: 'Left',
    customer: 'acme',
    contacts: { email: 'left@acme.example' },
  });
  await deactivate('left');
  expect((await box.receive({ address: 'left@acme.example' })).outcome).toBe('triage');
});

test('a mail without a contract says so in the reader’s language', async () => {
  await box.put('sites', { id: 'gamma-1', name: 'Gamma', customer: 'gamma' });
  const { id } = await box.receive({ address: 'it@gamma.example' });
  const { json } = await world.as('agent', 'GET', `/v1/inbound/${id}`, {
    headers: { 'Accept-Language': 'zh-CN' },
  });
  expect(json.triage).toMatchObject({
    detailCode: 'contract.noneInForce',
    detail: expect.stringContaining('合同'),
  });
});

test.each([2, 3])('after %i merges at once, one ticket is open and has every requester', async (count) => {
  const emails = [...'abc'].map((name) => `${name}@acme.example`);
  const nos = await Promise.all(emails.map((email) => li.open({ requester: { name: email, email } })));
  await Promise.all(
    nos.slice(0, count).map((no, i) => li.post(`/tickets/${no}/merge`, { into: nos[(i + 1) % 3] })),
  );
  const open = (await Promise.all(nos.map(box.ticket))).filter(({ state }) => state !== 'cancelled');
  expect(open.flatMap(({ requester, cc = [] }) => [requester.email, ...cc]).sort()).toEqual(emails);
});

test.each(['还是不行', '谢谢，不过还是不对。\n\n王芳\n质量部', '还是登不上', 'It still does not work.'])(
  '“%s” speaks of its own ticket, by mail and in the portal',
  async (text) => {
    const { ticket: no } = await box.receive();
    await box.receive({ subject: `Re: [${no}] Labels are blank`, thread: no, text });
    await acme.post(`/tickets/${no}/messages`, { text });
    expect([await reviewsOf(no), await pagingsOf(no)]).toEqual([[], []]);
  },
);

test('“still” does not hide an outage that the reply goes on to report', async () => {
  const { ticket: no } = await box.receive();
  await acme.post(`/tickets/${no}/messages`, { text: `还是不行，${outage}` });
  expect(await reviewsOf(no)).toMatchObject([{ emergency: true }]);
});

test.each([
  ['priority', { reason: 'a false alarm' }],
  ['triage', { class: 'data', levelReason: 'a false alarm' }],
])(
  'a P1 that %s lowers as a false alarm loses the impact that was read from its text',
  async (command, body) => {
    const { json } = await acme.post('/tickets', aBody({ ...short, description: outage }));
    const lowered = await li.post(`/tickets/${json.no}/${command}`, { level: 'P3', ...body });
    expect(lowered.json).toMatchObject({ impact: 'user', urgency: 'normal', sources: { impact: 'unknown' } });
  },
);

test('the portal’s short form takes the site from the text', async () => {
  await box.put('sites', {
    id: 'acme-suzhou',
    customer: 'acme',
    name: '苏州仓库',
    timeZone: 'Asia/Shanghai',
  });
  const body = aBody({ ...short, unknown: ['site'], title: '苏州仓库标签打不出来' });
  const { json } = await acme.post('/tickets', body);
  expect(json).toMatchObject({ site: 'acme-suzhou', sources: { site: 'inferred' } });
});

test('an agent exports the list for Excel, a customer only their own, and the team’s view counts by person', async () => {
  const no = await li.open({ title: '=1+1', unknown: ['module'] });
  await li.post(`/tickets/${no}/assign`, { assignee: 'li.wei' });
  await li.post(`/tickets/${no}/tag`, { add: ['difficult'] });
  const response = await world.app.request('/v1/ticket-export/table?format=xlsx&assignee=li.wei', {
    headers: { authorization: `Bearer ${world.secrets.agent}` },
  });
  const headings = {
    no: ['Number'],
    title: ['Title'],
    opened: ['Opened'],
    module: ['Module'],
    sla: ['SLA result'],
  };
  const { rows } = await readTable(new Uint8Array(await response.arrayBuffer()), { headings, maxRows: 9 });
  expect(JSON.stringify(rows)).toMatch(new RegExp(`${no}.*=1\\+1.*2026-01-05.*not known.*[Rr]unning`));
  expect((await acme.get('/ticket-export/table')).text).toMatch(new RegExp(`^(?!.*difficult).*${no}`, 's'));
  expect((await box.bohai.get('/ticket-export/table')).text).not.toContain(no);

  world.clock.now += 20 * 3_600_000;
  const { load } = (await world.as('lead', 'GET', '/v1/inbox?view=team')).json;
  expect(load).toContainEqual({ owner: 'li.wei', open: 1, late: 1 });
});

test('a ticket of somebody who has left is reopened for the group', async () => {
  const no = await box.wang.open({ type: 'question', impact: 'user', urgency: 'normal' });
  await box.wang.post(`/tickets/${no}/answer`, { text: 'Press F5.' });
  await box.wang.post(`/tickets/${no}/close`);
  await deactivate('wang.fang');
  const { json } = await acme.post(`/tickets/${no}/reopen`, { reason: 'No.' });
  expect([json.state, json.assignee]).toEqual(['in-progress', undefined]);
});
