/** What a ticket knows about its site, module, impact and data, and how that is answered and corrected. */
import { outageToken } from '@perennial/channels/email/trace';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { openInbox } from './testing/inbox.ts';

const hour = 3_600_000;
const master = Buffer.alloc(32, 7);
const box = await openInbox(() => ({ master }));
const { store, clock, scopeOf, app } = box.world;
const lead = scopeOf('lead');
const sms = { id: 'sms', kind: 'aliyun-sms', name: 'SMS', enabled: true, settings: {}, credentials: {} };
await store.channels.put(scopeOf('administrator'), sms);
const sites = (await store.registers.list(lead, 'sites', { limit: 9 })).items;
const [first, bohai] = ['acme', 'bohai'].map((id) => sites.find(({ customer }) => customer === id));
await box.put('groups', { id: 'accounts', name: 'Accounts' });
await box.put('modules', {
  id: 'finance',
  name: '财务管理',
  ownerGroup: 'accounts',
  numberPatterns: ['AP-####'],
});
const modules = ['inventory', 'finance'];
await box.put(
  'sites',
  { ...first, name: '康泰苏州工厂', modules },
  { id: 'cd', customer: 'acme', name: '康泰成都仓库', modules },
);
beforeEach(() => {
  clock.now += 3 * hour;
});
afterAll(() => box.world.close());

const mailed = async (subject, text = '', over = {}) =>
  box.ticket((await box.receive({ subject, text, ...over })).ticket);
const pages = async ({ no }) => (await store.pagings.list(lead, { kind: 'ticket', id: no })).length;
const command = ({ no }, name, body) => box.li.post(`/tickets/${no}/${name}`, body);
const click = ({ no }, body) =>
  app.request(`/hooks/outage/north/${outageToken(master, 'north', no)}`, { method: 'POST', body });
const firstClock = async ({ no }) =>
  (await box.ticket(no)).clocks
    .toSorted((a, b) => Date.parse(a.dueAt) - Date.parse(b.dueAt))
    .find(({ kind, state }) => kind === 'sla' && state !== 'cancelled');

test('each value says where it came from, and corrections of guesses are counted', async () => {
  const blocked = await mailed(
    '财务模块整个打不开',
    '今天早上开始财务模块所有人都进不去，月结做不了，其他模块正常。',
  );
  expect(blocked).toMatchObject({
    site: first.id,
    module: 'finance',
    impact: 'module',
    level: 'P1',
    sources: { site: 'unknown', module: 'inferred', impact: 'inferred', dataScope: 'unknown' },
  });
  const numbered = await mailed('成都的 AP-0031 金额不对');
  expect(numbered).toMatchObject({
    site: 'cd',
    module: 'finance',
    context: { dataScope: 'AP-0031' },
    sources: { site: 'inferred', impact: 'unknown', dataScope: 'inferred' },
  });
  await command(numbered, 'triage', { class: 'data', site: 'cd', module: 'inventory' });
  await command(blocked, 'priority', { level: 'P3', reason: 'one browser' });
  const counts = Object.groupBy((await box.li.get('/ticket-guesses')).json.items, ({ kind }) => kind);
  expect(counts).toMatchObject({
    site: [{ confirmed: 1, unchecked: 0 }],
    module: [{ correctedByStaff: 1, unchecked: 1 }],
    outage: [{ correctedByStaff: 1 }],
  });
});

test('only stated sites suppress a page, and a report that is moved elsewhere pages then', async () => {
  const stated = () => mailed('系统挂了', '', { intent: { kind: 'open', site: first.id } });
  const reports = [
    await mailed('苏州系统挂了'),
    await stated(),
    await mailed('系统挂了'),
    await mailed('苏州系统挂了'),
  ];
  expect(await Promise.all(reports.map(pages))).toEqual([1, 1, 1, 1]);
  expect(reports[2].linked).toBeUndefined();
  const repeat = await stated();
  expect(await pages(repeat)).toBe(0);
  await command(repeat, 'correct', { site: 'cd' });
  expect(await pages(repeat)).toBe(1);
});

