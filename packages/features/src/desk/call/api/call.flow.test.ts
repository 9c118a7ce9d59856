import { randomUUID } from 'node:crypto';
import { inboundContract } from '@perennial/testkit/channels/inbound-contract';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Inbox, openInbox } from '../../inbound/api/testing/inbox.ts';
import { ctiToken } from '../../inbound/testing/access-cases.ts';

let box: Inbox;
let foreignTicket = '';
const admin = (method, path, body?) => box.world.as('administrator', method, `/v1/channels${path}`, { body });
const pbx = { kind: 'cti', name: 'PBX', credentials: { token: ctiToken } };

beforeAll(async () => {
  box = await openInbox();
  await admin('PUT', '/pbx', pbx);
  foreignTicket = await box.bohai.open({ site: 'bohai-tianjin', title: 'Only for Bohai' });
});
afterAll(() => box.world.close());

const hook = (call, path = `north/pbx/${ctiToken}`) =>
  box.world.as(undefined, 'POST', `/hooks/cti/${path}`, call);
const aCall = (from = '02155550101', callId = randomUUID()) => {
  box.world.clock.now += 1_000;
  return (event, more = {}) => hook({ body: { event, callId, direction: 'in', from, to: '4001', ...more } });
};
const newest = async () => (await box.li.get('/calls')).json.items[0];
const waiting = async () => (await box.li.get('/inbound?outcome=triage&channel=phone')).json.items;

const logged = new Map();
inboundContract('the phone', () => ({
  channel: 'phone',
  store: box.world.store,
  tenant: 'north',
  customer: 'acme',
  foreignTicket,
  submit: async ({ id, text, from }) => {
    const report = aCall(from === 'known' ? undefined : '13900000000', id);
    if (from === 'unknown') return report('hangup', { cause: 'noAnswer' });
    await report('answer');
    if (!logged.has(id)) logged.set(id, (await newest()).id);
    return box.li.post(`/calls/${logged.get(id)}/log`, { customer: 'acme', text });
  },
}));

test('the agent sees the caller with their open tickets, and logs the call on one', async () => {
  const no = await box.acme.open();
  const report = aCall();
  await report('newCall', { user: ['Li Wei', 'Wang Fang'], queue: 'support' });
  const [live] = (await box.li.get('/calls?live=true')).json.items;
  expect(live).toMatchObject({ state: 'ringing', callers: [{ name: '王芳', customer: 'acme' }] });
  expect(live.callers[0].tickets[0]).toMatchObject({ no, state: 'new', due: { clock: 'response' } });
  expect(JSON.stringify(live)).not.toContain('Only for Bohai');

  await report('answer', { user: 'li.wei' });
  const log = (body) => box.li.post(`/calls/${live.id}/log`, body);
  expect((await log({ ticket: no })).status).toBe(422);
  expect((await log({ ticket: no, text: 'It is lot 7' })).json.outcome).toBe('appended');
  expect((await log({ ticket: no, text: 'again' })).json.code).toBe('inbound.handled');
  expect((await box.timeline(no)).at(-1)).toMatchObject({
    actor: { id: 'li.wei' },
    data: { channel: 'phone', from: '王芳', text: 'It is lot 7' },
  });
});

test('events in any order, each twice, leave no call-back task for an answered call', async () => {
  const before = await waiting();
  for (const order of ['nah', 'nha', 'anh', 'ahn', 'hna', 'han']) {
    const report = aCall();
    for (const letter of `${order}${order}`)
      await report({ n: 'newCall', a: 'answer', h: 'hangup' }[letter], { cause: 'normalClearing' });
    expect((await newest()).state, order).toBe('ended');
  }
  expect(await waiting()).toEqual(before);
});

test('a missed call becomes a call-back task with a clock, which logging the call ends', async () => {
  const raw = new URLSearchParams({
    event: 'hangup',
    callId: '1.2',
    direction: 'in',
    from: '+862155550101',
    to: '4001',
    cause: 'busy',
  }).toString();
  box.world.clock.now += 1_000;
  for (const _ of [1, 2]) await hook({ raw, type: 'application/x-www-form-urlencoded' });
  const tasks = (await waiting()).filter(({ sender }) => sender?.customer === 'acme');
  expect(tasks).toMatchObject([{ triage: { reason: 'missedCall' } }]);
  expect(Date.parse(tasks[0].triage.dueAt)).toBe(box.world.clock.now + 30 * 60_000);
  const { ticket } = (
    await box.li.post(`/calls/${(await newest()).id}/log`, { customer: 'acme', text: '系统挂了' })
  ).json;
  expect(await box.ticket(ticket)).toMatchObject({ level: 'P1', channel: 'phone', openedBy: 'li.wei' });
  expect((await waiting()).map(({ id }) => id)).not.toContain(tasks[0].id);
});

