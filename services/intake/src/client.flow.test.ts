import { ApiError, createClient } from '@perennial/client/client';
import { aBody } from '@perennial/features/testing/tenant';
import { openWorld, type World } from '@perennial/features/testing/world';
import { afterAll, beforeAll, expect, test } from 'vitest';

let world: World;
beforeAll(async () => {
  world = await openWorld();
});
afterAll(() => world.close());

const clientOf = (options = {}) =>
  createClient({
    baseUrl: 'http://intake/',
    apiKey: world.secrets.agent,
    fetch: world.app.request,
    ...options,
  });

test('opens a ticket once per key, and finds it', async () => {
  const api = clientOf();
  const open = () => api.post('/v1/tickets', { body: aBody(), idempotencyKey: 'first' });
  const { no } = await open();
  expect((await open()).no).toBe(no);
  expect(await api.get('/v1/tickets/{no}', { params: { no } })).toMatchObject({ no, state: 'new' });
  expect(await api.get('/v1/tickets', { query: { limit: 1, cursor: undefined } })).toMatchObject({
    items: [{ no }],
  });
});

test('a file goes up and comes down unchanged, even a JSON file', async () => {
  const api = clientOf();
  const body = new Blob(['{ "批号": 1 }'], { type: 'application/json' });
  const { sha256 } = await api.post('/v1/attachments', { body, query: { name: '批次 1&2.json' } });
  expect(await (await api.get('/v1/attachments/{sha256}', { params: { sha256 } })).text()).toBe(
    '{ "批号": 1 }',
  );
});

test('an error has the problem document, in the chosen language', async () => {
  const missing = clientOf({ language: 'zh-CN' }).get('/v1/tickets/{no}', { params: { no: 'T-9999' } });
  await expect(missing).rejects.toMatchObject({
    status: 404,
    problem: { code: 'notFound' },
    message: '工单 T-9999 不存在。',
  });
});

test("a proxy's error page is an ApiError without a problem document", async () => {
  const fetch = async () => new Response('<h1>Bad Gateway</h1>', { status: 502 });
  await expect(clientOf({ fetch }).get('/v1/me')).rejects.toEqual(new ApiError(502, undefined));
});

test('a path parameter cannot lead to another route', async () => {
  const get = (no) => clientOf().get('/v1/tickets/{no}', { params: { no } });
  await expect(get('../me')).rejects.toMatchObject({ status: 404 });
  for (const no of ['', '.', '..']) await expect(get(no)).rejects.toThrow(RangeError);
});
