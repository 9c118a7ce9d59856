import { declarationOf, undeclared } from '@perennial/domain/delivery/upgrade/data/declared-rows';
import { inAddedParts, tableDifferences } from '@perennial/domain/delivery/upgrade/data/differences';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startErpDatabase } from '../../testing/erp-databases.ts';
import { mariadbMissing } from '../../testing/mariadb.ts';
import { systemPostgres } from '../../testing/postgres.ts';
import { readTables } from './tables.ts';

const tables = `DROP TABLE IF EXISTS item, heap, fresh;
  CREATE TABLE item (id int PRIMARY KEY, qty decimal(9, 2), note varchar(20));
  INSERT INTO item VALUES (1, 10, 'a'), (2, 20, NULL), (3, 30, '合格');
  CREATE TABLE heap (a int, b int); INSERT INTO heap VALUES (1, 2), (1, 2), (3, 4)`;

const cases = [
  ['UPDATE item SET qty = qty; DELETE FROM heap WHERE a = 1; INSERT INTO heap VALUES (1, 2), (1, 2)', []],
  ['DELETE FROM item WHERE id > 1', ['item']],
  ['UPDATE item SET id = 9 WHERE id = 3', ['item']],
  ['UPDATE item SET qty = 30 - qty WHERE id < 3', ['item.qty']],
  ["UPDATE item SET note = '' WHERE id = 2", ['item.note']],
  ["UPDATE item SET note = 'A' WHERE id = 1", ['item.note']],
  ["UPDATE item SET note = 'a ' WHERE id = 1", ['item.note']],
  ['ALTER TABLE item ADD expiry date; UPDATE item SET qty = 0', ['item.expiry', 'item.qty']],
  ['ALTER TABLE item DROP note', ['item.note']],
  ['ALTER TABLE heap ADD c int DEFAULT 1', ['heap.c']],
  ['UPDATE heap SET b = 7 WHERE a = 1', ['heap']],
  ['DELETE FROM heap; INSERT INTO heap VALUES (1, 2), (1, 4), (3, 2)', ['heap']],
  ['DROP TABLE heap; CREATE TABLE fresh (a int)', ['heap', 'fresh']],
];

for (const [engine, isMissing, readOnly] of [
  [
    'postgresql',
    !systemPostgres,
    "CREATE ROLE ro LOGIN PASSWORD 'ro' IN ROLE pg_read_all_data, reader; CREATE ROLE few LOGIN PASSWORD 'ro' IN ROLE reader",
  ],
  [
    'mysql',
    mariadbMissing,
    "CREATE USER ro IDENTIFIED BY 'ro', few IDENTIFIED BY 'ro'; GRANT SELECT ON erp.* TO ro; GRANT SELECT ON erp.lot TO few",
  ],
])
  describe.skipIf(isMissing)(engine, () => {
    let database = {};
    beforeAll(async () => {
      database = await startErpDatabase[engine]();
      database.sql(readOnly);
    });
    afterAll(() => database.stop());

    const read = (earlier, { user = 'ro', volatile, withoutRows } = {}) => {
      const url = user === 'erp' ? database.url : database.url.replace(/\/\/.*@/, `//${user}:ro@`);
      const keys = earlier?.tables.map(({ name, key }) => [name, key]) ?? [];
      const request = { method: 2, keys, withoutRows, position: earlier?.position, timeoutMs: 60_000 };
      return readTables({ url, trusted: true, allow: [] }, volatile, request, new AbortController().signal);
    };
    const differencesAfter = async (sql, options) => {
      const before = await read(undefined, options);
      database.sql(sql);
      return tableDifferences(before, await read(before, options));
    };

    test.each(cases)('%s', async (sql, names) => {
      database.sql(tables);
      const found = await differencesAfter(sql);
      expect(Object.values({ ...declarationOf(found, {}), deletionLimits: [] }).flat()).toEqual(names);
      expect(undeclared(found, declarationOf(found, {}))).toEqual([]);
    });

    test('declared columns do not excuse lost rows, and volatile names are not read', async () => {
      database.sql(tables);
      const volatile = { tables: ['hea*'], columns: ['*.note'] };
      expect(await differencesAfter("DELETE FROM heap; UPDATE item SET note = 'x'", { volatile })).toEqual(
        [],
      );
      const lost = await differencesAfter('DELETE FROM item WHERE id = 1');
      expect(undeclared(lost, { columns: ['item.*'] })).toMatchObject([{ name: 'item', before: 3, now: 2 }]);
    });

    test('only values in an added column are lost when it is dropped', async () => {
      database.sql(tables);
      const original = await read();
      database.sql('ALTER TABLE item ADD shelf int');
      expect(inAddedParts(await differencesAfter('INSERT INTO item (id) VALUES (4)'), original)).toEqual([]);
      expect(inAddedParts(await differencesAfter('UPDATE item SET shelf = 1'), original)).toMatchObject([
        { columns: ['shelf'] },
      ]);
    });

    test('what the role cannot see is named', async () => {
      const hidden = expect.objectContaining({ name: engine === 'mysql' ? '*' : 'log' });
      expect((await read(undefined, { user: 'few' })).unreadable).toContainEqual(hidden);
      expect((await read(undefined, { user: 'few', withoutRows: true })).unreadable).toContainEqual(hidden);
      expect((await read()).unreadable).not.toContainEqual(hidden);
    });

    if (engine === 'mysql')
      test('a replica proves nothing', async () => {
        database.sql('SET GLOBAL read_only = 1');
        const { unreadable } = await read();
        database.sql('SET GLOBAL read_only = 0');
        expect(unreadable).toEqual([{ name: '*', reason: expect.stringContaining('replica') }]);
      });

    if (engine === 'postgresql')
      test('written rows are counted, in any schema, partition or large object; row security hides nothing', async () => {
        database.sql(`SET ROLE erp; CREATE SCHEMA "O'dd"; CREATE TABLE "O'dd"."a""b" (seed int, written bytea) PARTITION BY LIST (seed);
          CREATE TABLE rest PARTITION OF "O'dd"."a""b" DEFAULT; CREATE TABLE no_columns ();
          INSERT INTO rest VALUES (1), (2), (3)`);
        const writes = `DELETE FROM rest WHERE seed = 1; INSERT INTO rest VALUES (4); UPDATE rest SET written = 'x' WHERE seed = 2;
          SELECT lo_put(oid, 0, 'S') FROM pg_largeobject_metadata`;
        const [rows, objects] = await differencesAfter(writes, { user: 'erp' });
        expect(rows).toMatchObject({ name: `O'dd.a"b`, before: 3, now: 3, written: 2 });
        expect([objects.name, objects.written]).toEqual(['pg_largeobject', undefined]);
        database.sql('ALTER TABLE lot ENABLE ROW LEVEL SECURITY');
        expect((await read()).unreadable.map(({ name }) => name)).toContain('lot');
      });
  });