test('a number that is missed twice has one task, which an answered call ends; withheld numbers stay apart', async () => {
  const before = (await waiting()).length;
  for (const from of ['13700000001', '+8613700000001', 'anonymous', 'anonymous'])
    await aCall(from)('hangup', { cause: 'noAnswer' });
  expect(await waiting()).toHaveLength(before + 3);
  for (const from of ['13700000001', 'anonymous']) await aCall(from)('answer');
  expect(await waiting()).toHaveLength(before + 2);
});

test.each([
  ['0512-66660001-802', '051266660001', 1],
  ['(0512)6666 0002 分机 12', '051266660002', 1],
  ['13800002222/13800003333', '13800003333', 1],
  ['手机 13800002222 座机 0512-66660005', '+8651266660005', 1],
  ['0512-66660003', '66660003', 1],
  ['66660004', '051266660004', 1],
  ['0512-66660003', '02866660003', 0],
  ['13866660003', '66660003', 0],
  ['0512-66660001-802', '802', 0],
])('the entry %s and a call from %s suggest %i caller', async (phone, from, count) => {
  const { store, scopeOf } = box.world;
  const customer = await store.registers.get(scopeOf('lead'), 'customers', 'bohai');
  await store.registers.put(
    scopeOf('lead'),
    'customers',
    [{ ...customer, contacts: [{ name: '李娜', phone }] }],
    'new number',
  );
  await aCall(from)('newCall');
  expect((await newest()).callers).toHaveLength(count);
});

test('a wrong token or vendor is refused, and a malformed event shows in the channel’s health', async () => {
  const body = { event: 'ringing' };
  for (const path of ['north/pbx/wrong', `south/pbx/${ctiToken}`])
    expect((await hook({ body }, path)).status).toBe(401);
  expect((await hook({ body })).status).toBe(422);
  expect((await admin('POST', '/pbx/test')).json).toMatchObject({
    result: 'failed',
    error: expect.stringContaining('/event'),
  });
  await aCall('anonymous')('newCall');
  expect((await admin('POST', '/pbx/test')).json).toEqual({ result: 'passed' });
  expect(await newest()).toMatchObject({ number: '', callers: [] });
});

test('credentials are never returned, stay when left out, and are not sent to a new host', async () => {
  expect((await admin('PUT', '/second', pbx)).status).toBe(201);
  expect((await admin('POST', '/second/test')).json.result).toBe('inconclusive');
  expect(
    (await admin('PUT', '/second', { kind: 'cti', name: 'Renamed', enabled: false, reason: 'off' })).status,
  ).toBe(200);
  const { store, scopeOf } = box.world;
  expect((await store.channels.open({ tenant: 'north', id: 'second' })).credentials).toEqual(pbx.credentials);
  expect((await hook({ body: {} }, `north/second/${ctiToken}`)).status).toBe(401);
  const trail = await store.audit.stream(scopeOf('lead'), 'channel/second', { limit: 9 });
  expect(JSON.stringify([trail, (await admin('GET', '')).json])).not.toContain(ctiToken);

  const settings = { address: 'desk@vendor.example', host: 'imap.vendor.example', user: 'desk' };
  await admin('PUT', '/mail', {
    kind: 'imap',
    name: 'Mail',
    enabled: false,
    settings,
    credentials: { password: 'secret' },
  });
  await admin('PUT', '/mail', {
    kind: 'imap',
    name: 'Mail',
    enabled: false,
    settings: { ...settings, host: 'other.example' },
    reason: 'moved',
  });
  const mailbox = await store.channels.open({ tenant: 'north', id: 'mail' });
  expect([mailbox.settings.host, mailbox.credentials.password]).not.toEqual(['other.example', 'secret']);
});
