/** Request types, macros and saved views. */
import { scrub } from '@perennial/domain/platform/erasure/scrub';
import { termsOf } from '@perennial/domain/platform/erasure/terms';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { aBody } from '../../../testing/tenant.ts';
import { type Desk, openDesk } from './testing/desk.ts';

let desk: Desk;
let lead: Desk['li'];
let requestType: string;
const definition = {
  name: '批号追溯',
  type: 'question',
  fields: [
    { key: 'lot', label: '批号', required: true },
    { label: 'UDI' },
    { label: '数量', kind: 'number' },
    { key: 'expiry', label: '效期', kind: 'date' },
    { key: 'stage', label: '环节', kind: 'choice', choices: ['入库', '出库'] },
  ],
};

beforeAll(async () => {
  desk = await openDesk();
  lead = await desk.person('zhao.min', 'lead');
  requestType = (await lead.post('/request-types', definition)).json.no;
});
afterAll(() => desk.world.close());

const itemsOf = async (caller, path: string, field = 'no') =>
  (await caller.get(path)).json.items.map((one) => one[field]);
const kindsOf = (no: string) => itemsOf(lead, `/tickets/${no}/timeline`, 'kind');
const pathsOf = ({ json }) => json.errors?.map(({ path }) => path);
const recordOf = async (no: string) =>
  (await desk.world.store.tickets.get(desk.world.scopeOf('lead'), no)).record;

test('custom values are shown, searched and filtered within the reader’s rights, also in the archive', async () => {
  const no = await desk.acme.open({ requestType, fields: { lot: 'ZX2603', udi: '0106\u001d17' } });
  await desk.acme.open({ requestType, fields: { lot: 'other' } });
  expect((await desk.acme.get(`/tickets/${no}`)).json).toMatchObject({
    type: 'question',
    fields: { lot: 'ZX2603', udi: '0106 17' },
    fieldLabels: { lot: '批号' },
  });
  expect(await itemsOf(desk.acme, '/search?q=ZX2603')).toEqual([no]);
  const filtered = `/tickets?requestType=${requestType}&field=lot=ZX2603`;
  expect(await itemsOf(desk.acme, filtered)).toEqual([no]);
  await desk.world.store.tickets.flush({
    workflowId: `ticket/north/${no}`,
    runId: 'run',
    record: await recordOf(no),
    events: [],
    archive: true,
  });
  expect(await itemsOf(desk.acme, filtered)).toEqual([no]);
  expect(await itemsOf(desk.bohai, filtered)).toEqual([]);
  expect(await itemsOf(lead, '/tickets?field=udi=ZX2603')).toEqual([]);
});

test('every invalid value is named', async () => {
  const refused = async (over: object) => pathsOf(await desk.acme.post('/tickets', aBody(over)));
  const fields = { colour: 'red', 数量: '三', expiry: '2026-02-30', stage: '退货' };
  expect(await refused({ requestType, fields })).toEqual(
    ['colour', 'lot', '数量', 'expiry', 'stage'].map((key) => `/fields/${key}`),
  );
  expect(await refused({ requestType, fields: { lot: 'x'.repeat(201) } })).toEqual(['/fields/lot']);
  expect(await refused({ fields })).toEqual(['/requestType']);
  expect(await refused({ requestType, type: 'incident' })).toEqual(['/type']);
});

test.each([
  ['/name', { name: definition.name }],
  ['/requestKind', { requestKind: 'report' }],
  ['/fields', { fields: Array.from({ length: 21 }, (_, i) => ({ label: `f${i}` })) }],
  ['/fields/1/label', { fields: [{ label: 'Lot' }, { label: 'lot' }] }],
  ['/fields/0/choices', { fields: [{ label: 'Stage', kind: 'choice' }] }],
])('a request type is refused at %s', async (path, over) => {
  expect(pathsOf(await lead.post('/request-types', { ...definition, name: 'new', ...over }))).toEqual([path]);
});

test('staff edit the values; neither that nor disabling the request type changes the ticket’s type', async () => {
  const own = { ...definition, name: '单据' };
  const { no: type } = (await lead.post('/request-types', own)).json;
  const no = await desk.acme.open();
  await desk.li.post(`/tickets/${no}/set-fields`, { requestType: type, fields: { lot: 'A1', udi: '01' } });
  await lead.post(`/request-types/${type}/replace`, { ...own, active: false, reason: 'unused' });
  const { json } = await desk.li.post(`/tickets/${no}/set-fields`, { fields: { udi: '' } });
  expect([json.type, json.fields]).toEqual(['incident', { lot: 'A1' }]);
  expect(await itemsOf(desk.acme, '/request-types')).toEqual([requestType]);
  expect(pathsOf(await desk.acme.post('/tickets', aBody({ requestType: type })))).toEqual(['/requestType']);
});

