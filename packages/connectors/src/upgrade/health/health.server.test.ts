import type { HealthCheck, Probe } from '@perennial/domain/delivery/upgrade/plan/rules';
import pg from 'pg';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { localDeps } from '../../testing/deps.ts';
import { freePort } from '../../testing/free-port.ts';
import { httpSite } from '../../testing/http-site.ts';
import { startPostgres, type TestPostgres } from '../../testing/postgres.ts';
import { SiteUnavailable } from '../errors.ts';
import { checkHealth } from './check.ts';
import { measure } from './measure.ts';
import type { ProbedSite } from './site.ts';

let server: TestPostgres;
let web: Awaited<ReturnType<typeof httpSite>>;
let site: ProbedSite;
/** Successive HTTP responses. The last one repeats. */
let answers: { status?: number; body: string }[] = [];
const asked: string[] = [];

beforeAll(async () => {
  [server, web] = await Promise.all([
    startPostgres(),
    httpSite((request, response) => {
      asked.push(request.url ?? '');
      const { status = 200, body } = (answers.length > 1 ? answers.shift() : answers[0]) ?? { body: '' };
      if (body === 'cut off') request.socket.destroy();
      else response.writeHead(status).end(body);
    }),
  ]);
  const client = new pg.Client(server.url);
  await client.connect();
  await client.query('create table stock (qty numeric)');
  await client.query('insert into stock values (1.50), (2.50)');
  await client.end();
}, 60_000);
afterAll(async () => {
  await web?.close();
  await server?.stop();
});

const waiting = { signal: AbortSignal.timeout(120_000) };
beforeEach(() => {
  asked.length = 0;
  site = {
    id: 'acme 1',
    url: `${web.url}/erp`,
    connection: 'secret:ERP',
    prometheus: `${web.url}/prom/`,
    planHash: 'a'.repeat(64),
    env: { PERENNIAL_SITE: 'acme 1' },
    deps: { ...localDeps, resolveSecret: async () => server.url },
    target: {
      ask: async ({ script }) => {
        if (script === 'away') throw new SiteUnavailable('no route to host');
        return script === 'fails' ? { exitCode: 3, output: 'no' } : { exitCode: 0, output: `${script}\n` };
      },
    },
  };
});
const look = (probe: Probe) => measure(probe, site, waiting);

describe('a page', () => {
  test('measures the full response time', async () => {
    answers = [{ body: '库存 up' }];
    const seen = await look({ kind: 'http', path: '/health', expectText: '库存' });
    expect(seen).toMatchObject({ pass: true, value: expect.stringMatching(/^\d+$/) });
    expect(asked).toEqual(['/erp/health']);
  });

  test.each([
    ['another status', { status: 500, body: 'oops' }],
    ['another text', { body: 'down for maintenance' }],
    ['a connection that breaks off', { body: 'cut off' }],
  ])('%s is a failure', async (_, answer) => {
    answers = [answer];
    expect(await look({ kind: 'http', path: '/', expectText: 'up' })).toMatchObject({ pass: false });
  });

  test('a refused connection fails; an unknown host is inconclusive', async () => {
    site = { ...site, url: `http://127.0.0.1:${await freePort()}` };
    expect(await look({ kind: 'http', path: '/' })).toMatchObject({ pass: false });
    site = { ...site, url: 'http://10.0.0.1' };
    expect(await look({ kind: 'http', path: '/' })).toEqual({
      evidence: expect.stringContaining('No response from GET http://10.0.0.1/: 10.0.0.1 does not use TLS.'),
      evidenceCode: 'health.noResponse',
      evidenceParams: expect.any(Object),
    });
    site = { ...site, url: 'https://absent.invalid' };
    expect(await look({ kind: 'http', path: '/' })).not.toHaveProperty('pass');
  });
});

describe('a query', () => {
  test('returns values as the database formats them', async () => {
    expect(await look({ kind: 'sql', query: 'select sum(qty) from stock' })).toMatchObject({ value: '4.00' });
  });
  test.each([
    'select sum(qty) from stock where false',
    'select 1 where false',
    'delete from stock',
    'selekt',
  ])('no value is no measurement: %s', async (query) => {
    const { evidenceCode: _code, evidenceParams: _params, ...measured } = await look({ kind: 'sql', query });
    expect(measured).toEqual({ evidence: expect.any(String) });
  });
  test('a long value is replaced by its hash', async () => {
    const { value } = await look({ kind: 'sql', query: `select repeat('x', 5000)` });
    expect(value).toMatch(/^sha256:[0-9a-f]{64}$/);
    expect((await look({ kind: 'sql', query: `select repeat('x', 4999) || 'y'` })).value).not.toBe(value);
  });
});

