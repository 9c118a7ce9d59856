import { openStore } from '@perennial/features/open-store';
import { freshDatabase } from '@perennial/testkit/stack/fresh';
import { afterAll, expect, test } from 'vitest';
import { notify } from '../notification/notify.ts';

let now = 1_000_000;
const store = openStore({ uri: freshDatabase(), now: () => now });
afterAll(() => store.close());

test('each component is idle since its own last mark', async () => {
  await store.health.markActive('intake');
  now += 7_000;
  expect(await store.health.idleMs('intake')).toBe(7_000);
  expect(await store.health.idleMs('worker')).toBe(Number.POSITIVE_INFINITY);
});

test('the backlog counts from the due instant, without retries that wait and dead letters', async () => {
  await store.ensureIndexes();
  const [delivery] = notify({
    id: 'n',
    tenant: 'vendor',
    event: 'reminder',
    about: 'T-1',
    now,
    to: [{ id: 'li', locale: 'en', contacts: { email: 'li@vendor.example' } }],
    text: () => ({ subject: '', text: '' }),
  });
  await store.deliveries.queue([delivery]);
  const read = async () => [
    await store.health.overdueMs('deliveries'),
    await store.health.parked('deliveries'),
  ];
  now += 3_000;
  expect(await read()).toEqual([3_000, 0]);
  const failure = { error: 'refused', at: now, retryAt: now + 1_000, park: false, attempted: true };
  await store.deliveries.failed(delivery.id, failure);
  expect(await read()).toEqual([0, 0]);
  await store.deliveries.failed(delivery.id, { ...failure, park: true });
  now += 3_000;
  expect(await read()).toEqual([0, 1]);
});