test('of two agents who set the fields of one version at once, one is refused', async () => {
  const path = `/v1/tickets/${await desk.acme.open({ requestType, fields: { lot: 'A1' } })}`;
  const headers = { 'if-match': (await desk.world.as('lead', 'GET', path)).headers.get('etag') };
  const edits = [
    { lot: 'A1', udi: '01' },
    { lot: 'B2', udi: '' },
  ];
  const replies = await Promise.all(
    edits.map((fields) => desk.world.as('lead', 'POST', `${path}/set-fields`, { body: { fields }, headers })),
  );
  expect(replies.map(({ status }) => status).sort()).toEqual([200, 409]);
  const winner = replies.find(({ status }) => status === 200);
  expect((await desk.world.as('lead', 'GET', path)).json.fields).toEqual(winner.json.fields);
});

test('exports have the values, and a spreadsheet neither runs nor rounds them', async () => {
  const no = await desk.acme.open({ requestType, fields: { lot: '=1+1', udi: '06901234567892' } });
  const { text } = await lead.get('/ticket-export/table?field=udi=06901234567892');
  expect(
    text
      .trim()
      .split('\r\n')
      .map((line) => line.split(',').slice(-2)),
  ).toEqual([
    ['批号', 'UDI'],
    ["'=1+1", "'06901234567892"],
  ]);
  const exported = (await lead.get('/ticket-export')).json.items.find(({ id }) => id === no);
  const south = (method: string, path: string, body?: object) =>
    desk.world.as('otherLead', method, path, { body });
  const { json } = await south('POST', '/v1/tickets/import', { tickets: [exported] });
  expect((await south('GET', `/v1/tickets/${json.items[0].no}`)).json.fields.lot).toBe('=1+1');
});

test('a personal value can be erased: the audit chain holds only its commitment', async () => {
  const phone = '13800001111';
  const no = await desk.acme.open({ requestType, fields: { lot: 'A1' } });
  await desk.li.post(`/tickets/${no}/set-fields`, { fields: { udi: phone } });
  const { items } = await desk.world.store.audit.stream(desk.world.scopeOf('lead'), `ticket/${no}`, {
    limit: 9,
  });
  expect(items[1].action).toBe('ticket.fields-changed');
  expect(JSON.stringify(items[1].changes)).not.toContain(phone);
  const terms = termsOf({ names: [], emails: [], phones: [phone], handles: [] });
  expect(scrub(await recordOf(no), terms, 'erased').fields[1].text).toBe('erased');
});

const macro = async (actions: object) =>
  (await desk.li.post('/saved-replies', { title: 'Export', text: '{{requester}}: use Export', ...actions }))
    .json.no;

test('a macro answers, tags and assigns once, however often it is retried', async () => {
  const reply = await macro({ action: 'answer', tags: 'FAQ，导出', assignee: 'wang.fang' });
  const no = await desk.acme.open({ type: 'question' });
  const apply = () => desk.key.post(`/tickets/${no}/apply-reply`, { reply }, 'macro-key-1');
  await apply();
  expect((await apply()).json).toMatchObject({
    state: 'resolved',
    tags: ['faq', '导出'],
    assignee: 'wang.fang',
  });
  expect(await kindsOf(no)).toEqual(['opened', 'resolved', 'tagged', 'assigned']);
  expect((await desk.acme.get(`/tickets/${no}/timeline`)).text).toContain('Chen Jie: use Export');
  const { status, json } = await desk.li.post(`/saved-replies/${reply}`, {
    action: null,
    reason: 'text only',
  });
  expect([status, json.action]).toEqual([200, undefined]);
});

test('a saved reply that an earlier release sent as an update is not sent again by its retry', async () => {
  const no = await desk.acme.open();
  await desk.key.post(`/tickets/${no}/updates`, { text: 'Use Export' }, 'macro-key-2');
  const { status } = await desk.key.post(
    `/tickets/${no}/apply-reply`,
    { reply: await macro({}) },
    'macro-key-2',
  );
  expect([status, await kindsOf(no)]).toEqual([200, ['opened', 'update-posted']]);
});

