/** Retries against a real mail server and a real HTTP endpoint, on a clock that the test moves. */

import { randomBytes } from 'node:crypto';
import { emailChannel } from '@perennial/channels/email';
import { webhookChannel } from '@perennial/channels/webhook';
import { personRow } from '@perennial/domain/customers/register/schema';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { msg, toField } from '@perennial/messages/message';
import { createLogger } from '@perennial/service-kit/logger';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { httpFarSide } from '@perennial/testkit/channels/http-far-side';
import { smtpFarSide } from '@perennial/testkit/channels/smtp-far-side';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { createNotification } from '../app.ts';
import { webhookTarget } from '../webhook-target.ts';
import { type DispatchDeps, sendOnce } from './dispatch.ts';
import { mailRate } from './mail-rate.ts';
import type { Pauses } from './pauses.ts';

const minute = 60_000;
const hour = 60 * minute;
const logger = createLogger('test', 'silent');
let now = Date.parse('2026-01-05T09:00:00+08:00');
let scope: Scope;
let pauses: Pauses;

const store = openStore({ uri: freshDatabase(), masterKey: randomBytes(32), now: () => now });
const [smtp, http] = await Promise.all([smtpFarSide(), httpFarSide()]);
const email = emailChannel({ smtpUrl: `smtp://127.0.0.1:${smtp.port}`, from: 'desk@vendor.example' });
const channels = { email, webhook: webhookChannel({ target: webhookTarget(store), allow: [http.host] }) };
const hook = { id: 'erp', url: `http://${http.host}/erp`, active: true };

beforeAll(() => store.ensureIndexes());
beforeEach(async ({ task }) => {
  scope = { tenant: `v${task.id.replace(/\W/g, '')}`, actor: systemActor, requestId: 'test' };
  pauses = new Map();
  await store.registers.put(scope, 'webhooks', [hook], undefined);
  smtp.answer('take');
  http.answer('take');
  http.answerHeaders({});
  http.requests.length = 0;
});
afterAll(async () => {
  email.close();
  await Promise.all([smtp.close(), http.close(), store.close()]);
});

const queue = (name: string, over: Partial<Delivery> = {}) =>
  store.deliveries.queue(
    notify({
      id: name,
      tenant: scope.tenant,
      event: 'clock-breached',
      about: 'T-1',
      now,
      to: [{ id: 'lead', contacts: { email: 'lead@vendor.example' }, locale: 'en' }],
      text: () => ({ subject: name, text: name }),
    }).map((delivery) => ({ ...delivery, id: `${scope.tenant}/${name}`, ...over })),
  );
const toHook = { channel: 'webhook', recipient: 'erp', address: 'erp' } as const;
const sendAfter = (ms: number, more: Partial<DispatchDeps> = {}): Promise<number> => {
  now += ms;
  return sendOnce(
    { store, channels, logger, now: () => now, intakeUrl: '', consoleUrl: '', ...more },
    pauses,
  );
};
const states = async (): Promise<Record<string, string>> =>
  Object.fromEntries(
    (await store.deliveries.list(scope, { limit: 500 })).items.map(({ payload, state }) => [
      payload.subject,
      state,
    ]),
  );
const replay = async (filter: object): Promise<unknown> => {
  const { secret } = await store.keys.create(scope, { role: 'lead', name: 'lead', expiresAt: now + hour });
  const response = await createNotification({ store, now: () => now, logger }).app.request(
    '/v1/deliveries/replay',
    {
      method: 'POST',
      headers: { 'Authorization': `Bearer ${secret}`, 'Content-Type': 'application/json' },
      body: JSON.stringify({ reason: 'fixed', ...filter }),
    },
  );
  return response.json();
};

test("after an hour's SMTP outage a breach mail leaves within three minutes", async () => {
  smtp.answer('busy');
  await queue('breach');
  for (let turn = 0; turn < 15; turn += 1) await sendAfter(4 * minute);
  expect(await states()).toEqual({ breach: 'queued' });
  smtp.answer('take');
  await sendAfter(3 * minute);
  expect((await smtp.taken()).map(({ subject }) => subject)).toEqual(['breach']);
});

