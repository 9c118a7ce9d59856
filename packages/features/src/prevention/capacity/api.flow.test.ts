import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPreventive } from '../../testing/preventive.ts';
import { collectCapacity } from './actions/collect.ts';

let t: Awaited<ReturnType<typeof openPreventive>>;
beforeAll(async () => {
  t = await openPreventive();
});
afterAll(() => t.close());

const path = (resource) => `/v1/sites/acme-shanghai/capacity/${resource}`;
const sample = (daysAgo, value, limit?) => ({
  at: new Date(t.clock.now - daysAgo * 86_400_000).toISOString(),
  value,
  limit,
});
const post = (resource, samples, more = {}) =>
  t.post('ann', `${path(resource)}/samples`, { samples, ...more });
const growing = (limit) => Array.from({ length: 30 }, (_, ago) => sample(ago, 800 - 10 * ago, limit));

test('a limit within the lead time opens one ticket, which ends after a resize', async () => {
  expect((await post('disk-far', growing(5_000))).json).not.toHaveProperty('ticket');
  const { json } = await post('disk', growing(995));
  expect(json).toMatchObject({
    state: 'growing',
    due: true,
    expected: '2026-01-25',
    ticket: expect.any(String),
  });
  expect((await post('disk', growing(995))).json).toEqual(json);
  expect((await post('disk', [sample(0, 805)])).json.ticket).toBe(json.ticket);
  expect((await post('disk', [sample(0, 805, 2_000)])).json).not.toHaveProperty('ticket');
  expect(t.world.given.map(({ workflowId }) => workflowId)).toEqual([`ticket/north/${json.ticket}`]);
  expect((await post('users', [sample(0, 50, 50)])).json).toMatchObject({
    state: 'full',
    ticket: expect.any(String),
  });
});

test.each([
  [410, false],
  [470, false],
  [490, true],
])('correcting 4100 of 500 to %i ends its ticket; another one opens: %s', async (value, isNear) => {
  const resource = `disk-typo${value}`;
  const { ticket } = (await post(resource, [sample(0, 4_100, 500)])).json;
  const { json } = await post(resource, [sample(0, value, 500)], { replace: true });
  expect(t.world.given.map(({ workflowId }) => workflowId)).toContain(`ticket/north/${ticket}`);
  expect(json.ticket).not.toBe(ticket);
  expect('ticket' in json).toBe(isNear);
});

test('bad samples are refused as a whole', async () => {
  for (const bad of [sample(-3, 1), sample(800, 1), sample(0, -1), sample(0, 1, 0)])
    expect((await post('database', [sample(1, 1), bad])).status).toBe(422);
  expect((await post('memory', [sample(0, 1)])).status).toBe(422);
  expect((await t.say('ann', 'GET', '/v1/capacity-forecasts/acme-shanghai.database')).status).toBe(404);
});

test('collection retries until it has the day’s sample, and shows why it has none', async () => {
  await t.say('ann', 'PUT', `${path('users-web')}?reason=licences`, {
    probe: { how: 'sql', query: 'SELECT count(*), 80 FROM app_user' },
  });
  const collect = async (result) => {
    await collectCapacity({ ...t.deps, runCheck: async () => result });
    return (await t.say('owen', 'GET', '/v1/capacity-forecasts/acme-shanghai.users-web')).json;
  };
  expect(await collect({ outcome: 'failed', evidence: 'timeout' })).toMatchObject({
    collectionError: 'timeout',
    samples: [],
  });
  expect(await collect({ outcome: 'ok', rows: [['41', '80']] })).toMatchObject({ value: 41, limit: 80 });
  expect(await collect({ outcome: 'failed', evidence: 'timeout' })).not.toHaveProperty('collectionError');
});

test('a nearly full disk keeps one ticket without any trend, until it is cleaned up', async () => {
  const { json } = await post(
    'disk-flat',
    Array.from({ length: 30 }, (_, ago) => sample(ago + 2, 990, 1_000)),
  );
  expect(json).toMatchObject({ state: 'noTrend', due: true });
  expect((await t.store.tickets.get(t.scope, json.ticket)).record.title).toContain('使用率已达 99%');
  expect((await post('disk-flat', [sample(1, 945)])).json.ticket).toBe(json.ticket);
  expect((await post('disk-flat', [sample(0, 600)])).json).not.toHaveProperty('ticket');
});
