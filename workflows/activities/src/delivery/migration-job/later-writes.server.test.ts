import { createLaterWrites, recordWrites } from '@perennial/connectors/database/delta/reverse/later-writes';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { planHash } from '@perennial/domain/delivery/migration/plan/hash';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { jobHandlers } from './handlers.ts';

const plan: Plan = {
  version: 1,
  name: 'shop',
  site: 's',
  approvals: { load: 'change', goNoGo: 'change' },
  source: { kind: 'postgres', connection: 'secret:OLD' },
  target: { kind: 'postgres', connection: 'secret:NEW' },
  tables: ['item', 'bin'].map((name) => ({
    name,
    from: name,
    to: name,
    columns: [{ to: 'id', value: { from: 'id' } }],
  })),
  verify: { level: 'L1' },
};
const noStore = () => Promise.reject(new Error('no list writes a report'));
let server: TestPostgres;
let client: pg.Client;
const { 'list-later-writes': list, 'list-held': heldOf } = jobHandlers({
  planOf: async () => plan,
  reports: { note: noStore, measured: noStore, sources: noStore, seal: noStore },
  resolveSecret: async () => server.url,
});
const of = { tenant: 'demo', id: 'j' };
const run = { no: 'M-1', planHash: planHash(plan) };

beforeAll(async () => {
  server = await startPostgres();
  client = new pg.Client(server.url);
  await client.connect();
  await client.query(
    'CREATE TABLE item (id int PRIMARY KEY, name text); CREATE TABLE bin (id int PRIMARY KEY)',
  );
}, 60_000);
afterAll(async () => {
  await client.end();
  await server.stop();
});

test('before anything was loaded there is nothing to list, and no ledger is made to find that out', async () => {
  expect(await list({ ...run, query: { limit: 5 } }, of)).toEqual({ writes: [] });
  expect(await heldOf({ ...run, load: 'load', query: { limit: 5 } }, of)).toEqual({ rows: [] });
  expect((await client.query("SELECT FROM pg_namespace WHERE nspname = 'perennial'")).rowCount).toBe(0);
});

test('rows that stayed behind are told with their key and as they are now, one that was deleted by its key', async () => {
  await client.query("INSERT INTO item VALUES (7, '新'), (8, NULL)");
  await createLedger(client);
  await createLaterWrites(client);
  const reasons = [{ rule: 'target.22001', column: 'name', message: 'too long' }];
  const note = (name: string, id: string, state: 'carried' | 'held' | 'listed') =>
    recordWrites(client, { run: 'demo/M-1/load', name }, [
      { key: [id], state, reasons: state === 'held' ? reasons : [], places: [] },
    ]);
  await note('item', '7', 'held');
  await note('item', '8', 'carried');
  await note('item', '9', 'listed');
  await note('bin', '1', 'listed');
  const first = await list({ ...run, query: { limit: 2 } }, of);
  expect(first).toMatchObject({
    writes: [
      { table: 'bin', key: { id: '1' }, state: 'listed', row: null },
      { table: 'item', key: { id: '7' }, state: 'held', reasons, row: { id: '7', name: '新' } },
    ],
    next: { table: 'item', key: ['7'] },
  });
  const { next } = first;
  if (!next) throw new Error('there is more');
  const rest = await list({ ...run, query: { limit: 2, after: next } }, of);
  expect(rest).toMatchObject({ writes: [{ key: { id: '9' }, row: null }] });
  expect(rest).not.toHaveProperty('next');
  const carried = await list({ ...run, query: { limit: 5, table: 'item', state: 'carried' } }, of);
  expect(carried.writes).toMatchObject([{ key: { id: '8' }, row: { id: '8', name: null } }]);
});