test('a rate limit with a permanent reply code pauses all mail, and loses none', async () => {
  smtp.senderReply(550, 'Connection frequency limited');
  await queue('first');
  await sendAfter(0);
  smtp.senderReply(undefined);
  await queue('second');
  await sendAfter(minute / 2);
  expect(await states()).toEqual({ first: 'queued', second: 'queued' });
  await sendAfter(minute / 2);
  expect(await states()).toEqual({ first: 'sent', second: 'sent' });
});

test('mail beyond the configured rate waits, but a page does not', async () => {
  const limit = { mailRate: mailRate(2) };
  for (const name of 'abc') await queue(name);
  await queue('page', { event: 'page' });
  await sendAfter(0, limit);
  expect(await states()).toEqual({ a: 'sent', b: 'queued', c: 'queued', page: 'sent' });
  await sendAfter(minute, limit);
  expect(await states()).toMatchObject({ c: 'sent' });
});

test('the oldest mail gets the last slot of the rate, even if the store responds for a later one first', async () => {
  const laterAsked = Promise.withResolvers();
  const isErasedAddress = async (tenant, address) => {
    if (address === 'early@vendor.example') await laterAsked.promise;
    const erased = await store.erasures.isErasedAddress(tenant, address);
    laterAsked.resolve();
    return erased;
  };
  const slow = { ...store, erasures: { ...store.erasures, isErasedAddress } };
  await queue('early', { address: 'early@vendor.example' });
  await queue('later');
  await sendAfter(0, { store: slow, mailRate: mailRate(1) });
  expect(await states()).toEqual({ early: 'sent', later: 'queued' });
  await sendAfter(minute);
  expect(await states()).toEqual({ early: 'sent', later: 'sent' });
});

test('a delivery is retried for three days from its first failure, and for three more after a replay', async () => {
  http.answer('busy');
  await queue('event', toHook);
  await sendAfter(100 * hour);
  await sendAfter(71 * hour);
  expect(await states()).toEqual({ event: 'queued' });
  await sendAfter(hour);
  expect(await states()).toEqual({ event: 'parked' });
  expect(await replay({})).toEqual({ replayed: 1 });
  await sendAfter(0);
  http.answer('take');
  await sendAfter(71 * hour);
  expect(await states()).toEqual({ event: 'sent' });
});

const thenEmail = [{ channel: 'email', address: 'lead@vendor.example' } as const];
const only = async () => (await store.deliveries.list(scope, { limit: 1 })).items[0];

test('a delivery on a channel that is not set up goes to its fallback at once', async () => {
  await queue('event', { channel: 'wecom', address: 'lead', fallbacks: thenEmail });
  await sendAfter(0);
  await sendAfter(0);
  expect(await only()).toMatchObject({
    state: 'sent',
    channel: 'email',
    address: 'lead@vendor.example',
    tried: [{ channel: 'wecom', error: 'The wecom channel is not set up' }],
  });
});

test('a delivery with a fallback waits five minutes for its channel, not three days', async () => {
  http.answer('busy');
  await queue('event', { ...toHook, fallbacks: thenEmail });
  await sendAfter(0);
  await sendAfter(4 * minute);
  expect(await only()).toMatchObject({ state: 'queued', channel: 'webhook' });
  await sendAfter(minute);
  await sendAfter(0);
  expect(await only()).toMatchObject({ state: 'sent', channel: 'email' });
});

test('a failure that is reported after sending moves the delivery on once, and parks it on its last channel', async () => {
  await queue('event', { ...toHook, fallbacks: thenEmail });
  await sendAfter(0);
  const fail = (channel: 'webhook' | 'email') =>
    store.deliveries.fallBack(`${scope.tenant}/event`, { channel, error: 'refused', at: now });
  expect([await fail('webhook'), await fail('webhook')]).toEqual(['queued', undefined]);
  await sendAfter(0);
  expect(await fail('email')).toBe('parked');
});

