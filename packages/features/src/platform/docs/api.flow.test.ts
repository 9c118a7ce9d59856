import { afterAll, beforeAll, expect, test } from 'vitest';
import { openWorld, type World } from '../../testing/world.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld();
});
afterAll(() => world.close());

test('the description has every route for programs, and no other', async () => {
  const { status, json } = await world.as(undefined, 'GET', '/openapi.json');
  expect(status).toBe(200);
  const described = Object.entries(json.paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path.replaceAll(/\{(\w+)\}/g, ':$1')}`),
  );
  const registered = world.app.routes
    .filter(
      ({ method, path }) =>
        method !== 'ALL' && /^\/(v1|codec|agents|hooks)\//.test(path) && !path.includes('*'),
    )
    // Only the widget's own frame, and calendar programs and browsers with a URL that was handed out, call these.
    .filter(
      ({ path }) =>
        !/^\/hooks\/(widget|on-call|survey|outage|subscription|ticket|document|approval)\//.test(path),
    )
    .map(({ method, path }) => `${method} ${path}`);
  expect(described.sort()).toEqual([...new Set(registered)].sort());
});

test('no pattern of the description keeps the flag of its regular expression', async () => {
  const { text } = await world.as(undefined, 'GET', '/openapi.json');
  const patterns = [...text.matchAll(/"pattern":("(?:[^"\\]|\\.)*")/g)].map(([, one]) => JSON.parse(one));
  expect(patterns).toContain(String.raw`^\P{Cc}*$`);
  expect(patterns.filter((one) => /\/[a-z]+$/.test(one))).toEqual([]);
});

test.each([
  '/v1/contracts/{id}/payments',
  '/v1/customers/{id}/payments',
  '/v1/contracts/{id}/account-items',
  '/v1/credits/{id}/apply',
])('the description says that %s takes an Idempotency-Key', async (path) => {
  const { json } = await world.as(undefined, 'GET', '/openapi.json');
  expect(json.paths[path].post.parameters.map(({ name }) => name)).toContain('Idempotency-Key');
});

test('the page shows them and asks nothing of the internet', async () => {
  const { status, text, headers } = await world.as(undefined, 'GET', '/docs');
  expect(status).toBe(200);
  expect(headers.get('content-type')).toContain('text/html');
  for (const path of ['/v1/tickets', '/v1/tickets/{no}/respond', '/v1/hooks/alertmanager'])
    expect(text).toContain(path);
  expect(text).not.toMatch(/<(script|link|img|iframe)\b/i);
  expect(headers.get('content-security-policy')).toContain("default-src 'none'");
});

test('whatever takes an Idempotency-Key says how long it is remembered', async () => {
  const { json } = await world.as(undefined, 'GET', '/openapi.json');
  const keyed = Object.entries(json.paths).filter(([path]) =>
    /^\/v1\/tickets(\/\{no\}\/\w[\w-]*)?$/.test(path),
  );
  const descriptions = keyed.flatMap(([, { post }]) =>
    post?.parameters?.some(({ name }) => name === 'Idempotency-Key') && 'description' in post
      ? [post.description]
      : [],
  );
  expect(descriptions.length).toBeGreaterThan(10);
  for (const description of descriptions) expect(description).toMatch(/Idempotency-Key.*safe for 30 days/);
});
