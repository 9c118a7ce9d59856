// biome-ignore-all lint/suspicious/noTemplateCurlyInString: probes name their secrets this way
import { text } from 'node:stream/consumers';
import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { siteRow } from '@perennial/domain/customers/register/site';
import { sourceOf } from '@perennial/domain/prevention/probe/rules';
import { probeSchema } from '@perennial/domain/prevention/probe/schema';
import { monitorBody } from '@perennial/features/prevention/monitor/model';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { runSiteCheck } from '../gateway/check.ts';
import { httpSite } from '../testing/http-site.ts';
import { runProbe } from './run.ts';
import { addressesOf, directSite } from './site.ts';

const password = 'p"w&d 7';
const page = '<p>登录 Sign in</p>'.repeat(9);
const gbk = Buffer.from('b5c7c2bc', 'hex');
const encoded = (encoding, body) => [200, { 'content-encoding': encoding }, body];
const readable = {
  '/': [302, { location: '/login' }],
  '/gbk': [200, { 'content-type': 'text/html; charset=GBK' }, gbk],
  '/meta': [200, {}, Buffer.concat([Buffer.from('<meta charset="gb2312">'), gbk])],
  '/utf16': [200, {}, Buffer.from(`\ufeff${page}`, 'utf16le')],
  '/mislabelled': [200, { 'content-type': 'text/html; charset=ISO-8859-1' }, page],
  '/unknown-charset': [200, { 'content-type': 'text/html; charset=none' }, page],
  '/gzip': encoded('gzip', gzipSync(page)),
  '/deflate': encoded('deflate', deflateSync(page)),
  '/raw-deflate': encoded('deflate', deflateRawSync(page)),
  '/zstd': encoded('zstd', zstdCompressSync(page)),
  '/twice': encoded('gzip, br', brotliCompressSync(gzipSync(page))),
};
const pages = {
  ...readable,
  '/loop': [302, { location: '/loop' }],
  '/corrupt': encoded('gzip', page),
  '/huge': encoded('gzip', gzipSync(`${' '.repeat(5_000_000)}${page}`)),
  '/api/v1/query': [200, {}, '{"data":{"resultType":"scalar","result":[1,"7"]}}'],
};

let received = [];
const respond = async (request, response) => {
  const { method, headers } = request;
  const body = await text(request);
  received.push({ method, headers, body });
  const { pathname, searchParams } = new URL(request.url, erp.url);
  if (pathname === '/echo') return response.writeHead(500).end(`${headers.authorization} ${body}`);
  if (pathname === '/session' && headers.cookie !== 'id=1')
    return response.writeHead(302, { 'location': '/session', 'set-cookie': 'id=1; Path=/' }).end();
  if (searchParams.has('to'))
    return response
      .writeHead(Number(pathname.slice(1)), { 'location': searchParams.get('to'), 'set-cookie': 'id=1' })
      .end();
  const [status, sent, content] = pages[pathname] ?? [200, {}, page];
  return response.writeHead(status, sent).end(content);
};

let erp: Awaited<ReturnType<typeof httpSite>>;
let other: typeof erp;
beforeAll(async () => {
  [erp, other] = await Promise.all([httpSite(respond), httpSite(respond)]);
});
afterAll(() => Promise.all([erp.close(), other.close()]));
beforeEach(() => {
  received = [];
});

const deps = {
  allow: ['127.0.0.1'],
  resolveSecret: async (name) => (name === 'secret:PW' ? password : `of-${name}`),
};
const run = (path, fields = {}, site = {}) =>
  runProbe(probeSchema.parse({ how: 'http', url: `site:${path}`, ...fields }), {
    ...directSite({ url: erp.url, secrets: { PW: 'secret:PW' } }, deps),
    ...site,
  });
const redirect = (status, to) => `/${status}?to=${encodeURIComponent(to)}`;
const credentials = {
  headers: { 'X-Token': 'secret:PW' },
  basicAuth: { user: 'ops', password: 'secret:PW' },
};
const basic = `Basic ${btoa(`ops:${password}`)}`;
const login = { ...credentials, body: { password: '${secret:PW}' } };

test.each([...Object.keys(readable), '/session'])('the text of %s is read', async (path) => {
  expect((await run(path, { expectText: '登录' })).outcome).toBe('ok');
  expect((await run(path, { expectText: '库存' })).outcome).toBe('failed');
});

test.each([
  ['/', { expectStatus: 302 }, 'ok', 'returned 302'],
  ['/', { expectStatus: [200, 301] }, 'failed', 'expected 200/301'],
  ['/', { followRedirects: false }, 'failed', 'returned 302'],
  ['/echo', { expectStatus: [200, 500] }, 'ok', 'returned 500'],
  ['/gzip', { method: 'HEAD' }, 'ok', 'HEAD'],
  ['/loop', {}, 'failed', 'returned 302'],
  ['/corrupt', {}, 'failed', 'header check'],
  ['/huge', { expectText: '登录' }, 'failed', 'first megabyte'],
])('%s with %j is %s', async (path, fields, outcome, evidence) => {
  expect(await run(path, fields)).toMatchObject({ outcome, evidence: expect.stringContaining(evidence) });
});

test('secrets are sent escaped for the content type, and masked in the result', async () => {
  const results = [await run('/echo', login), await run('/echo', { method: 'PUT', body: 'pw=${secret:PW}' })];
  expect(received[0]).toMatchObject({
    method: 'POST',
    headers: { 'x-token': password, 'authorization': basic },
  });
  expect(JSON.parse(received[0].body)).toEqual({ password });
  expect(new URLSearchParams(received[1].body).get('pw')).toBe(password);
  expect(results.map(({ http }) => http.excerpt)).toEqual([
    'Basic *** {"password":"***"}',
    'undefined pw=***',
  ]);
});

