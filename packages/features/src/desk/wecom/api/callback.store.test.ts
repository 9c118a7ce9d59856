import {
  callbackOf,
  clickOf,
  corp,
  fieldOfReply,
  urlCheckOf,
} from '@perennial/testkit/channels/fake-wecom/callbacks';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openProviderWorld, type ProviderWorld, vendor } from '../../../testing/provider-world.ts';
import { handleClick } from './click.ts';

let w: ProviderWorld;

beforeAll(async () => {
  w = await openProviderWorld();
  await w.setUp(w.wecom.channels.app, { ...w.wecom.channels.app, id: 'off', enabled: false });
  await w.addPerson('gone', { contacts: { wecom: 'gone' } }, 'agent');
  await w.store.identity.activation.deactivate(vendor, 'gone', 'left');
  await w.addPerson('no-role', { contacts: { wecom: 'no-role' } });
  await w.addPerson('auditor', { contacts: { wecom: 'auditor' } }, 'auditor');
  for (const id of ['twin', 'twin2']) await w.addPerson(id, { contacts: { wecom: 'twin' } }, 'agent');
});
afterAll(() => w.close());

const openP3 = () => w.open({ urgency: 'low' });
const isAcknowledged = async (no: string) => (await w.ticket(no))?.milestones.acknowledgedAt !== undefined;
const click = async (user: string, key: string) =>
  fieldOfReply((await w.post(clickOf(user, key, w.clock.now))).text, 'ReplaceName');

test("WeCom's check of the URL gets the bare text back", async () => {
  const { status, text } = await w.as(
    undefined,
    'GET',
    `/hooks/wecom/north/app${urlCheckOf('4711', w.clock.now)}`,
  );
  expect([status, text]).toEqual([200, '4711']);
});

test('a callback with the wrong token, key, company, app, age or URL changes nothing', async () => {
  const no = await openP3();
  const made = (other: Partial<typeof corp>, ago = 0) =>
    clickOf('ann', `ticket:${no}`, w.clock.now - ago, other);
  const refused = [
    made({ token: 'other' }),
    made({ encodingAesKey: corp.encodingAesKey.toUpperCase() }),
    made({ corpId: 'other' }),
    made({ agentId: 7 }),
    made({}, 301_000),
    { ...made({}), body: 'not XML' },
    { ...made({}), query: '' },
  ];
  for (const callback of refused) expect((await w.post(callback)).status).toBe(401);
  for (const channel of ['off', 'missing', '../south/app'])
    expect((await w.post(made({}), channel)).status).toBe(404);
  expect(await isAcknowledged(no)).toBe(false);
});

test('a click acknowledges once: its replay reaches no workflow, but the retry of a failed one does', async () => {
  const no = await openP3();
  const callback = clickOf('ann', `ticket:${no}`, w.clock.now);
  const { answer } = w.flow;
  w.flow.answer = () => Promise.reject(new Error('unavailable'));
  expect((await w.post(callback)).status).toBe(500);
  w.flow.answer = answer;
  expect(fieldOfReply((await w.post(callback)).text, 'ReplaceName')).toBe('Acknowledged');
  expect(w.given.at(-1)?.envelope).toMatchObject({
    name: 'acknowledge',
    actor: { id: 'ann', role: 'agent' },
  });
  expect(await w.post(callback)).toMatchObject({ status: 200, text: '' });
  expect(await click('bob', `ticket:${no}`)).toBe('Acknowledged');
  expect(w.given).toHaveLength(2);
});

test('a click does not wait for a slow workflow, and does not claim that it has answered', async () => {
  const urls = { self: '', namespace: '' };
  const stalled = { ...w.deps, urls, clickWaitMs: 0, command: () => new Promise(() => {}) };
  expect(await handleClick(stalled, vendor, 'ann', `ticket:${await openP3()}`)).toBeUndefined();
});

test.each(['stranger', 'gone', 'no-role', 'auditor', 'twin'])('%s cannot acknowledge', async (user) => {
  const no = await openP3();
  expect(await click(user, `ticket:${no}`)).toMatch(/Not permitted|无权确认/);
  expect(await isAcknowledged(no)).toBe(false);
});

test('no other key does anything', async () => {
  const no = await openP3();
  const before = w.given.length;
  for (const key of [`approve:${no}`, 'sign:A-1001', 'ticket:T-9999', 'paging:none', ''])
    expect(await click('ann', key)).toBe('Use the console');
  expect(w.given).toHaveLength(before);
});

