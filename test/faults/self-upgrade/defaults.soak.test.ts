/** What 0.4.0 has stored falls under today's safe defaults. */
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import { purge } from '@perennial/features/platform/retention/queries/purge';
import { contextOf } from '@perennial/store/core/bulk-client';
import { openClient } from '@perennial/store/core/client';
import { rawMail } from '@perennial/testkit/channels/raw-mail';
import { expect, onTestFinished, test } from 'vitest';
import { buildOf } from './builds.ts';
import { clientOf } from './client.ts';
import { startIn } from './start.ts';

test('a legal hold, the purge and the allowed hosts apply to it', { timeout: 900_000 }, async () => {
  const old = await buildOf('0d1bbbf9a');
  const [dir, portBase] = [join(old, 'data'), await randomBase()];
  const before = await startIn(old, dir, portBase, {});
  const enter = clientOf(before.ready);
  await enter(
    'POST',
    'migration-uploads?upload=old&name=a.csv&bytes=3&offset=0',
    'a\n1',
    'application/octet-stream',
  );
  const { items } = await enter('GET', 'registers/customers');
  const from = items.flatMap(({ contacts }) => contacts)[0].email;
  await enter('POST', 'inbound/email', rawMail({ from, subject: '报表', text: '打不开' }), 'message/rfc822');
  const client = openClient(before.ready.mongodb, { serverSelectionTimeoutMs: 8_000, maxPoolSize: 2 });
  const later = { ...contextOf(client), now: () => Date.now() + 500 * 86_400_000 };
  const { inbound, sourceUploads } = later.rows;
  await expect.poll(() => inbound.findOne()).toMatchObject({ state: 'triage' });
  await enter('POST', `inbound/${(await inbound.findOne()).message.id}/dismiss`, {
    reason: 'answered by phone',
  });
  await enter('POST', 'secrets', { name: 'OTHER', value: 'mysql://a:b@127.0.0.1:1/erp' });
  await before.stop();

  const { ready } = await startIn(rootOf(), dir, portBase, { PERENNIAL_DATABASE_HOSTS: 'public' });
  const call = clientOf(ready);
  const end = { kind: 'mysql', connection: 'secret:OTHER' };
  await expect(
    call('POST', 'migrations/draft', { site: 'acme-shanghai', source: end, target: end }),
  ).rejects.toThrow('PERENNIAL_DATABASE_HOSTS');
  expect(await call('GET', 'vendor/settings')).toMatchObject({
    feeVisibleTo: 'owner',
    subscribeContacts: false,
  });

  const store = openStore({ uri: ready.mongodb });
  onTestFinished(() => Promise.all([client.close(), store.close()]));
  const { retention } = store;
  const scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'test' };
  const leftAfterPurge = async () => {
    await purge(later, undefined, scope.tenant);
    return [await inbound.countDocuments(), await sourceUploads.countDocuments()];
  };
  expect((await inbound.indexes()).filter((index) => 'expireAfterSeconds' in index)).toEqual([]);
  await retention.placeHold(scope, 'dispute');
  expect(await leftAfterPurge()).toEqual([1, 1]);
  await retention.releaseHold(scope, 'settled');
  expect(await leftAfterPurge()).toEqual([0, 0]);
});
