/** The paging workflow's step, driven by a clock that the test moves. */

import { rotaRow } from '@perennial/domain/customers/register/schema';
import { clickOf, fieldOfReply } from '@perennial/testkit/channels/fake-wecom/callbacks';
import { releaseDatabases } from '@perennial/testkit/stack/fresh';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openProviderWorld, type ProviderWorld, phones, vendor } from '../../../testing/provider-world.ts';
import { pageNext } from '../actions/step.ts';

const minute = 60_000;
let w: ProviderWorld;

afterEach(releaseDatabases);
beforeEach(async () => {
  w = await openProviderWorld();
});
afterEach(() => w.close());

const onCall = async (...more: Parameters<ProviderWorld['setUp']>): Promise<void> => {
  const rota = rotaRow.parse({ id: 'duty', name: 'Duty', people: ['ann', 'bob'], startsOn: '2026-01-05' });
  await w.store.registers.put(vendor, 'rotas', [rota], undefined);
  await w.setUp(...more);
};
const everyChannel = () => [w.wecom.channels.app, w.aliyun.channels.sms, w.aliyun.channels.voice];
const pagings = (no: string) => w.store.pagings.list(vendor, { kind: 'ticket', id: no });
const step = (id: string, store = w.store) =>
  pageNext(
    { ...w.deps, store, senders: w.senders, consoleUrl: 'https://console.example' },
    { tenant: 'north', id },
  );

/** Runs the tickets' pagings as their workflows would, for this long. */
const run = async (ms: number, ...nos: string[]): Promise<void> => {
  const until = w.clock.now + ms;
  const ids = (await Promise.all(nos.map(pagings))).flat().map(({ id }) => id);
  for (;;) {
    const waits = await Promise.all(
      ids.map(async (id) => (await step(id)).waitMs ?? Number.POSITIVE_INFINITY),
    );
    const next = w.clock.now + Math.min(...waits);
    w.clock.now = Math.min(next, until);
    if (next > until) return;
  }
};
const story = async (no: string): Promise<string[]> =>
  (await pagings(no)).flatMap(({ attempts, startedAt }) =>
    attempts.map(
      ({ at, person, channel, result }) => `${(at - startedAt) / minute} ${person} ${channel} ${result}`,
    ),
  );
const command = async (no: string, name: string, body?: object): Promise<void> =>
  expect((await w.as('lead', 'POST', `/v1/tickets/${no}/${name}`, { body })).status).toBe(200);

test('a P1 goes through WeCom, SMS and voice, then to the next person, and starts over; a placed call stops nothing', async () => {
  await onCall(...everyChannel());
  const no = await w.open();
  await run(29 * minute, no);
  expect(await story(no)).toEqual([
    '0 ann wecom sent',
    '2 ann sms sent',
    '4 ann voice sent',
    '7 bob wecom sent',
    '9 bob sms sent',
    '11 bob voice sent',
    '14 li.wei email sent',
    '29 ann wecom sent',
  ]);
  expect(w.aliyun.sent.map(({ to, template, ticket }) => [to, template, ticket])).toEqual(
    [phones.ann, phones.bob].flatMap((to) => [
      [to, 'SMS_1', no],
      [to, 'TTS_1', no],
    ]),
  );
  expect(w.wecom.messages.map(({ to }) => to)).toEqual(['ann', 'bob', 'ann']);
  expect(w.wecom.messages[0]).toMatchObject({
    text: expect.stringContaining(`[${no}] 出库单为空`),
    url: `https://console.example/auth/wecom/north/app?next=%2Ftickets%2F${no}`,
  });
  expect(w.wecom.calls.filter(({ path }) => path === 'gettoken')).toHaveLength(1);
});

test("the card's button stops the paging, and acknowledges the ticket as that person at the time of the click", async () => {
  await onCall(...everyChannel());
  const no = await w.open();
  await run(minute, no);
  const clickedAt = w.clock.now;
  const { text } = await w.post(clickOf('ANN', w.wecom.messages[0]?.key ?? '', clickedAt));
  expect(fieldOfReply(text, 'ReplaceName')).toBe('Acknowledged');
  w.clock.now += 5 * minute;
  await run(60 * minute, no);
  expect(await story(no)).toEqual(['0 ann wecom sent']);
  expect((await w.store.tickets.timeline(vendor, no, { limit: 9 })).items).toContainEqual(
    expect.objectContaining({
      kind: 'acknowledged',
      at: clickedAt,
      actor: expect.objectContaining({ id: 'ann' }),
    }),
  );
  expect((await w.as('agent', 'GET', `/v1/tickets/${no}/pagings`)).json.items).toMatchObject([
    { attempts: [{ person: 'ann', channel: 'wecom' }], ended: { how: 'acknowledged', by: 'ann' } },
  ]);
  expect(await w.store.jobs.lease(w.clock.now, 1, 9, 'paging')).toEqual([]);
  expect(await w.store.audit.verify('north', `paging/${no}-1`)).toEqual({ events: 3 });
});

test('a ticket raised to P1 pages although it was acknowledged; lowering, acknowledging and cancelling each stop it', async () => {
  await onCall(...everyChannel());
  const no = await w.open({ urgency: 'low' });
  const level = (level: string) => command(no, 'priority', { level, reason: 'reassessed' });
  await command(no, 'acknowledge');
  expect(await pagings(no)).toEqual([]);
  await level('P1');
  await run(0, no);
  await level('P2');
  await level('P1');
  await command(no, 'pagings/acknowledge');
  await level('P2');
  await level('P1');
  await command(no, 'cancel', { reason: 'false alarm' });
  const other = await w.open();
  await command(other, 'acknowledge');
  await run(60 * minute, no, other);
  const endings = [...(await pagings(no)), ...(await pagings(other))].map(({ ended }) => ended?.how);
  expect(endings).toEqual(['lowered', 'acknowledged', 'closed', 'acknowledged']);
  expect([w.wecom.messages.length, w.aliyun.sent.length]).toEqual([1, 0]);
});

