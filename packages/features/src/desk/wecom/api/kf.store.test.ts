/** WeChat customer service: from the callback to the inbound port, and the way back. */

import { wecomApi } from '@perennial/channels/wecom/api';
import { notify } from '@perennial/store/platform/notification/notify';
import { releaseDatabases } from '@perennial/testkit/stack/fresh';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openProviderWorld, type ProviderWorld, vendor } from '../../../testing/provider-world.ts';
import { drainInbound } from '../../inbound/actions/drain.ts';
import { kfSyncWork } from '../actions/kf-sync.ts';

const [minute, hour] = [60_000, 3_600_000];
const user = 'wmAbC-1';
const gif = Buffer.from('R0lGODlhAQABAAAAACwAAAAAAQABAAACAkQBADs=', 'base64');
let w: ProviderWorld;
let work: () => Promise<boolean>;

/** As a newly started process. */
const start = (holder: string, store = w.store) =>
  kfSyncWork({ ...w.deps, store, holder, api: wecomApi(w.allow, w.deps.now) });

afterEach(releaseDatabases);
beforeEach(async () => {
  w = await openProviderWorld();
  await w.setUp(w.wecom.channels.app, w.wecom.channels.kf);
  work = start('first');
});
afterEach(() => w.close());

const syncAfter = async (ms = 0): Promise<void> => {
  w.clock.now += ms;
  while (await work());
};
const stored = async () => {
  while (await drainInbound(w.deps));
  return (await w.store.inbound.list(vendor, { limit: 50 })).items.toSorted(
    (a, b) => a.receivedAt - b.receivedAt,
  );
};
const texts = async () => (await stored()).map(({ text }) => text);
const say = async (said: Parameters<typeof w.wecom.kf.write>[1], channel = 'kf'): Promise<void> => {
  w.clock.now += 1_000;
  expect((await w.post(w.wecom.kf.write(user, said), channel)).status).toBe(200);
};
const answer = (key: string) =>
  w.senders['wecom-kf'].deliver({
    key,
    tenant: 'north',
    to: user,
    locale: 'en',
    subject: '',
    text: key,
    thread: '',
  });

test('text, pictures and files arrive in order across empty pages; what cannot be read waits for a person', async () => {
  await say({ text: '出库单为空' }, 'app');
  const firstAt = w.clock.now;
  w.wecom.kf.addEmptyPages(2);
  await say({ file: gif, name: '截图.gif', type: 'image' });
  await say({ file: Buffer.from('{"errcode":1}'), name: 'log.json', type: 'file' });
  await say({ raw: { msgtype: 'miniprogram', miniprogram: {} } });
  await say({ raw: { msgtype: 'image', image: { media_id: 'expired' } } });
  await say({ raw: { msgtype: 'text', text: 7 } });
  await say({ raw: { origin: 5, msgtype: 'text', text: { content: 'from staff' } } });
  await syncAfter(minute);
  const unreadable = { triage: { reason: 'unreadable' } };
  expect(await stored()).toMatchObject([
    {
      text: '出库单为空',
      receivedAt: firstAt,
      from: { address: user, name: `微信 ${user}`, verified: true },
    },
    { attachments: [{ name: '截图.gif', type: 'image/gif' }] },
    { attachments: [{ name: 'log.json' }] },
    unreadable,
    unreadable,
    unreadable,
  ]);
  expect(w.wecom.calls.filter(({ errcode }) => errcode !== 0)).toEqual([
    { path: 'media/get', errcode: 40007 },
  ]);
});

test('messages of the same second keep their order', async () => {
  for (const text of 'abc') await w.post(w.wecom.kf.write(user, { text }), 'kf');
  await syncAfter(1_000);
  expect((await texts()).join('')).toBe('abc');
});

test('a kill between callback and sync, or between fetch and store, loses and doubles nothing', async () => {
  await syncAfter();
  await say({ text: 'one' });
  work = start('first', {
    ...w.store,
    inbound: { ...w.store.inbound, accept: () => Promise.reject(new Error('killed')) },
  });
  await syncAfter();
  await say({ text: 'two' });
  work = start('second');
  await syncAfter();
  expect(await texts()).toEqual([]);
  await syncAfter(16_000);
  expect(await texts()).toEqual(['one', 'two']);
});

test('a message whose callback is lost, or that arrives during an outage of an hour, is fetched later', async () => {
  await syncAfter();
  w.wecom.kf.write(user, { text: 'unannounced' });
  await syncAfter(5 * minute);
  w.wecom.state.isDown = true;
  await say({ text: 'during the outage' });
  const sentAt = w.clock.now;
  for (let i = 0; i < 12; i += 1) await syncAfter(5 * minute);
  expect((await w.store.channels.enabled('wecom-kf'))[0]?.health.error).toContain('502');
  w.wecom.state.isDown = false;
  await syncAfter(minute);
  expect(await stored()).toMatchObject([
    { text: 'unannounced' },
    { text: 'during the outage', receivedAt: sentAt },
  ]);
});