describe('Prometheus', () => {
  const vector = (...values: string[]) => ({
    body: JSON.stringify({
      status: 'success',
      data: { resultType: 'vector', result: values.map((v) => ({ metric: {}, value: [1767571200.5, v] })) },
    }),
  });
  test('one number is a measurement', async () => {
    answers = [vector('0.25')];
    expect(await look({ kind: 'prometheus', query: 'max(up)' })).toMatchObject({ value: '0.25' });
    expect(asked).toEqual(['/prom/api/v1/query?query=max%28up%29']);
    const scalar = { status: 'success', data: { resultType: 'scalar', result: [1767571200, '7'] } };
    answers = [{ body: JSON.stringify(scalar) }];
    expect(await look({ kind: 'prometheus', query: 'scalar(up)' })).toMatchObject({ value: '7' });
  });
  test.each([
    ['no series', vector()],
    ['several', vector('1', '1')],
    ['NaN', vector('NaN')],
    ['an error', { status: 422, body: '{"status":"error"}' }],
    ['a page', { body: '<html>' }],
  ])('%s is none', async (_, answer) => {
    answers = [answer];
    const {
      evidenceCode: _code,
      evidenceParams: _params,
      ...measured
    } = await look({ kind: 'prometheus', query: 'up' });
    expect(measured).toEqual({ evidence: expect.any(String) });
  });
  test('reports query errors from Prometheus verbatim', async () => {
    answers = [{ status: 400, body: '{"status":"error","error":"parse error: unclosed left parenthesis"}' }];
    expect(await look({ kind: 'prometheus', query: 'max(up' })).toEqual({
      evidence: expect.stringContaining('answered 400: parse error: unclosed left parenthesis'),
    });
  });
});

test('a command prints its measurement; one that fails, or cannot be asked, has none', async () => {
  expect(await look({ kind: 'command', run: '42' })).toMatchObject({ value: '42' });
  expect(await look({ kind: 'command', run: 'fails' })).toEqual({
    exitCode: 3,
    evidence: 'The command exited with code 3.\nno',
    evidenceCode: 'list.lines',
    evidenceParams: {
      onePerLine: [expect.objectContaining({ messageCode: 'health.exitCode' }), { message: 'no' }],
    },
  });
  expect(await look({ kind: 'command', run: 'away' })).toEqual({
    evidence: 'The measurement failed: no route to host',
    evidenceCode: 'health.failed',
    evidenceParams: { detail: 'no route to host' },
  });
});

test('a webhook returns a verdict or a value', async () => {
  const url = `${web.url}/judge?site={site}`;
  answers = [{ body: '{"pass":false,"value":3}' }, { body: '{"value":"ok"}' }, { body: '{"ok":true}' }];
  expect(await look({ kind: 'webhook', url })).toMatchObject({ pass: false, value: '3' });
  expect(await look({ kind: 'webhook', url })).toMatchObject({ value: 'ok' });
  expect(await look({ kind: 'webhook', url })).toEqual({
    evidence: expect.stringContaining('returned {}'),
    evidenceCode: 'health.webhook',
    evidenceParams: expect.objectContaining({ result: '{}' }),
  });
  expect(asked[0]).toBe('/judge?site=acme%201');
});

describe('a check', () => {
  const check: HealthCheck = {
    id: 'up',
    probe: { kind: 'http', path: '/' },
    count: 4,
    failureLimit: 1,
    intervalMs: 1,
  };
  const [up, down] = [{ body: '' }, { status: 503, body: '' }];

  test('takes the configured measurements and tolerates failures up to the limit', async () => {
    answers = [up, down, up, up];
    expect(await checkHealth(check, site, undefined, waiting)).toMatchObject({ id: 'up', verdict: 'passed' });
    expect(asked).toHaveLength(4);
  });

  test('ends as soon as it has failed', async () => {
    answers = [down, down, up];
    expect((await checkHealth(check, site, undefined, waiting)).verdict).toBe('failed');
    expect(asked).toHaveLength(2);
  });

  test('stops when the caller aborts', async () => {
    answers = [up];
    const leaving = new AbortController();
    const checked = checkHealth({ ...check, intervalMs: 60_000 }, site, undefined, {
      signal: leaving.signal,
      beat: () => leaving.abort(),
    });
    await expect(checked).rejects.toThrow();
  });
});