test('the requester answers by the link and can change an answer, until staff correct it', async () => {
  const ticket = await mailed('标签是空白的');
  clock.now += 5 * hour;
  for (const body of [`site=${first.id}`, 'site=cd', 'module=finance', 'impact=module'])
    expect((await click(ticket, body)).status).toBe(200);
  expect(await box.ticket(ticket.no)).toMatchObject({
    site: 'cd',
    group: 'accounts',
    level: 'P1',
    sources: { site: 'stated' },
  });
  expect([Date.parse((await firstClock(ticket)).dueAt), await pages(ticket)]).toEqual([clock.now + hour, 1]);
  expect((await click(ticket, `site=${bohai.id}`)).status).toBe(422);

  await command(ticket, 'correct', { site: first.id });
  expect((await click(ticket, 'site=cd')).status).toBe(422);
  for (const body of [{ site: 'cd' }, { title: 'Mine' }])
    expect((await box.world.as('acme', 'POST', `/v1/tickets/${ticket.no}/correct`, { body })).status).toBe(
      403,
    );
  await command(ticket, 'priority', { level: 'P3', reason: 'one printer' });
  expect(Date.parse((await firstClock(ticket)).dueAt)).toBe(Date.parse(ticket.openedAt) + 24 * hour);
});

test.each([
  ['merge', (into) => ({ into })],
  ['cancel', () => ({ reason: 'a mistake' })],
  ['priority', () => ({ level: 'P3', reason: 'one printer' })],
  ['correct', () => ({ site: 'cd' })],
])('after %s on the report that paged, the next one pages', async (name, bodyOf) => {
  const report = () => mailed('系统挂了', '', { intent: { kind: 'open', site: first.id } });
  const [paged, ...others] = [await report(), await report(), await report()];
  await command(paged, name, bodyOf(others[0].no));
  expect(await Promise.all(others.map(pages))).toEqual([1, 0]);
});

test('refiling ends the sender’s link to the wrong customer, and a quote of the old ticket is folded', async () => {
  const address = 'stranger@example.org';
  const text = '标签打印出来全是空白的，换了打印机也一样。';
  const { id } = await box.receive({ address, text });
  const { ticket: no } = (await box.li.post(`/inbound/${id}/adopt`, { customer: 'acme', remember: true }))
    .json;
  await command({ no }, 'refile', {
    site: bohai.id,
    requester: { name: '周', email: address },
    messages: [],
  });
  expect((await box.receive({ address, subject: '查询', text: '' })).outcome).toBe('triage');
  expect((await box.receive({ address, thread: no, text: `还是这样\n\n> ${text}` })).text).toBe('还是这样');
});

test('a merge keeps the other site’s subscribers among those who get a reply', async () => {
  const contacts = [{ name: '经理', email: 'manager@acme.example', subscribed: true }];
  await box.put('sites', { ...(await store.registers.get(lead, 'sites', 'cd')), contacts });
  const [target, duplicate] = [await mailed('苏州的标签是空白的'), await mailed('成都的标签是空白的')];
  expect([target, duplicate].map(({ replyReaders }) => replyReaders.includes('经理'))).toEqual([false, true]);
  await command(duplicate, 'merge', { into: target.no });
  expect((await box.ticket(target.no)).replyReaders).toContain(contacts[0].email);
});

test('a requester can take back the level that their answer gave, and no other', async () => {
  for (const [subject, level] of [
    ['标签是空白的', 'P3'],
    ['系统挂了', 'P1'],
  ]) {
    const ticket = await mailed(subject);
    for (const impact of ['module', 'user']) await click(ticket, `impact=${impact}`);
    expect(await box.ticket(ticket.no)).toMatchObject({ level, urgency: ticket.urgency });
  }
});

test('a correction is recorded with the old values, and keeps the level and a breach', async () => {
  const ticket = await mailed('系统挂了', '所有人都登不上，批号 B261201');
  clock.now += 2 * hour;
  const requester = { name: '李静', email: 'li.jing@acme.example' };
  const values = { title: '密码过期', requester, module: 'finance', impact: 'user', urgency: 'low' };
  const { json } = await command(ticket, 'correct', { ...values, dataScope: '' });
  expect(json).toMatchObject({ ...values, level: 'P1' });
  expect([json.context.dataScope, (await firstClock(ticket)).state]).toEqual([undefined, 'breached']);
  const event = (await box.timeline(ticket.no)).find(({ kind }) => kind === 'corrected');
  expect(event.changes).toContainEqual({ path: '/title', old: '系统挂了', new: '密码过期' });
  expect((await command(ticket, 'correct', { reason: 'nothing' })).status).toBe(422);
  expect((await command(ticket, 'correct', { site: bohai.id })).json.detail).toContain('Refile');
});