test('Retry-After pauses every message to that endpoint, and no others', async () => {
  http.answer('busy');
  http.answerHeaders({ 'Retry-After': '600' });
  await queue('first', toHook);
  await sendAfter(0);
  http.answer('take');
  await queue('second', toHook);
  await queue('mail');
  await sendAfter(9 * minute);
  expect(await states()).toEqual({ first: 'queued', second: 'queued', mail: 'sent' });
  expect(http.requests).toHaveLength(1);
  await sendAfter(minute);
  expect(await states()).toEqual({ first: 'sent', second: 'sent', mail: 'sent' });
});

test('410 disables the webhook and notifies staff; once it is enabled, its dead letters can be replayed', async () => {
  const lead = personRow.parse({
    id: 'li',
    name: 'Li',
    roles: ['lead'],
    contacts: { email: 'li@vendor.example' },
  });
  await store.registers.put(scope, 'people', [lead], undefined);
  const target = await store.webhooks.target(scope.tenant, 'erp');
  http.answer('refuse');
  await queue('first', toHook);
  await sendAfter(0);
  await queue('second', toHook);
  await sendAfter(minute);
  expect(http.requests).toHaveLength(1);
  expect(await states()).toEqual({ 'first': 'parked', 'second': 'parked', 'Webhook erp 已停用': 'sent' });
  expect((await store.audit.stream(scope, 'webhooks/erp', { limit: 9 })).items.at(-1)).toMatchObject({
    changes: [{ path: '/active', old: true, new: false }],
  });
  await store.registers.put(scope, 'webhooks', [hook], 'back');
  expect(await store.webhooks.target(scope.tenant, 'erp')).toEqual(target);
  http.answer('take');
  expect(await replay({ webhook: 'erp' })).toEqual({ replayed: 2 });
  await sendAfter(0);
  expect(await states()).toMatchObject({ first: 'sent', second: 'sent' });
});

test("bulk replay takes only the vendor's dead letters that match, in several batches, and audits each", async () => {
  const parked = { state: 'parked' } as const;
  await Promise.all(Array.from({ length: 201 }, (_, i) => queue(`mail-${i}`, parked)));
  await queue('old', { ...parked, createdAt: now - hour });
  await queue('hook', { ...parked, ...toHook });
  await queue('foreign', { ...parked, tenant: 'other' });
  await queue('done', { state: 'sent' });
  const since = new Date(now).toISOString();
  expect(await replay({ since, until: since })).toMatchObject({ errors: [{ path: '/until' }] });
  expect(await replay({ channel: 'email', since })).toEqual({ replayed: 201 });
  expect(await states()).toMatchObject({
    'mail-200': 'queued',
    'old': 'parked',
    'hook': 'parked',
    'done': 'sent',
  });
  expect(await replay({})).toEqual({ replayed: 2 });
  const trail = await store.audit.stream(scope, `delivery/${scope.tenant}/mail-99`, { limit: 9 });
  expect(trail.items).toMatchObject([{ action: 'delivery.replayed', reason: 'fixed' }]);
});

test('nothing is sent to a person whose erasure has begun, but a namesake gets their mail', async () => {
  const people = ['gone', 'namesake'].map((id) =>
    personRow.parse({ id, name: '高峰', contacts: { email: `${id}@acme.example` } }),
  );
  await store.registers.put(scope, 'people', people, undefined);
  const as = (id) => ({
    ...scope,
    actor: { id, kind: 'person', role: 'administrator', roles: ['administrator'] },
  });
  await store.erasures.ask(as('first'), 'gone', 'written request');
  await store.erasures.confirm(as('second'), 'gone');
  const lead = personRow.parse({
    id: 'lei',
    name: 'Lei',
    roles: ['lead'],
    contacts: { email: 'lei@vendor.example' },
  });
  await store.registers.put(scope, 'people', [lead], undefined);
  const { record, event } = aTicket({ tenant: scope.tenant, number: 1 });
  await store.tickets.open(scope, {
    record,
    event,
    start: { workflowId: `ticket/${scope.tenant}/T-1`, input: {} },
  });
  const text = () => ({ subject: 'Reply', text: 'Done' });
  await store.deliveries.queue(
    notify({
      id: `${scope.tenant}/reply`,
      tenant: scope.tenant,
      event: 'reminder',
      about: 'T-1',
      now,
      to: people,
      text,
    }),
  );
  await sendOnce({ store, channels, logger, now: () => now }, pauses);
  const { items } = await store.deliveries.list(scope, { limit: 10 });
  expect(
    items
      .filter(({ ticket }) => ticket === 'T-1')
      .map(({ address, state }) => `${address} ${state}`)
      .sort(),
  ).toEqual(['gone@acme.example parked', 'lei@vendor.example queued', 'namesake@acme.example sent']);
});