test('a text to the app is stored once, by its MsgId; a picture is answered with what to do', async () => {
  const message = { FromUserName: 'ann', AgentID: corp.agentId, MsgId: '4561255354251345929' };
  for (let i = 0; i < 2; i += 1)
    await w.post(callbackOf({ ...message, MsgType: 'text', Content: '批准 A-1001' }, w.clock.now));
  expect((await w.store.inbound.lease(9)).map((one) => one.message)).toMatchObject([
    { externalId: message.MsgId, text: '批准 A-1001', from: { address: 'ann', verified: true } },
  ]);
  const { text } = await w.post(callbackOf({ ...message, MsgType: 'image' }, w.clock.now));
  expect(fieldOfReply(text, 'Content')).toContain('only text');
});

const text = { key: 'k', tenant: 'north', subject: 's', text: 't', thread: '' };

test('a withdrawn token is renewed, and a member whom WeCom cannot reach is a final failure', async () => {
  await w.senders.wecom.deliver({ ...text, to: 'ann' });
  w.wecom.withdrawToken();
  await w.senders.wecom.deliver({ ...text, to: 'bob' });
  expect(w.wecom.messages.map(({ to }) => to)).toEqual(['ann', 'bob']);
  for (const to of ['stranger', '@all', 'ann|bob'])
    await expect(w.senders.wecom.deliver({ ...text, to })).rejects.toMatchObject({ retryable: false });
});

test('the test buttons pass, or say what to correct without showing a secret', async () => {
  const { app, kf, robot } = w.wecom.channels;
  const { sms, voice } = w.aliyun.channels;
  const tested = async (channel: Parameters<ProviderWorld['setUp']>[0], settings = {}, credentials = {}) => {
    await w.setUp({
      ...channel,
      id: 'tested',
      settings: { ...channel.settings, ...settings },
      credentials: { ...channel.credentials, ...credentials },
    });
    return (await w.as('administrator', 'POST', '/v1/channels/tested/test')).text;
  };
  for (const channel of [app, kf, robot]) expect(await tested(channel)).toContain('passed');
  for (const channel of [sms, voice])
    expect(await tested(channel, { testPhone: '13900000000' })).toContain('passed');
  expect(await tested(app, {}, { secret: 'x' })).toContain('The secret is wrong');
  const inChinese = await w.as('administrator', 'GET', '/v1/channels', {
    headers: { 'accept-language': 'zh-CN' },
  });
  expect(inChinese.text).toContain('企业微信错误 40001：Secret 错误。');
  expect(await tested(app, { agentId: 1 })).toContain('The agent ID is wrong');
  expect(await tested(kf, { openKfId: 'x' })).toContain(corp.openKfId);
  expect(await tested(robot, {}, { key: 'x' })).toContain('key is wrong');
  expect(await tested(sms)).toContain('Nothing was sent');
  expect(await tested(sms, { testPhone: '13900000001' }, { accessKeySecret: 'x' })).toContain(
    'SignatureDoesNotMatch',
  );
  expect(await tested(voice, { testPhone: '123' })).toContain('not a phone number');
  const notAllowed = await tested(app, { apiUrl: w.wecom.url.replace('127.0.0.1', 'localhost') });
  expect(notAllowed).toContain('PERENNIAL_WEBHOOK_ALLOW');
  expect(notAllowed).not.toContain(corp.secret);
  await w.store.channels.remove(vendor, 'tested', 'test');
});

test('people choose their own channel, among those that can reach them', async () => {
  const { secret } = await w.store.keys.create(vendor, {
    role: 'agent',
    person: 'ann',
    name: 'ann',
    expiresAt: w.clock.now + 1,
  });
  const choose = (channel: string) =>
    w.as(undefined, 'POST', '/v1/me/preferred-channel', {
      body: { channel },
      headers: { authorization: `Bearer ${secret}` },
    });
  expect((await choose('sms')).status).toBe(422);
  expect((await choose('wecom')).json).toEqual({ channel: 'wecom', available: ['email', 'wecom'] });
  expect(await w.store.registers.get(vendor, 'people', 'ann')).toMatchObject({
    preferredChannel: 'wecom',
    contacts: { wecom: 'Ann' },
  });
});
