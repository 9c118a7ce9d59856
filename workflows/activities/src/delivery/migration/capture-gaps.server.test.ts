/** Changes that capture does not see arrive all the same, and only their tables are compared inside the freeze. */
import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { asActivity } from './testing/as-activity.ts';
import {
  expectEqual,
  mariadbDatabase,
  migrationOf,
  postgresDatabase,
  type TestDatabase,
} from './testing/least-privileged.ts';
import { watchSlot } from './watch-slot.ts';

let server: TestPostgres;
beforeAll(async () => {
  server = await startPostgres(['-c', 'wal_level=logical']);
});
afterAll(() => server?.stop());

const itemDdl = 'CREATE TABLE item (id int PRIMARY KEY, qty int)';
const ddl = `${itemDdl}; CREATE TABLE other (id int PRIMARY KEY)`;
const rows = 'INSERT INTO item VALUES (1, 1), (2, 2), (3, 3)';
const refill = 'INSERT INTO item VALUES (1, 9), (7, 7), (8, 8)';
const unseen = 'UPDATE item SET qty = 5 WHERE id = 2';

const loaded = async (old: TestDatabase, targetDdl = ddl) => {
  const fresh = await postgresDatabase(server, targetDdl);
  const exclude = [{ reason: 'Left by a swap', tables: ['perennial.was'] }];
  const run = await migrationOf(old, fresh, (plan) => ({ ...plan, exclude }));
  await run.load();
  return { old, fresh, run };
};
const fromPostgres = async (by: string) =>
  loaded(await postgresDatabase(server, `${ddl}; ${rows}`, by === 'slot' ? 'REPLICATION' : ''));

const onPublication = (change: string): string =>
  `DO $$ BEGIN EXECUTE format('ALTER PUBLICATION %I ${change}', (SELECT pubname FROM pg_publication)); END $$`;
const swap = `DO $$ BEGIN EXECUTE format('SET ROLE %s_app', current_database()); CREATE TABLE next (LIKE item INCLUDING ALL);
  INSERT INTO next SELECT id, 0 FROM item; ALTER TABLE item RENAME TO was; ALTER TABLE next RENAME TO item;
  CREATE SCHEMA perennial; ALTER TABLE was SET SCHEMA perennial; RESET ROLE; END $$`;

/** Statements on `item`, by the name of the table that they are run on instead. */
type Scenarios = Record<string, string[]>;

/** Every table ends equal, and exactly those of `gaps` are compared inside the freeze. */
const exercise = async (
  create: (statements: string[]) => Promise<TestDatabase>,
  captured: Scenarios,
  gaps: Scenarios,
): Promise<TestDatabase> => {
  const scenarios = Object.entries({ ...captured, ...gaps });
  const on = (table: string, sql: string): string => sql.replaceAll(/\bitem\b/g, table);
  const tables = scenarios.map(([table]) => on(table, itemDdl));
  const source = await create([...tables, ...scenarios.map(([table]) => on(table, rows))]);
  const { old, fresh, run } = await loaded(source, tables.join(';'));
  for (const [table, statements] of scenarios) await old.run(...statements.map((sql) => on(table, sql)));
  expect(await run.cutOver()).toBe(Object.keys(gaps).length);
  await expectEqual(old, fresh, ...scenarios.map(([table]) => table));
  return old;
};

const truncated = ['TRUNCATE item', refill];
const renamed = [
  'ALTER TABLE item RENAME TO aside',
  'UPDATE aside SET qty = 0',
  'ALTER TABLE aside RENAME TO item',
];

test('with triggers, TRUNCATE, DDL and disabled triggers are found', async () => {
  await exercise(
    (statements) => postgresDatabase(server, statements.join(';')),
    { as_replica: ['SET session_replication_role = replica', unseen] },
    {
      truncated,
      swapped: [swap],
      rewritten: ['ALTER TABLE item ALTER qty TYPE bigint USING qty * 2'],
      disabled: ['ALTER TABLE item DISABLE TRIGGER USER', unseen, 'ALTER TABLE item ENABLE TRIGGER USER'],
    },
  );
});

test('with a slot, TRUNCATE and a table that was renamed or unpublished for a while are found', async () => {
  await exercise(
    (statements) => postgresDatabase(server, statements.join(';'), 'REPLICATION'),
    { ordinary: [unseen, 'ANALYZE item', 'VACUUM FREEZE item'] },
    {
      truncated,
      renamed,
      unpublished: [onPublication('DROP TABLE item'), unseen, onPublication('ADD TABLE item')],
    },
  );
});

test.each([
  ['a swapped table', [swap]],
  ['a dropped slot', ['SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots', unseen]],
])('after %s the slot is replaced and every table is compared', async (_, statements) => {
  const { old, fresh, run } = await fromPostgres('slot');
  await old.run(...statements);
  expect(await run.cutOver()).toBe(2);
  await expectEqual(old, fresh, 'item');
});