test('a file that keeps failing is retried, and then no longer holds up the account', async () => {
  w.wecom.faults.set('media/get', -1);
  await say({ file: gif, name: 'a.gif', type: 'image' });
  await say({ text: 'behind it' });
  await syncAfter();
  expect(await texts()).toEqual([]);
  for (let i = 0; i < 5; i += 1) await syncAfter(minute);
  expect(await texts()).toEqual(['[image]', 'behind it']);
});

test('five messages go out in order, the last says so, and WeCom is never asked for a sixth or after 48 hours', async () => {
  await say({ text: 'hello' });
  await syncAfter();
  await Promise.all(['1', '2', '2', '3', '4', '5'].map(answer));
  expect(w.wecom.kf.sent.map(({ text }) => text)).toEqual([
    '1',
    '2',
    '3',
    '4',
    expect.stringMatching(/^5\n.*write again/),
  ]);
  await expect(answer('6')).rejects.toMatchObject({ retryable: false, errcode: 95001 });
  await say({ text: 'more' });
  await syncAfter();
  await answer('6');
  w.clock.now += 48 * hour;
  await expect(answer('7')).rejects.toMatchObject({ retryable: false, errcode: 95002 });
  expect(w.wecom.calls.filter(({ errcode }) => errcode === 95001 || errcode === 95002)).toEqual([]);
});

test('a failure that is reported later falls back to email; without email it shows on the ticket and waits for the customer', async () => {
  const no = await w.open({ urgency: 'low' });
  await say({ text: 'hello' });
  await syncAfter();
  const replyTo = { channel: 'wecom-kf', address: user } as const;
  const deliveries = notify({
    id: 'n',
    tenant: 'north',
    event: 'responded',
    audience: 'requester',
    about: no,
    now: w.clock.now,
    text: () => ({ subject: '', text: '' }),
    to: [
      { id: 'a', locale: 'en', replyTo, contacts: { email: 'a@acme.example' } },
      { id: 'b', locale: 'en', replyTo, contacts: {} },
    ],
  });
  await w.store.deliveries.queue(deliveries);
  for (const { id } of deliveries) {
    await answer(id);
    await w.store.deliveries.sent(id, w.clock.now);
  }
  for (const sent of w.wecom.kf.sent) await w.post(w.wecom.kf.fail(sent, 10), 'kf');
  await syncAfter();
  await stored();
  const states = async () =>
    (await w.store.deliveries.list(vendor, { ticket: no, limit: 9 })).items.map(
      ({ channel, state }) => `${channel} ${state}`,
    );
  expect(await states()).toEqual(['wecom-kf parked', 'email queued']);
  expect((await w.store.tickets.timeline(vendor, no, { limit: 9 })).items.at(-1)).toMatchObject({
    kind: 'delivery-failed',
    data: { error: expect.stringContaining('refuses messages') },
  });
  await say({ text: 'I am back' });
  await syncAfter();
  expect(await states()).toEqual(['wecom-kf queued', 'email queued']);
});

const history = (...contents: (object | string)[]) => ({
  msgtype: 'merged_msg',
  merged_msg: {
    title: '群聊',
    item: contents.map((content) => ({
      sender_name: '王芳',
      send_time: Date.parse('2026-01-05T08:30:00+08:00') / 1000,
      msg_content: typeof content === 'string' ? content : JSON.stringify(content),
    })),
  },
});

test('a forwarded chat keeps its speakers, times and files; a damaged or over-nested one is attached', async () => {
  const text = w.wecom.kf.contentOf({ text: '库存不对' });
  const picture = w.wecom.kf.contentOf({ file: gif, name: 'a.gif', type: 'image' });
  await say({ raw: history(picture, history(text)) });
  await say({ raw: history(text, '{"broken') });
  await say({ raw: history(text, history(history(history(history(history(text)))))) });
  await syncAfter();
  const by = '王芳 (2026-01-05 08:30):';
  const partial = {
    fault: 'unreadable',
    text: expect.stringMatching(/库存不对.*未显示/s),
    attachments: [{ name: 'chat-history.json' }],
  };
  expect(await stored()).toMatchObject([
    {
      text: `群聊\n${by} [image]\n${by} 群聊\n  ${by} 库存不对`,
      attachments: [{ name: 'a.gif' }],
      triage: { reason: 'unknownSender' },
    },
    partial,
    partial,
  ]);
});

test('a recall reaches a person, and the link’s scene_param shows beside the nickname', async () => {
  w.wecom.kf.scenes.set(user, encodeURIComponent('康达'));
  await say({ raw: { msgid: 'm1', msgtype: 'text', text: { content: '请删除订单' } } });
  await syncAfter();
  const event = { event_type: 'user_recall_msg', external_userid: user, recall_msgid: 'm1' };
  await say({ raw: { origin: 4, msgtype: 'event', event } });
  await syncAfter();
  const from = { name: `微信 ${user} (康达)` };
  expect(await stored()).toMatchObject([
    { from, text: '请删除订单' },
    { from, outcome: 'triage', text: expect.stringContaining('撤回'), quoted: '请删除订单' },
  ]);
});