test('a ticket returns to the queue', async () => {
  const ticket = await mailed('标签是空白的');
  for (const body of [{ assignee: '-' }, { assignee: null }, { group: 'accounts' }]) {
    await command(ticket, 'assign', { assignee: 'li.wei' });
    const { status, json } = await command(ticket, 'assign', body);
    expect([status, json.assignee]).toEqual([200, undefined]);
  }
});

test('a merge fills what is empty, and shows what differs', async () => {
  const target = await mailed('标签是空白的');
  for (const lot of ['B1001', 'B1002'])
    await command(await mailed(`批号 ${lot} 的标签`), 'merge', { into: target.no });
  expect((await box.ticket(target.no)).context.dataScope).toBe('B1001');
  expect((await box.timeline(target.no)).at(-1).data.dataScope).toBe('B1002');
});

test('a refiled ticket keeps its time, its response and only the picked messages', async () => {
  const old = await mailed('系统挂了', '从今早开始');
  const nextSteps = [{ what: 'Check', owner: 'Li', by: new Date(clock.now + 99 * hour).toISOString() }];
  await command(old, 'respond', { plan: 'We restore the label template', none: 'No risk', nextSteps });
  await command(old, 'updates', { text: 'Acme had this in May' });
  await command(old, 'updates', { text: 'Template 7', visibility: 'internal' });
  await box.receive({ thread: old.no, text: '还是空白' });
  clock.now += 8 * 24 * hour;
  const messages = (await box.timeline(old.no))
    .filter(({ kind }) => /opened|responded|note|message/.test(kind))
    .map(({ seq }) => seq);
  const requester = { name: '赵强', email: 'zhao@bohai.example' };
  const refile = (over = {}) => command(old, 'refile', { site: bohai.id, requester, messages, ...over });
  for (const over of [{ site: 'nowhere' }, { site: old.site }, { messages: [99] }, { requester: undefined }])
    expect((await refile(over)).status).toBe(422);
  expect((await box.ticket(old.no)).state).toBe('responded');

  const { json: ticket } = await refile();
  expect(ticket).toMatchObject({ customer: 'bohai', description: '从今早开始', assignee: 'li.wei' });
  expect([Date.parse(ticket.openedAt), (await firstClock(ticket)).state]).toEqual([
    Date.parse(old.openedAt),
    'met',
  ]);
  const texts = (await box.timeline(ticket.no)).filter(({ data }) => data.text);
  expect(texts.map(({ visibility, data }) => `${visibility} ${data.text}`)).toEqual([
    'internal Template 7',
    'public 还是空白',
  ]);
  expect(await box.ticket(old.no)).toMatchObject({ state: 'cancelled', refiledAs: ticket.no });
  expect([(await refile()).json.no, (await refile({ site: 'cd' })).status]).toEqual([ticket.no, 422]);
  expect((await box.receive({ thread: old.no, address: requester.email })).ticket).toBe(ticket.no);
  expect((await box.receive({ thread: old.no })).ticket).not.toBe(ticket.no);
});

test('the level can be read before a ticket is sent', async () => {
  const { json } = await box.li.get('/ticket-level?site=cd&module=finance&impact=module&urgency=critical');
  expect([json.level, Date.parse(json.dueAt)]).toEqual(['P1', clock.now + hour]);
});

test('a site is guessed among those that have a contract', async () => {
  const { version: _, ...contract } = await store.contracts.get(lead, 'acme-2026');
  await store.contracts.put(
    lead,
    { ...contract, sites: ['cd'] },
    { reason: 'only the warehouse', effectiveFrom: clock.now },
  );
  expect(await mailed('打印不出来')).toMatchObject({ site: 'cd', sources: { site: 'unknown' } });
});

test('the link offers a site’s contact only the sites that list them', async () => {
  const email = 'plant@acme.example';
  const own = ['east', 'west'].map((id) => ({
    id,
    customer: 'acme',
    name: `${id} plant`,
    contacts: [{ name: '赵工', email }],
  }));
  await box.put('sites', ...own);
  const ticket = await mailed('标签是空白的', '', { from: { address: email, verified: true } });
  const page = await (await click(ticket, '')).text();
  expect(page).toContain('west plant');
  expect(page).not.toContain('康泰');
  expect((await click(ticket, 'site=cd')).status).toBe(422);
});
