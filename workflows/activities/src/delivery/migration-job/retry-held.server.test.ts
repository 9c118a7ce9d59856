import { type Copy, CopyWorld, sameRow } from '@perennial/connectors/database/testing/copy-world';
import { planHash } from '@perennial/domain/delivery/migration/plan/hash';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { jobHandlers } from './handlers.ts';

const tables = { cust: ['id', 'name'], ord: ['id', 'cust'] };
const plan: Plan = {
  version: 1,
  name: 'shop',
  site: 's',
  approvals: { load: 'change', goNoGo: 'change' },
  source: { kind: 'postgres', connection: 'secret:OLD' },
  target: { kind: 'postgres', connection: 'secret:NEW' },
  tables: Object.entries(tables).map(([name, columns]) => ({
    name,
    from: name,
    to: name,
    columns: columns.map((column) => ({ to: column, value: { from: column } })),
  })),
  verify: { level: 'L1' },
};

let world: CopyWorld;
beforeAll(async () => {
  world = await CopyWorld.start();
}, 60_000);
afterAll(() => world.stop());

test('rows go in as they were sent once what held them back is mended, those others refer to first', async () => {
  await world.legacy.query(`CREATE TABLE cust (id int PRIMARY KEY, name text); INSERT INTO cust VALUES (1, 'a'), (2, 'long name');
    CREATE TABLE ord (id int PRIMARY KEY, cust int); INSERT INTO ord VALUES (1, 1), (2, 2), (3, 9)`);
  await world.target.query(`CREATE TABLE cust (id int PRIMARY KEY, name varchar(3));
    CREATE TABLE ord (id int PRIMARY KEY, cust int REFERENCES cust)`);
  const run = 'demo/M-1/load';
  for (const [table, columns] of Object.entries(tables)) {
    const copy: Copy = {
      spec: { table, columns, key: ['id'] },
      writes: [{ table, columns, upsertKey: ['id'], mode: 'upsert' }],
      mapper: sameRow(columns),
    };
    await world.plan(run, copy);
    await world.lane(run, copy);
  }
  const noStore = () => Promise.reject(new Error('no retry writes a report'));
  const { 'retry-held': retry } = jobHandlers({
    planOf: async () => plan,
    reports: { note: noStore, measured: noStore, sources: noStore, seal: noStore },
    resolveSecret: async (name) => (name === 'secret:OLD' ? world.urls.source : world.urls.target),
  });
  const rows = [
    { table: 'ord', chunk: 1, ordinal: 1 },
    { table: 'ord', chunk: 1, ordinal: 2 },
    { table: 'cust', chunk: 1, ordinal: 1 },
    { table: 'bin', chunk: 1, ordinal: 1 },
  ];
  const again = async () => {
    const asks = { no: 'M-1', planHash: planHash(plan), rows, by: 'ann', why: 'the column is wider now' };
    const answer = await retry(asks, { tenant: 'demo', id: 'j' });
    return answer.rows.map(({ table, ordinal, kind }) => `${table}/${ordinal} ${kind}`);
  };
  const missing = ['ord/2 still-rejected', 'bin/1 unknown'];
  expect(await again()).toEqual(['cust/1 still-rejected', 'ord/1 still-rejected', ...missing]);
  await world.target.query('ALTER TABLE cust ALTER name TYPE text');
  expect(await again()).toEqual(['cust/1 fixed', 'ord/1 fixed', ...missing]);
  expect(await again()).toEqual(['cust/1 settled', 'ord/1 settled', ...missing]);
  expect((await world.target.query('SELECT id FROM ord ORDER BY id')).rows).toEqual([
    { id: '1' },
    { id: '2' },
  ]);
});
