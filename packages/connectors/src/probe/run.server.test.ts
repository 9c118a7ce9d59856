import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createHttps } from 'node:https';
import { createServer as createTls } from 'node:tls';
import { probeSchema } from '@perennial/domain/prevention/probe/schema';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { freePort } from '../testing/free-port.ts';
import { stockDatabases } from '../testing/stock-databases.ts';
import { runProbe } from './run.ts';

const run = (probe, { database, inputs, ...site } = {}) =>
  runProbe(
    probeSchema.parse(probe),
    { allow: ['127.0.0.1'], database: async () => ({ url: database, trusted: false }), ...site },
    { inputs },
  );

const listen = async (server) => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.closeAllConnections?.();
    server.close();
  });
  return server.address().port;
};

test('HTTP fails on a wrong status, a missing text or silence, and reads only the start of an endless body', async () => {
  const port = await listen(
    createServer(({ url }, response) => {
      const pour = () => response.write('x'.repeat(65_536), (error) => error || pour());
      if (url === '/endless') pour();
      else if (url !== '/silent') response.writeHead(url === '/ok' ? 200 : 503).end('ready');
    }),
  );
  const outcomeOf = async (path, more = {}) =>
    (await run({ how: 'http', url: `site:/${path}`, ...more }, { url: `http://127.0.0.1:${port}` })).outcome;
  expect(await outcomeOf('ok', { expectText: 'ready' })).toBe('ok');
  expect(await outcomeOf('ok', { expectText: 'other' })).toBe('failed');
  expect(await outcomeOf('broken')).toBe('failed');
  expect(await outcomeOf('silent', { timeoutMs: 100 })).toBe('failed');
  expect(await outcomeOf('endless')).toBe('ok');
});

test('a closed port has failed, but an address that is not allowed, or a missing Prometheus, says nothing of the site', async () => {
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  for (const probe of [
    { how: 'tcp', host: '127.0.0.1', port },
    { how: 'http', url },
  ]) {
    expect((await run(probe)).outcome).toBe('failed');
    expect((await run(probe, { allow: [] })).outcome).toBe('refused');
  }
  expect((await run({ how: 'promql', query: 'up' }, { prometheus: url })).outcome).toBe('refused');
  expect(
    (await run({ how: 'sql', query: 'select 1' }, { database: `postgres://a@127.0.0.1:${port}/a` })).outcome,
  ).toBe('failed');
  expect(
    (await run({ how: 'sql', query: 'select 1' }, { database: `mysql://a@127.0.0.1:${port}/a` })).outcome,
  ).toBe('failed');
});

test('a certificate gives its days left', async () => {
  const args =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=erp -days 10';
  const pem = execFileSync('openssl', args.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] });
  const port = await listen(createTls({ key: pem, cert: pem }));
  expect(await run({ how: 'certificate', host: 'site', port }, { url: 'https://127.0.0.1' })).toMatchObject({
    outcome: 'ok',
    value: 9,
  });
});

test('a site’s own certificate authority is trusted by the probe that names it, and by no other', async () => {
  const args = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout - -subj /CN=erp';
  const pem = execFileSync('openssl', [...args.split(' '), '-addext', 'subjectAltName=IP:127.0.0.1'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  }).toString();
  const port = await listen(createHttps({ key: pem, cert: pem }, (_, response) => response.end()));
  const page = { how: 'http', url: `https://127.0.0.1:${port}/orders;jsessionid=1` };
  const ca = pem.slice(pem.indexOf('-----BEGIN CERTIFICATE'));
  expect(await run({ ...page, ca })).toMatchObject({ outcome: 'ok', path: '/orders' });
  expect(await run(page)).toMatchObject({
    outcome: 'refused',
    evidence: expect.stringContaining('field ca'),
  });
  expect(() => run({ ...page, ca: pem })).toThrow('no private key');
});

describe.each(stockDatabases)('SQL on $name', ({ start }) => {
  let db: Awaited<ReturnType<typeof start>>;
  beforeAll(async () => {
    db = await start();
  });
  afterAll(() => db.stop());
  const sql = (query, { inputs, database = db.as('reader'), ...more } = {}) =>
    run({ how: 'sql', query, ...more }, { database, inputs });

  test('returns a number, and rows up to the limit, with bound inputs', async () => {
    expect(await sql(`select qty from stock where lot = ${db.input}`, { inputs: ['批-1'] })).toMatchObject({
      outcome: 'ok',
      value: 3,
    });
    expect(
      (await sql(`select qty from stock where lot = ${db.input}`, { inputs: ["' or '1'='1"] })).rows,
    ).toEqual([]);
    expect(await sql('select lot, qty from stock', { maxRows: 2 })).toMatchObject({
      columns: ['lot', 'qty'],
      rows: [
        ['批-1', '3'],
        ['L-2', null],
      ],
      truncated: true,
    });
  });

  test('refuses what writes, a wrong query, a role that could write and a huge result', async () => {
    const huge = "select repeat('x', 9000000)";
    for (const query of [
      'delete from stock',
      'select taint()',
      'select 1; delete from stock',
      'select nothing',
      huge,
    ])
      expect((await sql(query)).outcome, query).toBe('refused');
    for (const database of [db.as('clerk'), db.owner])
      expect(await sql('select 1', { database })).toMatchObject({
        outcome: 'refused',
        evidence: expect.stringContaining('only read'),
      });
    expect((await sql('select count(*) from stock')).value).toBe(3);
  });

  test('a query that hangs has failed', async () => {
    expect((await sql(`select ${db.sleep}(30)`, { timeoutMs: 200 })).outcome).toBe('failed');
  });
});
