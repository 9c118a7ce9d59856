import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { setupFault } from '@perennial/connectors/database/source-error';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { aPlan } from '@perennial/domain/delivery/migration/testing/a-migration';
import { msg } from '@perennial/messages/message';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { jobHandlers } from './handlers.ts';

let server: TestPostgres;
const secrets = new Map<string, string>();
const noStore = () => Promise.reject(new Error('no job writes a report'));
const handlers = jobHandlers({
  planOf: async () => undefined,
  reports: { note: noStore, measured: noStore, sources: noStore, seal: noStore },
  resolveSecret: async (name) => {
    const value = secrets.get(name);
    if (value === undefined) throw setupFault(msg('source.noSecret', { key: name }));
    return value;
  },
});
const of = { tenant: 'demo', id: 'j' };
const introspect = (connection: `secret:${string}`, schema = 'public') =>
  handlers.introspect({ database: { kind: 'postgres', connection, schema } }, of);

beforeAll(async () => {
  server = await startPostgres();
  secrets.set('secret:GOOD', server.url);
  secrets.set('secret:AWAY', 'postgres://u:topsecret@127.0.0.1:1/erp');
  secrets.set('secret:WRONG', server.url.replace('site-password', 'not-this-one'));
  secrets.set('secret:MARIADB', 'mysql://u:topsecret@127.0.0.1:1/erp');
  secrets.set('secret:NONE', server.url.replace(/postgres$/, 'nowhere'));
}, 60_000);
afterAll(() => server.stop());

test('a schema is described', async () => {
  expect(await introspect('secret:GOOD')).toMatchObject({ engine: 'postgres', tables: [] });
});

test.each([
  ['secret:AWAY', 'The database is unreachable.', 'database.unavailable'],
  ['secret:MARIADB', 'The database is unreachable.', 'database.unavailable'],
  ['secret:WRONG', '/connection: secret:WRONG: The database rejected the credentials.', 'request.invalid'],
  ['secret:NONE', '/connection: secret:NONE: The database does not exist.', 'request.invalid'],
] as const)('%s: the database %s, and no word of where it is', async (connection, why, code) => {
  const error = await introspect(connection).catch((e: unknown) => e);
  expect(error).toMatchObject({ code, message: expect.stringContaining(why) });
  expect(String(error)).toContain(connection);
  expect(JSON.stringify(error) + String(error)).not.toMatch(/127\.0\.0\.1|topsecret|not-this-one|:1\b/);
});

test('a schema, a secret or a folder that is not there is the asker’s to correct', async () => {
  await expect(introspect('secret:GOOD', 'nope')).rejects.toMatchObject({
    code: 'request.invalid',
    details: {
      errors: [
        { path: '/connection', message: expect.stringContaining('The schema "nope" does not exist.') },
      ],
    },
  });
  await expect(introspect('secret:MISSING')).rejects.toMatchObject({ code: 'request.invalid' });
  // A file source gets a specific error, not "database unavailable".
  secrets.set('secret:FILES', '/srv/no-such-export');
  const files = { database: { kind: 'files', connection: 'secret:FILES' } } as const;
  await expect(handlers.introspect(files, of)).rejects.toMatchObject({
    code: 'request.invalid',
    message: expect.stringContaining('The folder cannot be read (ENOENT).'),
  });
});

test('of a plan both connections are told, each at its place', async () => {
  const plan: Plan = {
    ...aPlan(),
    source: { kind: 'postgres', connection: 'secret:MISSING' },
    target: { kind: 'postgres', connection: 'secret:WRONG' },
  };
  await expect(handlers['inspect-plan']({ plan }, of)).rejects.toMatchObject({
    code: 'request.invalid',
    details: { errors: [{ path: '/source/connection' }, { path: '/target/connection' }] },
  });
});

test('a sample has at most five rows with shortened values, with or without a key', async () => {
  const session = await openSession({ connectionString: server.url, name: 'test', schema: 'public' });
  await session.query(`CREATE SCHEMA old; SET search_path = old;
    CREATE TABLE keyed (id int PRIMARY KEY, name text, scan bytea, note text);
    INSERT INTO keyed SELECT i, repeat('导管', 150), '\\x00ff', NULL FROM generate_series(1, 5000) i;
    CREATE TABLE keyless AS TABLE keyed; CREATE VIEW seen AS TABLE keyed; CREATE TABLE empty (id int PRIMARY KEY)`);
  await session.end();
  const sample = (table: string) =>
    handlers['sample-rows'](
      { source: { kind: 'postgres', connection: 'secret:GOOD', schema: 'old' }, table },
      of,
    );
  for (const table of ['keyed', 'keyless', 'seen'])
    expect(await sample(table), table).toEqual({
      columns: ['id', 'name', 'scan', 'note'],
      rows: [...'12345'].map((id) => [id, expect.stringMatching(/^导管.{150,199}$/), '\\x00ff', null]),
    });
  expect(await sample('empty')).toEqual({ columns: ['id'], rows: [] });
  await expect(sample('missing')).rejects.toMatchObject({ details: { errors: [{ path: '/table' }] } });
});

test('an exported file is sampled too', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'perennial-sample-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'items.csv'), `code,name\n${'A,导管\n'.repeat(9)}`);
  secrets.set('secret:EXPORT', folder);
  const source = { kind: 'files', connection: 'secret:EXPORT' } as const;
  expect((await handlers['sample-rows']({ source, table: 'items' }, of)).rows).toEqual(
    Array(5).fill(['A', '导管']),
  );
});
