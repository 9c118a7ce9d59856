import type { NoticeChannel } from '@perennial/domain/platform/notice/rules';
import { expect, test } from 'vitest';
import { notify, type Recipient } from './notify.ts';

const reminder = (tenant: string, subject = 'Due') => ({
  id: `reminder/${tenant}/R-1`,
  tenant,
  event: 'reminder' as const,
  about: 'R-1',
  now: 5,
  text: ({ locale }: { locale: string }) => ({ subject, text: locale }),
});
const li = { id: 'li', locale: 'zh-CN', contacts: { email: 'li@example.com' } } as const;

test('each reachable recipient gets one delivery, in their language and with a stable id', () => {
  const to = [li, { id: 'nobody', locale: 'en', contacts: {} } as const];
  expect(notify({ ...reminder('t'), to })).toEqual([
    {
      id: 'reminder/t/R-1/li/email',
      tenant: 't',
      customer: '',
      ticket: 'R-1',
      seq: 1,
      event: 'reminder',
      audience: 'person',
      needsAnswer: true,
      channel: 'email',
      recipient: 'li',
      address: 'li@example.com',
      locale: 'zh-CN',
      payload: { subject: 'Due', text: 'zh-CN' },
      state: 'queued',
      attempts: 0,
      createdAt: 5,
      nextAttemptAt: 5,
    },
  ]);
});

test('a phone number or a WeCom id is used only if the person or the contract names its channel', () => {
  const contacts = { ...li.contacts, phone: '13800138000', wecom: 'li' };
  const routes = (person: Partial<Recipient>, byContract: NoticeChannel = 'email') =>
    notify({
      ...reminder('t'),
      to: [{ ...li, contacts, ...person }],
      byContract,
      needsAnswer: false,
    }).flatMap((delivery) => [delivery, ...(delivery.fallbacks ?? [])].map(({ channel }) => channel));
  expect(routes({})).toEqual(['email']);
  expect(routes({ contacts: { phone: contacts.phone, wecom: 'li' } })).toEqual([]);
  expect(routes({ preferredChannel: 'wecom' })).toEqual(['wecom', 'email']);
  expect(routes({ preferredChannel: 'wecom', contacts: li.contacts })).toEqual(['email']);
  expect(routes({ preferredChannel: 'wecom' }, 'sms')).toEqual(['sms', 'wecom', 'email']);
  expect(routes({ replyTo: { channel: 'wecom-kf', address: 'wm1' } })).toEqual(['wecom-kf', 'email']);
});

test("the contract's channel is used only for recipients who have an address on it", () => {
  const both = { ...li, id: 'both', contacts: { ...li.contacts, webhook: 'hook' } };
  const deliveries = notify({ ...reminder('t'), to: [both, li], byContract: 'webhook' });
  expect(deliveries.map(({ channel, address }) => [channel, address])).toEqual([
    ['webhook', 'hook'],
    ['email', 'li@example.com'],
  ]);
});

test('a notification that reaches nobody is recorded if it needs an answer', () => {
  const to = [{ ...li, contacts: {} }];
  expect(notify({ ...reminder('t'), to })).toMatchObject([
    { state: 'unreachable', payload: { subject: 'Due' } },
  ]);
  expect(notify({ ...reminder('t'), to: [] })).toMatchObject([{ state: 'unreachable' }]);
  expect(notify({ ...reminder('t'), to, event: 'digest' })).toEqual([]);
});
