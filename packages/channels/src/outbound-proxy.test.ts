/** A local proxy that leads every tunnel to one local HTTPS server. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import tls from 'node:tls';
import type { Resolve } from '@perennial/domain/platform/net/guarded-lookup';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { guardedFetch } from './guarded-fetch.ts';
import { proxyFor, setOutboundProxy, tunnelHost } from './outbound-proxy.ts';
import { request } from './provider.ts';

const args = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=localhost';
const pem = execFileSync('openssl', args.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] }).toString();
const loopback = ['127.0.0.0/8', '::1/128'];

afterEach(() => setOutboundProxy({}));

const start = async (login = 'desk:p%40ss') => {
  const tunnels: unknown[] = [];
  const provider = createHttpsServer({ key: pem, cert: pem }, async (asked, response) => {
    response.end(`${asked.headers.host} ${asked.headers['x-a']} ${await text(asked)}`);
  });
  const proxy = createServer().on('connect', ({ url, headers }, socket) => {
    tunnels.push(url);
    socket.on('error', () => socket.destroy());
    if (headers['proxy-authorization'] === `Basic ${btoa('desk:p@ss')}`) {
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      provider.emit('connection', socket);
    } else socket.end('HTTP/1.1 407 Login\r\n\r\n');
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const { port } = proxy.address() as AddressInfo;
  const trusted = tls.getCACertificates();
  tls.setDefaultCACertificates([pem.slice(pem.indexOf('-----BEGIN CERT'))]);
  setOutboundProxy({ HTTPS_PROXY: `http://${login}@127.0.0.1:${port}` });
  onTestFinished(() => {
    tls.setDefaultCACertificates(trusted);
    proxy.close();
  });
  return { tunnels, port };
};

test.each([
  [loopback, '127.0.0.1'],
  [['localhost'], 'localhost'],
])('allowing %j, the tunnel leads to %s, and the request keeps its host', async (allow, host) => {
  const { tunnels, port } = await start();
  const response = await guardedFetch({ allow })(`https://localhost:${port}/`, {
    method: 'POST',
    headers: { 'x-a': 'b' },
    body: 'c',
  });
  expect(await response.text()).toBe(`localhost:${port} b c`);
  expect(tunnels).toEqual([`${host}:${port}`]);
});

test('a private address never reaches the proxy, and certificates are still checked', async () => {
  const { tunnels, port } = await start();
  for (const host of ['localhost', '127.0.0.1'])
    await expect(guardedFetch()(`https://${host}:${port}/`)).rejects.toThrow('not allowed');
  expect(tunnels).toEqual([]);
  await expect(
    request(guardedFetch({ allow: loopback }), new URL(`https://127.0.0.1:${port}/`)),
  ).rejects.toThrow('certificate');
});

test('a refusal by the proxy is reported', async () => {
  const { port } = await start('desk:wrong');
  await expect(
    request(guardedFetch({ allow: loopback }), new URL(`https://localhost:${port}/`)),
  ).rejects.toThrow(/Proxy.*407/);
});

test('without DNS, only providers and listed hosts get a tunnel', async () => {
  const noDns: Resolve = (_, done) => done(new Error('no DNS'), []);
  const hostFor = (host: string, open = false) =>
    tunnelHost({ url: new URL(`https://${host}`), open, allow: [] }, noDns);
  expect(await hostFor('qyapi.weixin.qq.com')).toBe('qyapi.weixin.qq.com');
  expect(await hostFor('idp.example', true)).toBe('idp.example');
  await expect(hostFor('idp.example')).rejects.toThrow('no DNS');
});

test.each([
  ['https://a.corp.example', false],
  ['https://corp.example', false],
  ['https://notcorp.example', true],
  ['https://idp.example:8443', false],
  ['https://idp.example', true],
  ['https://127.0.0.1', false],
  ['http://other.example', false],
])('with NO_PROXY, %s uses the proxy: %s', (url, expected) => {
  setOutboundProxy({
    HTTPS_PROXY: 'http://proxy.example',
    NO_PROXY: '.Corp.example, idp.example:8443,127.0.0.0/8',
  });
  expect(proxyFor(new URL(url)) !== undefined).toBe(expected);
});