test('without a rota or a channel nothing is paged; with only a rota, email is, for 24 hours at most', async () => {
  const before = await w.open();
  expect((await w.as('agent', 'POST', `/v1/tickets/${before}/pagings/acknowledge`)).status).toBe(409);
  await onCall();
  const no = await w.open();
  await run(5 * minute, before, no);
  expect([await story(before), await story(no)]).toEqual([[], ['0 ann email sent', '5 bob email sent']]);
  const { items } = await w.store.deliveries.list(vendor, { ticket: no, limit: 9 });
  expect(items.map(({ address }) => address)).toEqual(['bob@vendor.example', 'ann@vendor.example']);
  w.clock.now += 24 * 60 * minute;
  await run(0, no);
  expect((await pagings(no))[0]?.ended?.how).toBe('expired');
});

test('while the providers are down for an hour, each person gets email at once; afterwards WeCom is used again', async () => {
  await onCall(...everyChannel());
  w.wecom.state.isDown = true;
  w.aliyun.state.isDown = true;
  const no = await w.open();
  await run(60 * minute, no);
  expect((await story(no)).slice(0, 4)).toEqual([
    '0 ann wecom failed',
    '0 ann sms failed',
    '0 ann voice failed',
    '0 ann email sent',
  ]);
  expect((await w.store.channels.list(vendor)).map(({ health }) => health.error)).toEqual(
    Array.from({ length: 3 }, () => expect.stringContaining('HTTP 502')),
  );
  const inChinese = await w.as('agent', 'GET', `/v1/tickets/${no}/pagings`, {
    headers: { 'accept-language': 'zh-CN' },
  });
  expect(inChinese.text).toContain('无法识别的响应（HTTP 502）');
  w.wecom.state.isDown = false;
  await run(60 * minute, no);
  expect(w.wecom.messages.map(({ to }) => to)).toContain('ann');
});

test('a flood of P1s stays within every limit, and does not wake the second person early', async () => {
  await onCall(...everyChannel());
  const nos = await Promise.all(Array.from({ length: 12 }, () => w.open()));
  await run(6 * minute, ...nos);
  expect(w.wecom.messages.map(({ to }) => to)).toEqual(Array.from({ length: 10 }, () => 'ann'));
  expect(w.aliyun.sent.map(({ kind, to }) => `${kind} ${to}`)).toEqual([
    `sms ${phones.ann}`,
    `voice ${phones.ann}`,
  ]);
  expect([w.aliyun.refused, w.wecom.dropped]).toEqual([[], []]);
});

test('a number gets five calls an hour and twenty a day, however it is written', async () => {
  await w.setUp(w.aliyun.channels.voice);
  const call = (i: number) =>
    w.senders.voice
      .deliver({
        key: `${i}`,
        tenant: 'north',
        to: i % 2 ? phones.ann : '+86 138-0000-0001',
        about: 'T-1',
        page: true,
        subject: '',
        text: '',
        thread: '',
      })
      .catch((e: Error) => expect(e.message).toContain('recipient’s rate limit'));
  for (let i = 0; i < 60; i += 1) {
    await call(i);
    if (i === 11) expect(w.aliyun.sent).toHaveLength(5);
    w.clock.now += 5 * minute;
  }
  expect([w.aliyun.sent.length, w.aliyun.refused]).toEqual([20, []]);
});

test('a step that is killed after sending is repeated without a second card or call, and goes on from there', async () => {
  await onCall(w.wecom.channels.app, w.aliyun.channels.voice);
  const no = await w.open();
  const killed = {
    ...w.store,
    pagings: { ...w.store.pagings, advance: () => Promise.reject(new Error('killed')) },
  };
  for (let i = 0; i < 2; i += 1) {
    await expect(step(`${no}-1`, killed)).rejects.toThrow('killed');
    w.clock.now += (await step(`${no}-1`)).waitMs ?? 0;
  }
  expect(w.wecom.messages.filter(({ to }) => to === 'ann')).toHaveLength(1);
  expect(w.aliyun.sent).toHaveLength(1);
  await run(0, no);
  expect(await story(no)).toEqual(['0 ann wecom sent', '2 ann voice limited', '5 bob wecom sent']);
});

test('an emergency in the triage inbox pages once, until its message is handled', async () => {
  await onCall(...everyChannel());
  const about = { kind: 'triage', id: 'm1', title: '系统宕机' } as const;
  await w.store.pagings.start('north', about);
  await step('triage-m1');
  await w.store.pagings.end(w.scopeOf('agent'), about);
  await w.store.pagings.start('north', about);
  w.clock.now += 10 * minute;
  expect(await step('triage-m1')).toEqual({ status: 'Ended: acknowledged' });
  expect(w.wecom.messages).toMatchObject([
    { to: 'ann', text: expect.stringContaining('Possible emergency: 系统宕机') },
  ]);
});

test.each(['isv.DAY_LIMIT_CONTROL', 'isv.MONTH_LIMIT_CONTROL'])(
  '%s shows on the channel, and paging moves on at once',
  async (code) => {
    await onCall(w.aliyun.channels.sms);
    w.aliyun.account.quota = code;
    const no = await w.open();
    await run(0, no);
    expect(await story(no)).toEqual(['0 ann sms failed', '0 ann email sent']);
    expect((await w.store.channels.list(vendor))[0]?.health.error).toContain(code);
  },
);
