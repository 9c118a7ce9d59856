import { randomBytes } from 'node:crypto';
import { personRow } from '@perennial/domain/customers/register/schema';
import type { ChannelKind } from '@perennial/domain/desk/channel/schema';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { msg, type Text } from '@perennial/messages/message';
import { createLogger } from '@perennial/service-kit/logger';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { alertFailingChannels } from './channel-alerts.ts';

let now = Date.parse('2026-01-05T09:00:00+08:00');
const store = openStore({ uri: freshDatabase(), masterKey: randomBytes(32), now: () => now });
beforeAll(() => store.ensureIndexes());
afterAll(() => store.close());

/** Returns a function that reports the channel's health some minutes later, and lists the notifications so far. */
const watch = async (kind: ChannelKind) => {
  const scope: Scope = { tenant: kind, actor: systemActor, requestId: 'test' };
  const contacts = { email: 'admin@vendor.example', wecom: 'admin' };
  await store.registers.put(
    scope,
    'people',
    [personRow.parse({ id: 'admin', name: 'Admin', contacts })],
    'test',
  );
  await store.identity.grants.grant(scope, {
    person: 'admin',
    role: 'administrator',
    from: now,
    expiresAt: now + 30 * 86_400_000,
    reason: 'test',
  });
  const channel = await store.channels.put(scope, {
    id: 'one',
    kind,
    name: '售后',
    enabled: true,
    settings: {},
    credentials: {},
  });
  return async (minutes: number, error?: Text | string) => {
    now += minutes * 60_000;
    await store.channels.report(channel, error);
    await alertFailingChannels({ store, now: () => now, logger: createLogger('test', 'silent') });
    return (await store.deliveries.list(scope, { limit: 9 })).items;
  };
};

test('a mailbox is reported after five minutes of failure, then daily, and again for a new failure', async () => {
  const after = await watch('imap');
  // Only the code can translate a name with a full stop.
  const error = msg('email.noFolder', { folder: 'X. Y' });
  await after(0, error);
  await after(4);
  expect(await after(4, error)).toEqual([]);
  expect(await after(5, error)).toMatchObject([
    {
      channel: 'wecom',
      fallbacks: [{ channel: 'email' }],
      payload: { subject: '渠道“售后”出现故障', text: expect.stringContaining('没有文件夹 X') },
    },
  ]);
  expect(await after(60, error)).toHaveLength(1);
  expect(await after(24 * 60, error)).toHaveLength(2);
  await after(1);
  await after(1, error);
  expect(await after(5, error)).toHaveLength(3);
});

test('a failing SMS account is reported at once, and once a day', async () => {
  const after = await watch('aliyun-sms');
  expect(await after(0, 'quota')).toHaveLength(1);
  await after(1);
  expect(await after(1, 'quota')).toHaveLength(1);
});
