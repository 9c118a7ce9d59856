import { randomBytes } from 'node:crypto';
import { registers } from '@perennial/domain/customers/register/schema';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { expandNotice } from '@perennial/features/desk/ticket/notices/expand';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { chooseSettings } from '@perennial/features/testing/settings';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';

const ticket = aTicket();
const scope = { tenant: ticket.record.tenant, actor: systemActor, requestId: 'test' };
let store: Store;

beforeAll(async () => {
  store = openStore({ uri: freshDatabase(), masterKey: randomBytes(32) });
  await store.ensureIndexes();
  await chooseSettings(store, { mailEveryStep: true }, scope.tenant);
  const people = ['ann', 'boss'].map((id) =>
    registers.people.parse({
      id,
      name: id,
      preferredChannel: 'wecom',
      contacts: { email: `${id}@x.example`, wecom: id },
    }),
  );
  await store.registers.put(scope, 'people', people, undefined);
  const robots = { urgent: { level: 'P1' }, other: { level: 'P3', group: 'another-group' } };
  for (const [id, settings] of Object.entries(robots))
    await store.channels.put(scope, {
      id,
      kind: 'wecom-robot',
      name: id,
      enabled: true,
      settings: { ...settings, locale: 'en' },
      credentials: {},
    });
});
afterAll(() => store.close());

const expand = (event: Partial<TicketEvent>, record: Partial<TicketRecord>, pagings = store.pagings) => {
  const whole = { ...ticket.record, ...record };
  const notice = {
    tenant: whole.tenant,
    customer: whole.customer,
    workflowId: 'ticket',
    record: whole,
    event: { ...ticket.event, data: {}, ...event },
  };
  return expandNotice({ store: { ...store, pagings }, now: () => 0, intakeUrl: '', consoleUrl: '' }, notice);
};
const routes = async (...given: Parameters<typeof expand>) =>
  (await expand(...given)).map((one) =>
    [one, ...(one.fallbacks ?? [])].map(({ channel, address }) => `${channel}:${address}`).join(' '),
  );

test("a chat's five messages are spent on answers; the rest goes by email", async () => {
  const record = {
    level: 'P3',
    requester: { name: 'r', email: 'r@x.example' },
    replyTo: { channel: 'wecom-kf', address: 'wm1' },
  } as const;
  expect(await routes({ kind: 'update-posted' }, record)).toEqual(['wecom-kf:wm1 email:r@x.example']);
  expect(await routes({ kind: 'acknowledged' }, record)).toEqual(['email:r@x.example']);
  expect(await routes({ kind: 'note-added', visibility: 'internal' }, record)).toEqual([]);
});

test('a robot gets the main events of its priorities and group, and no conversation', async () => {
  const robots = async (event: Partial<TicketEvent>, level: 'P1' | 'P2') =>
    (await routes(event, { level })).filter((route) => route.includes('robot'));
  expect(await robots({ kind: 'opened' }, 'P1')).toEqual(['wecom-robot:urgent']);
  expect(await robots({ kind: 'releveled', data: { old: 'P1' } }, 'P2')).toEqual(['wecom-robot:urgent']);
  expect(await robots({ kind: 'opened' }, 'P2')).toEqual([]);
  expect(await robots({ kind: 'message-received' }, 'P1')).toEqual([]);
});

test.each(['dingtalk-robot', 'feishu-robot'])('a %s gets the same notice as WeCom’s', async (kind) => {
  const robot = { id: kind, kind, name: kind, settings: { level: 'P1', locale: 'en' }, credentials: {} };
  await store.channels.put(scope, { ...robot, enabled: true });
  const sent = await expand({ kind: 'opened' }, { level: 'P1' });
  await store.channels.put(scope, { ...robot, enabled: false }, 'test');
  const payloadOn = (name) => sent.find(({ channel }) => channel === name).payload;
  expect(payloadOn(kind)).toEqual(payloadOn('wecom-robot'));
});

test('an escalation is a card, but only an email to somebody who is being paged', async () => {
  const subject = { kind: 'ticket', id: ticket.record.no } as const;
  const paging = {
    tenant: scope.tenant,
    id: '1',
    subject,
    title: '',
    startedAt: 0,
    nextAt: 0,
    round: 1,
    attempts: [],
    people: ['ann'],
  };
  const escalate = async (to: string) =>
    (
      await expand(
        { kind: 'escalated', data: { to } },
        { level: 'P1' },
        { ...store.pagings, list: async () => [paging] },
      )
    )[0];
  expect(await escalate('ann')).toMatchObject({ channel: 'email' });
  expect(await escalate('boss')).toMatchObject({
    channel: 'wecom',
    payload: { card: { acknowledge: `ticket:${subject.id}` } },
  });
});

test('a finding reaches its group, or else the leads; a migration mails its own', async () => {
  const lead = { id: 'lei', name: 'lei', roles: ['lead'], contacts: { email: 'lei@x.example' } };
  await store.registers.put(scope, 'people', [registers.people.parse(lead)], undefined);
  const readersOf = async (record) => {
    const finding = { type: 'alert', urgency: 'normal', level: 'P2', requester: { name: 'Perennial' } };
    const deliveries = await expand({ kind: 'opened', actor: systemActor }, { ...finding, ...record });
    return deliveries.map(({ recipient }) => recipient);
  };
  const routed = (routing) => ({ context: { ...ticket.record.context, routing } });
  const toAnn = routed({ default: { id: 'wms', members: ['ann'] } });
  const backup = { run: 'backup-policy', fingerprint: 'backup/plant/1' };
  expect(await readersOf({ ...backup, ...toAnn })).toEqual(['ann']);
  expect(await readersOf({ ...backup, ...routed({}) })).toEqual(['lei']);
  expect(await readersOf({ run: 'M-1', fingerprint: 'migration/M-1/blocked/x', ...toAnn })).toEqual([]);
});