test('a macro sends nothing unless all of its actions are possible', async () => {
  const no = await desk.acme.open({ impact: 'site', urgency: 'critical' });
  const apply = async (actions: object) =>
    desk.li.post(`/tickets/${no}/apply-reply`, { reply: await macro(actions) });
  expect((await apply({ action: 'answer', tags: 'faq' })).status).toBe(409);

  expect((await apply({ tags: 'x'.repeat(41) })).status).toBe(422);
  expect(await kindsOf(no)).toEqual(['opened']);
  await desk.li.post(`/tickets/${no}/triage`, { class: 'code' });
  expect((await apply({ action: 'hold' })).json.hold.on).toBe('customer');
});

test('a macro holds a new ticket and later answers it, without a cause class', async () => {
  const path = `/tickets/${await desk.acme.open({ impact: 'user', urgency: 'normal' })}`;
  const apply = async (action: string, seenSeq?: number) =>
    (await desk.li.post(`${path}/apply-reply`, { reply: await macro({ action }), seenSeq })).json;
  expect((await desk.li.post(`${path}/hold`, { on: 'customer', reason: 'Nothing was asked' })).status).toBe(
    409,
  );
  expect(await apply('hold')).toMatchObject({ state: 'waiting', turn: 'customer', assignee: 'li.wei' });
  expect((await desk.acme.post(`${path}/messages`, { text: '截图' })).json).toMatchObject({
    state: 'new',
    turn: 'reply',
  });
  expect((await apply('answer', 1)).code).toBe('ticket.writtenMeanwhile');
  expect((await desk.li.get(path)).json.type).toBe('incident');
  const answered = await apply('answer');
  expect(answered).toMatchObject({ state: 'resolved', type: 'incident', turn: 'customer' });
  expect(answered.class).toBeUndefined();
  expect((await desk.acme.post(`${path}/reopen`, { reason: '还是不行' })).json.turn).toBe('reply');
  expect((await desk.li.post(`${path}/hold`, { on: 'vendor', reason: '等补丁' })).json.turn).toBe('external');
  expect((await apply('hold')).turn).toBe('customer');
});

test('case and width matter neither in a filter nor in a number or date', async () => {
  const no = await desk.acme.open({
    requestType,
    fields: { lot: 'ＬT8.1', 数量: '１２。５', expiry: '２０２７－０１－０２' },
  });
  for (const filter of ['lot=lt8.1', 'lot=ｌｔ８．１', '数量=12.5', 'expiry=2027-01-02'])
    expect(await itemsOf(lead, `/tickets?field=${encodeURIComponent(filter)}`)).toEqual([no]);
  for (const filter of ['lot=lt8', 'lot=l...1'])
    expect(await itemsOf(lead, `/tickets?field=${filter}`)).toEqual([]);
});

test('a view is private until it is shared, and customers never see the team’s', async () => {
  const view = { name: 'P1', path: '/tickets', search: { level: ['P1'] } };
  const { no } = (await desk.li.post('/saved-views', view)).json;
  const seen = () => Promise.all([desk.li, desk.wang, desk.acme].map((one) => itemsOf(one, '/saved-views')));
  expect(await seen()).toEqual([[no], [], []]);
  expect((await lead.post(`/saved-views/${no}/delete`)).status).toBe(404);
  await desk.li.post('/saved-views', { ...view, shared: true });
  expect(await seen()).toEqual([[no], [no], []]);
  expect((await desk.wang.post(`/saved-views/${no}/delete`)).status).toBe(403);
  expect((await desk.acme.post('/saved-views', { ...view, shared: true })).status).toBe(403);
  expect(pathsOf(await desk.li.post('/saved-views', { ...view, path: '//example' }))).toEqual(['/path']);
  await lead.post(`/saved-views/${no}/delete`);
  expect(await seen()).toEqual([[], [], []]);
});

test.each([
  ['/saved-views', { path: '/' }],
  ['/request-types', { type: 'incident' }],
])('%s refuses the 51st', async (path, body) => {
  const add = (i: number) =>
    desk.world.as('otherLead', 'POST', `/v1${path}`, { body: { ...body, name: `n${i}` } });
  for (let i = 0; i < 50; i += 1) await add(i);
  expect((await add(50)).json.errors).toMatchObject([
    { code: 'tooMany', message: expect.stringContaining('50') },
  ]);
});
