import { once } from 'node:events';
import { request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { serve } from '@hono/node-server';
import { type ProxyTrust, parseNetworks, withClientAddress } from '@perennial/service-kit/client-address';
import { limitAddresses } from '@perennial/service-kit/rate-limit';
import { Hono } from 'hono';
import { expect, onTestFinished, test } from 'vitest';
import { passOn } from './proxy.ts';

const secret = 's'.repeat(32);

const listen = async (app: Pick<Hono<never>, 'fetch'>, trust: ProxyTrust) => {
  const server = serve({ fetch: withClientAddress(app.fetch, trust), hostname: '127.0.0.1', port: 0 });
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
};

/** A service that allows one sign-in per client, and a console in front of it. */
const start = async (trustedByConsole = '') => {
  const limited = new Hono().use(limitAddresses({ points: 1, seconds: 60 }));
  limited.post('/auth', async (c) => c.text(await c.req.text()));
  limited.get('/stream', (c) => c.text(`${c.req.header('Accept-Language')} ${new URL(c.req.url).search}`));
  const intake = await listen(limited, { networks: [], secret });
  const front = new Hono().all('/*', passOn('intake', intake, secret));
  return { intake, console: await listen(front, { networks: parseNetworks(trustedByConsole) }) };
};

const signIn = (url: string, localAddress: string, forwarded?: string) =>
  new Promise((resolve, reject) => {
    const headers = forwarded ? { 'X-Forwarded-For': forwarded } : {};
    request(`${url}/auth`, { method: 'POST', localAddress, headers, agent: false }, (response) =>
      resolve(response.resume().statusCode),
    )
      .on('error', reject)
      .end('password');
  });

test('users behind the console have a rate limit each, which a forged header does not renew', async () => {
  const { console, intake } = await start();
  expect(await signIn(console, '127.0.0.2')).toBe(200);
  expect(await signIn(console, '127.0.0.3')).toBe(200);
  expect(await signIn(console, '127.0.0.2')).toBe(429);
  expect(await signIn(console, '127.0.0.2', '192.0.2.9')).toBe(429);
  expect(await signIn(intake, '127.0.0.2', '192.0.2.9')).toBe(429);
});

test('users behind a trusted proxy in front of the console have a rate limit each', async () => {
  const { console } = await start('127.0.0.2');
  expect(await signIn(console, '127.0.0.2', '192.0.2.1')).toBe(200);
  expect(await signIn(console, '127.0.0.2', '192.0.2.2')).toBe(200);
  expect(await signIn(console, '127.0.0.2', '198.51.100.1, 192.0.2.1')).toBe(429);
});

test.each([
  ['text/event-stream', 'zh-CN-x-console '],
  ['application/pdf', 'de ?lang=zh-CN'],
])('with Accept: %s, the service gets the language and query "%s"', async (accept, expected) => {
  const { console } = await start();
  const headers = { 'Accept': accept, 'Accept-Language': 'de' };
  expect(await (await fetch(`${console}/stream?lang=zh-CN`, { headers })).text()).toBe(expected);
});
