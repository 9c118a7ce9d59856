import { startPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, expect, test } from 'vitest';
import { aPostgres, draftedRun } from './testing/target-world.ts';

const server = await startPostgres();
afterAll(() => server.stop());

test('batched counts include partitions and exclude child tables, and changes after the last round are noticed', async () => {
  const old = await aPostgres(
    server,
    `CREATE SCHEMA "Stock";
     CREATE TABLE "Stock".lot (id int PRIMARY KEY) PARTITION BY RANGE (id);
     CREATE TABLE "Stock".lot_all PARTITION OF "Stock".lot DEFAULT;
     CREATE TABLE lot (id int PRIMARY KEY);
     CREATE TABLE old_lot (PRIMARY KEY (id)) INHERITS (lot);
     INSERT INTO "Stock".lot VALUES (1), (2), (3);
     INSERT INTO lot VALUES (1);
     INSERT INTO old_lot VALUES (2), (3)`,
  );
  const run = await draftedRun(old, await aPostgres(server));
  expect([...(await run.step('probe')), ...(await run.load())]).toEqual([]);
  expect(await run.step('lastDelta', 'verifyTouched')).toEqual([]);

  await old.sql(
    'INSERT INTO "Stock".lot VALUES (4); CREATE TABLE late_table (id int); CREATE SEQUENCE late_no',
  );
  const findings = (await run.step('verifyTouched')).join('\n');
  for (const text of ['4 rows', 'late_table', 'late_no']) expect(findings).toContain(text);
});

test('with enough tables for two sessions, each table keeps its own results', async () => {
  const names = Array.from({ length: 101 }, (_, i) => `t${100 + i}`);
  const tables = names.map(
    (name, i) =>
      `CREATE TABLE ${name} (id serial PRIMARY KEY, qty int); INSERT INTO ${name} VALUES (${i + 1}, 0)`,
  );
  const target = await aPostgres(server);
  const run = await draftedRun(await aPostgres(server, tables.join(';')), target);
  expect([...(await run.step('probe')), ...(await run.load())]).toEqual([]);
  expect(await run.step('lastDelta', 'verifyTouched', 'setSequences')).toEqual([]);
  const nextIds = await target.sql(`SELECT ${names.map((name) => `nextval('${name}_id_seq')`).join(', ')}`);
  expect(nextIds).toEqual([names.map((_, i) => i + 2).join('|')]);

  await target.sql('UPDATE t101 SET qty = 1; UPDATE t200 SET qty = 1');
  const findings = (await run.step('verifyTouched')).join('\n');
  expect([...new Set(findings.match(/\bt\d{3}\b/g))]).toEqual(['t101', 't200']);
}, 180_000);