test('a delivery keeps the code of its last error only', async () => {
  await queue('event', toHook);
  const { id } = await only();
  const failWith = async (error) => {
    await store.deliveries.failed(id, { error, at: 1, retryAt: 1, park: true, attempted: true });
    return store.deliveries.replay(scope, id, 'test');
  };
  const limited = msg('sender.limit', { seconds: 5 });
  expect(await failWith(limited)).toMatchObject(toField('lastError', limited));
  const fields = Object.keys(await failWith('550'));
  expect(fields.filter((name) => name.startsWith('lastError'))).toEqual(['lastError']);
});

const takenSince = async (count) => (await smtp.taken()).slice(count);

test('a server that defers everything is offered little, and then gets each reader’s mails in order', async () => {
  const [taken, begun, writtenAt] = [(await smtp.taken()).length, smtp.begun(), now];
  smtp.answer('busy');
  const write = async (seq) => {
    for (let n = 0; n < 20; n++)
      await queue(`${n}.${seq}`, {
        id: `ticket/${scope.tenant}/T-${n}/${seq}`,
        ticket: `T-${n}`,
        seq,
        address: `clerk${n}@acme.example`,
      });
  };
  await write(9);
  for (let second = 0; second < 30; second++) {
    if (second === 20) await write(10);
    await sendAfter(1_000);
  }
  expect(smtp.begun() - begun).toBeLessThan(60);
  smtp.answer('take');
  for (let turn = 0; turn < 30; turn++) await sendAfter(3_000);
  const mails = await takenSince(taken);
  for (let n = 0; n < 20; n++)
    expect(mails.map(({ subject }) => subject).filter((one) => one.startsWith(`${n}.`))).toEqual([
      `${n}.9`,
      `${n}.10`,
    ]);
  const date = mails
    .find(({ subject }) => subject === '0.9')
    .headers.find(({ name }) => name === 'date').value;
  expect(Date.parse(date)).toBe(Math.floor(writtenAt / 1_000) * 1_000);
});

test('a mailbox that defers all its mails holds up no other', async () => {
  smtp.replies.set('full@acme.example', 452);
  for (let n = 0; n < 12; n++) await queue(`full${n}`, { address: 'full@acme.example' });
  await sendAfter(0);
  await queue('other');
  await sendAfter(0);
  expect((await states()).other).toBe('sent');
  smtp.replies.clear();
  await sendAfter(3 * minute);
});

test('a code takes the first free slot of the mail rate, and an expired one is not sent', async () => {
  const limited = { mailRate: mailRate(3) };
  const code = {
    event: 'signInCode',
    letter: { kind: 'signInCode', name: 'Li', code: '123456', minutes: 5 },
  };
  for (let n = 0; n < 100; n++) await queue(`notice${n}`);
  await sendAfter(0, limited);
  await sendAfter(1_000, limited);
  await queue('zz-code', code);
  await queue('zz-old', { ...code, createdAt: now - 5 * minute });
  await sendAfter(1_000, limited);
  await sendAfter(minute, limited);
  const after = await states();
  expect([after['zz-code'], after['zz-old']]).toEqual(['sent', 'parked']);
  expect(Object.values(after).filter((state) => state === 'sent')).toHaveLength(6);
});
