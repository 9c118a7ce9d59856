import { createApp } from '@perennial/service-kit/app';
import { createLogger } from '@perennial/service-kit/logger';
import { instant, list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { checkResponses } from './check-responses.ts';

const request = (body, status = 200) => {
  const { app } = createApp({ name: 'test', logger: createLogger('test', 'silent'), now: Date.now });
  route(app, {
    method: 'get',
    path: '/v1/things/:id',
    permission: { public: 'a test' },
    summary: 'List things',
    tag: 'Things',
    response: list(z.object({ at: instant })),
    handle: (c) => c.json(body, status),
  });
  return checkResponses(app).request('/v1/things/1');
};
const at = '2026-01-05T09:00:00+08:00';

test('a conforming response passes and can still be read', async () => {
  expect(await (await request({ items: [{ at }] })).json()).toEqual({ items: [{ at }] });
});

test.each([
  ['a missing field', { items: [{}] }, 200, /items\[0\]\.at/],
  ['an instant as a number', { items: [{ at: 1 }] }, 200, /items\[0\]\.at/],
  ['an undeclared field', { items: [{ at, tenant: 'north' }] }, 200, /fields that the schema lacks/],
  ['an undeclared status', { items: [] }, 202, /status is not declared/],
  ['an error that is not a problem document', { error: 'no' }, 409, /application\/json is not declared/],
])('%s fails', async (_, body, status, fault) => {
  await expect(request(body, status)).rejects.toThrow(fault);
});