test('a gap before the freeze is repaired by the next round, and capture goes on', async () => {
  const { old, fresh, run } = await fromPostgres('triggers');
  await old.run('ALTER TABLE item DISABLE TRIGGER USER', 'DELETE FROM item', refill);
  await run.pass('applyDelta');
  await expectEqual(old, fresh, 'item');
  await old.run('UPDATE item SET qty = 0', 'SELECT pg_sleep(0.05)');
  const [round] = await run.pass('applyDelta');
  expect(round?.counts?.lagMs).toBeGreaterThanOrEqual(50);
  expect(round?.accounts?.map(({ name }) => name)).toEqual(['item']);
  expect(await run.cutOver()).toBe(0);
  await expectEqual(old, fresh, 'item');
});

test('a run without baselines, as of an earlier release, compares every table', async () => {
  const { fresh, run } = await fromPostgres('slot');
  await fresh.run('DROP TABLE perennial.capture_baseline');
  expect(await run.cutOver()).toBe(2);
});

test('partitions and other schemas are captured, frozen and checked for gaps', async () => {
  const parted = `CREATE SCHEMA sales; CREATE TABLE sales.item (id int PRIMARY KEY, qty int) PARTITION BY RANGE (id);
    CREATE TABLE sales.rest PARTITION OF sales.item DEFAULT; ${itemDdl}`;
  for (const attributes of ['', 'REPLICATION']) {
    const { old, fresh, run } = await loaded(await postgresDatabase(server, parted, attributes), parted);
    await old.run(rows, 'INSERT INTO sales.item VALUES (4, 4)');
    await run.pass('applyDelta');
    await expectEqual(old, fresh, 'item', 'sales.item');
    await old.run('TRUNCATE sales.rest', 'INSERT INTO sales.item VALUES (5, 5)');
    expect(await run.cutOver()).toBe(1);
    await expectEqual(old, fresh, 'item', 'sales.item');
    await expect(old.run('DELETE FROM sales.rest')).rejects.toThrow('read-only');
  }
});

test('a column or table that is added during the run fails a check', async () => {
  const { old, run } = await fromPostgres('triggers');
  await old.run('ALTER TABLE item ADD price int DEFAULT 1', 'CREATE TABLE late (id int)');
  await run.pass('freeze', 'lastDelta');
  const { findings } = await run.step('verifyTouched');
  expect(findings.map(({ id }) => id).sort()).toEqual([
    expect.stringMatching(/scope.*price/),
    'L0.scope.late',
  ]);
});

test('a slot that reaches its limit is dropped, and the next round repairs every table', async () => {
  const old = await postgresDatabase(server, `${ddl}; ${rows}`, 'REPLICATION');
  const fresh = await postgresDatabase(server, ddl);
  const run = await migrationOf(old, fresh, (plan) => ({ ...plan, capture: { maxRetainedWalMb: 16 } }));
  await run.load();
  const watch = async () => (await asActivity(() => watchSlot(run.deps)(run.of))).counts;
  expect(await watch()).toMatchObject({ lost: 0, limitBytes: 16 * 2 ** 20 });
  await old.run(unseen, "SELECT pg_logical_emit_message(true, 'filler', repeat('x', 17000000))");
  expect(await watch()).toMatchObject({ lost: 1, retainedBytes: 0 });
  expect(await old.run('SELECT FROM pg_replication_slots')).toEqual([]);
  await run.pass('applyDelta');
  await expectEqual(old, fresh, 'item');
  expect(await watch()).toMatchObject({ lost: 0 });
});

describe.skipIf(mariadbMissing)(mariadbTitle('from MariaDB'), () => {
  let world: MysqlWorld;
  beforeAll(async () => {
    world = await MysqlWorld.start();
  });
  afterAll(() => world?.stop());

  test('TRUNCATE and DDL are found, and the freeze holds', async () => {
    const old = await exercise(
      (statements) => mariadbDatabase(world, ...statements),
      { ordinary: [unseen] },
      {
        truncated,
        narrowed: ['UPDATE item SET qty = 300', 'ALTER TABLE item MODIFY qty tinyint'],
        swapped: [
          'CREATE TABLE next LIKE item',
          'INSERT INTO next SELECT id, 0 FROM item',
          'RENAME TABLE item TO was, next TO item',
          'DROP TABLE was',
        ],
      },
    );
    await expect(old.run('DELETE FROM swapped')).rejects.toThrow('has moved');
  });

  test('triggers that were dropped are created again, and the table is repaired', async () => {
    const { old, fresh, run } = await loaded(await mariadbDatabase(world, ...ddl.split(';'), rows));
    for (const [name] of await old.run("SHOW TRIGGERS LIKE 'item'")) await old.run(`DROP TRIGGER ${name}`);
    await old.run(unseen);
    await run.pass('applyDelta');
    await old.run('UPDATE item SET qty = 6 WHERE id = 1');
    expect(await run.cutOver()).toBe(0);
    await expectEqual(old, fresh, 'item');
  });
});