test('a redirect keeps credentials within the origin only', async () => {
  await run(redirect(307, '/login'), login);
  expect(received[1]).toMatchObject(received[0]);
  expect((await run(redirect(302, other.url), login)).outcome).toBe('ok');
  expect(received[3]).toMatchObject({ method: 'GET', body: '' });
  expect(Object.keys(received[3].headers).sort()).toEqual(['connection', 'host', 'user-agent']);
});

test('another origin is not called with a secret, or against the allow list', async () => {
  const onlyErp = { allow: [new URL(erp.url).host] };
  const results = [
    await run(redirect(307, other.url), login),
    await run(redirect(302, `${other.url}/?${new URLSearchParams({ password })}`), login),
    await run(redirect(302, other.url), {}, onlyErp),
    await run('', { ...login, url: other.url }, onlyErp),
  ];
  expect(results.map(({ outcome }) => outcome)).toEqual(Array(4).fill('refused'));
  expect(results[3].evidence).toContain('Secrets are sent only');
  expect(received.map(({ headers }) => headers.host)).not.toContain(new URL(other.url).host);
});

test("Prometheus gets the site's credentials, and a target's variable selects the site's own secret", async () => {
  const site = siteRow.parse({
    id: 'plant',
    name: 'Plant',
    customer: 'acme',
    prometheus: erp.url,
    prometheusAuth: { ...credentials, headers: { 'X-Scope-OrgID': 'secret:ORG' } },
    target: { kind: 'script', folder: '/srv/erp', env: { ORG: 'secret:PLANT' } },
  });
  const result = await runProbe(
    probeSchema.parse({ how: 'promql', query: 'up' }),
    directSite(addressesOf(site), deps),
  );
  expect(result.value).toBe(7);
  expect(received[0].headers).toMatchObject({ 'authorization': basic, 'x-scope-orgid': 'of-secret:PLANT' });
});

describe('a probe gets only the secrets that its site lists', () => {
  const siteWith = (fields) =>
    siteRow.parse({ id: 'plant', name: 'Plant', customer: 'acme', url: erp.url, ...fields });
  const runAt = (site, fields, siteAllow = [{ target: '127.0.0.1' }]) =>
    runSiteCheck(
      { ...deps, siteAllow },
      { tenant: 'north', site },
      { id: 'check', probe: probeSchema.parse({ how: 'http', url: 'site:/login', ...fields }) },
    );
  const key = { headers: { 'X-Key': 'secret:KEY' } };

  test.each([
    key,
    { headers: { 'X-Key': 'env:KEY' } },
    { basicAuth: { user: 'ops', password: 'secret:KEY' } },
    { body: 'key=${secret:KEY}' },
  ])('%j is refused, also if the site uses that secret elsewhere', async (fields) => {
    const site = siteWith({
      connection: 'secret:KEY',
      prometheusAuth: key,
      secrets: { OTHER: 'secret:KEY' },
    });
    expect(await runAt(site, fields)).toMatchObject({
      outcome: 'refused',
      evidence: expect.stringContaining('does not list the secret KEY'),
    });
    expect(received).toEqual([]);
  });

  test.each([
    { secrets: { KEY: 'secret:PLANT' } },
    { target: { kind: 'script', folder: '/srv/erp', env: { KEY: 'secret:PLANT' } } },
  ])('%j lists it', async (fields) => {
    await runAt(siteWith(fields), key);
    expect(received[0].headers['x-key']).toBe('of-secret:PLANT');
  });

  test('another host gets it only if the operator has named that host for this site', async () => {
    const [site, fields] = [
      siteWith({ secrets: { KEY: 'secret:KEY' } }),
      { ...key, url: `${other.url}/login` },
    ];
    expect((await runAt(site, fields)).evidence).toContain('Secrets are sent only');
    expect(received).toEqual([]);
    await runAt(site, fields, [{ of: 'north/plant', target: '127.0.0.1' }]);
    expect(received[0].headers['x-key']).toBe('of-secret:KEY');
  });
});

const plain = { how: 'http', url: 'site:/' };

test('durations may be text, and a probe gains no field that would void its signature', () => {
  const { everyMs, probe } = monitorBody.parse({
    name: 'Login',
    everyMs: '5m',
    probe: { ...plain, timeoutMs: '5s' },
  });
  expect([everyMs, probe]).toStrictEqual([300_000, { ...plain, expectStatus: 200, timeoutMs: 5_000 }]);
});

test.each([
  { timeoutMs: '2m' },
  { timeoutMs: 'soon' },
  { expectStatus: [] },
  { headers: { 'a b': 'c' } },
  { headers: { a: 'b\r\nc: d' } },
  { headers: { 'Content-Length': '1' } },
  { body: '${secret:lower}' },
  { basicAuth: { user: 'ops', password: 'plain' } },
])('%j is rejected', (fields) => {
  expect(probeSchema.safeParse({ ...plain, ...fields }).success).toBe(false);
});

test('signers see the whole request', () => {
  expect(sourceOf(probeSchema.parse({ ...plain, ...login }))).toBe(
    'POST site:/\nX-Token: secret:PW\nAuthorization: Basic ops:secret:PW\n\n{"password":"${secret:PW}"}',
  );
});
