/** WeCom and paging with the real services, against a local WeCom and Aliyun. */
import { demoTenant } from '@perennial/devstack/demo/seed';
import { personRow, rotaRow } from '@perennial/domain/customers/register/schema';
import { wakeSignal } from '@perennial/domain/platform/background/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type FakeAliyun, fakeAliyun } from '@perennial/testkit/channels/fake-aliyun';
import { type Callback, clickOf, fieldOfReply } from '@perennial/testkit/channels/fake-wecom/callbacks';
import { type FakeWecom, fakeWecom } from '@perennial/testkit/channels/fake-wecom/server';
import { type Aside, openAside } from '@perennial/testkit/stack/aside';
import type { TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { sharedStack } from './stack.ts';

const scope: Scope = { tenant: demoTenant, actor: systemActor, requestId: 'journey' };
const patiently = { timeout: 60_000, interval: 50 };
const gif = Buffer.from('R0lGODlhAQABAAAAACwAAAAAAQABAAACAkQBADs=', 'base64');
let stack: TestStack;
let aside: Aside;
let wecom: FakeWecom;
let aliyun: FakeAliyun;

beforeAll(async () => {
  stack = await sharedStack();
  [aside, wecom, aliyun] = await Promise.all([openAside(stack), fakeWecom(), fakeAliyun()]);
});
afterAll(async () => {
  for (const id of ['app', 'kf', 'robot', 'sms', 'voice'])
    await aside.store.channels.remove(scope, id, 'done');
  await Promise.all([aside.close(), wecom.close(), aliyun.close()]);
});

const asAgent = async (path: string, body?: object) => {
  const response = await fetch(`${stack.ready.intake}${path}`, {
    headers: { 'Authorization': `Bearer ${stack.ready.keys?.agent}`, 'Content-Type': 'application/json' },
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  const text = await response.text();
  expect(response.ok, text).toBe(true);
  return JSON.parse(text) as {
    no: string;
    items: { attempts: { person: string; channel: string; result: string }[] }[];
  };
};

/** Through the console, which is the public address. */
const post = async ({ query, body }: Callback, channel: string): Promise<string> => {
  const response = await fetch(`${stack.ready.console}/hooks/wecom/${demoTenant}/${channel}${query}`, {
    method: 'POST',
    body,
  });
  expect(response.status).toBe(200);
  return response.text();
};

test('a customer reports an outage with a picture in WeChat, asks for its status and gets the reply', async () => {
  const { store } = aside;
  const user = 'wm-journey';
  const person = personRow.parse({
    id: 'wechat-user',
    name: '钱敏',
    customer: 'acme',
    contacts: { wecom: user },
  });
  await store.registers.put(scope, 'people', [person], undefined);
  await store.channels.put(scope, wecom.channels.kf);
  const next = async (act: () => Promise<unknown>): Promise<string> => {
    const before = wecom.kf.sent.length;
    await act();
    await vi.waitFor(() => expect(wecom.kf.sent.length).toBeGreaterThan(before), patiently);
    return wecom.kf.sent[before]?.text ?? '';
  };
  const say = (said: Parameters<typeof wecom.kf.write>[1]) =>
    next(() => post(wecom.kf.write(user, said), 'kf'));

  await say({ file: gif, name: '报错.gif', type: 'image' });
  const [no = ''] = /T-\d+/.exec(await say({ text: '系统宕机了，所有人都无法登录' })) ?? [];
  const record = (await store.tickets.get(scope, no))?.record;
  expect(record).toMatchObject({
    channel: 'wecom',
    customer: 'acme',
    level: 'P1',
    attachments: [expect.any(String)],
  });
  expect(await say({ text: '查询工单' })).toContain(no);
  const reply = await next(() =>
    asAgent(`/v1/tickets/${no}/updates`, { text: '正在重启应用服务器', visibility: 'public' }),
  );
  expect(reply).toMatch(new RegExp(`${no}.*正在重启应用服务器`, 's'));
  expect(wecom.kf.sent).toHaveLength(4);
  await asAgent(`/v1/tickets/${no}/acknowledge`, {});
});

/** A zone in which it is now between 03:00 and 04:00. The sign of these zones' names is inverted. */
const zoneAtThree = (): string => {
  const behind = ((new Date().getUTCHours() - 3 + 36) % 24) - 12;
  return `Etc/GMT${behind < 0 ? '' : '+'}${behind}`;
};

test('a P1 at 03:00 escalates from WeCom to voice to the second person, across a killed worker', {
  timeout: 120_000,
}, async () => {
  const { store, temporal } = aside;
  const timeZone = zoneAtThree();
  const phones = { 'night-1': '13900000001', 'night-2': '13900000002' };
  const people = Object.entries(phones).map(([id, phone]) =>
    personRow.parse({
      id,
      name: id,
      timeZone,
      quietHours: { from: '22:00', to: '07:00' },
      contacts: { wecom: id, phone },
    }),
  );
  await store.registers.put(scope, 'people', people, undefined);
  const grant = { person: 'night-2', from: Date.now(), expiresAt: Date.now() + 3_600_000, reason: 'on call' };
  await store.identity.grants.grant(scope, { ...grant, role: 'agent' });
  const startsOn = new Date(Date.now() - 3 * 86_400_000).toISOString().slice(0, 10);
  const rota = rotaRow.parse({
    id: 'night',
    name: 'Night',
    timeZone,
    startsOn,
    groups: ['wms'],
    people: Object.keys(phones),
  });
  await store.registers.put(scope, 'rotas', [rota], undefined);
  for (const { id } of people) wecom.members.add(id);
  const waiting = <C extends { settings: object }>(channel: C, ackWaitSeconds: number): C => ({
    ...channel,
    settings: { ...channel.settings, ackWaitSeconds },
  });
  for (const channel of [
    waiting(wecom.channels.app, 1),
    waiting(aliyun.channels.sms, 1),
    // The test ends this wait itself, once it has killed the worker.
    waiting(aliyun.channels.voice, 3600),
    wecom.channels.robot,
  ])
    await store.channels.put(scope, channel);

  const { no } = await asAgent('/v1/tickets', {
    title: 'Night shift cannot post goods issues',
    description: 'Since 02:50',
    site: 'acme-shanghai',
    module: 'inventory',
    impact: 'site',
    urgency: 'critical',
    requester: { name: 'Night shift' },
  });
  const attempts = async () =>
    (await asAgent(`/v1/tickets/${no}/pagings`)).items[0]?.attempts.map(
      (one) => `${one.person} ${one.channel} ${one.result}`,
    );
  await vi.waitFor(async () => expect(await attempts()).toContain('night-1 voice sent'), patiently);
  const job = { tenant: demoTenant, id: `${no}-1` };
  const workflow = temporal.client.workflow.getHandle(`paging/${job.tenant}/${job.id}`);
  // The attempt is stored before its activity completes, and a killed activity is retried only after its timeout.
  await vi.waitFor(async () => {
    const { pendingActivities, pendingWorkflowTask } = (await workflow.describe()).raw;
    expect(pendingActivities).toEqual([]);
    expect(pendingWorkflowTask).toBeFalsy();
  }, patiently);
  const { worker } = stack.pids();
  if (worker === undefined) throw new Error('the worker has no process id');
  process.kill(worker, 'SIGKILL');
  // So that the second person has time to acknowledge on a slow machine.
  await store.channels.put(scope, wecom.channels.app, 'slower');
  const paging = await store.pagings.get(job);
  if (!paging) throw new Error(`ticket ${no} has no paging`);
  await store.pagings.advance(paging, { round: paging.round, people: paging.people, nextAt: Date.now() });
  await workflow.signal(wakeSignal);

  const cards = () => wecom.messages.filter(({ text }) => text.includes(no));
  await vi.waitFor(async () => expect(await attempts()).toContain('night-2 wecom sent'), patiently);
  expect(stack.pids().worker).not.toBe(worker);
  expect(
    fieldOfReply(await post(clickOf('night-2', cards().at(-1)?.key ?? '', Date.now()), 'app'), 'ReplaceName'),
  ).toBe('已确认');
  await workflow.result();

  expect(await attempts()).toEqual([
    'night-1 wecom sent',
    'night-1 sms sent',
    'night-1 voice sent',
    'night-2 wecom sent',
  ]);
  expect(cards().map(({ to }) => to)).toEqual(['night-1', 'night-2']);
  expect(aliyun.sent.filter(({ ticket }) => ticket === no).map(({ kind, to }) => `${kind} ${to}`)).toEqual([
    'sms 13900000001',
    'voice 13900000001',
  ]);
  const { items } = await store.tickets.timeline(scope, no, { limit: 50 });
  expect(items.filter(({ kind }) => kind === 'acknowledged')).toMatchObject([{ actor: { id: 'night-2' } }]);
  await vi.waitFor(
    () => expect(wecom.robot.map(({ text }) => text)).toContainEqual(expect.stringContaining(no)),
    patiently,
  );
});
