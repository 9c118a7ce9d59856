import { execFileSync } from 'node:child_process';
import { tableDifferences } from '@perennial/domain/delivery/upgrade/data/differences';
import { objectDifferences } from '@perennial/domain/delivery/upgrade/data/object-differences';
import { describe, expect, onTestFinished, test } from 'vitest';
import { mariadbMissing, startMariadb } from '../../testing/mariadb.ts';
import { mysqlMissing, startMysql } from '../../testing/mysql.ts';
import { startSystemPostgres, systemPostgres } from '../../testing/postgres.ts';
import { listObjects, pageOfObjects } from './objects.ts';
import { withQuery } from './session.ts';
import { readTables } from './tables.ts';

const options = { name: 'erp', timeoutMs: 100_000, signal: new AbortController().signal };
const run = (program, args, input) => execFileSync(program, args, { input, stdio: 'pipe' });

/** A dump and restore must change nothing, and each statement exactly what it is listed with. */
const expectDifferences = async (url, sql, dump, cases) => {
  const list = () => withQuery({ url, trusted: true, allow: [] }, options, listObjects);
  let before = await list();
  expect(before.unknown).toEqual([]);
  for (const [statements, ...expected] of [[dump()], ...cases]) {
    sql(statements);
    const now = await list();
    expect
      .soft(objectDifferences(before, now).map(({ change, type, name }) => `${change} ${type} ${name}`))
      .toEqual(expected);
    before = now;
  }
};

const postgresSchema = `CREATE DATABASE erp; \\c erp
  CREATE ROLE mes; CREATE SCHEMA "O'dd"; CREATE EXTENSION pg_trgm; CREATE COLLATION bytes FROM "C";
  CREATE TYPE mood AS ENUM ('a'); CREATE TYPE pair AS (a int); CREATE TYPE span AS RANGE (subtype = float8);
  CREATE DOMAIN code AS varchar(3) CHECK (VALUE IN ('a', 'b'));
  CREATE TABLE lot (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, gone int, state varchar(9) DEFAULT NULL CHECK (state IN ('a', 'b]', 'it''s')),
    qty numeric(9, 2) DEFAULT -1 CHECK (qty BETWEEN -1 AND 9 AND qty NOT IN (3, 4.5) OR qty NOT BETWEEN 20 AND 30), flag char(1) CHECK (flag IN ('y', 'n')),
    tags varchar[] DEFAULT ARRAY['a', 'b'], twice numeric GENERATED ALWAYS AS (qty * 2) STORED, CHECK (state IN (flag, 'x') OR qty = ANY (ARRAY[1, id + 2])));
  ALTER TABLE lot DROP gone; CREATE INDEX open ON lot (lower(state)) WHERE state IN ('a', 'b');
  CREATE TABLE "O'dd".move (id int PRIMARY KEY, lot int REFERENCES lot) PARTITION BY RANGE (id); CREATE TABLE rest PARTITION OF "O'dd".move DEFAULT;
  CREATE VIEW states AS SELECT state, 'x' AS kind, 1 FROM lot WHERE state IN ('a', 'b') AND EXISTS (SELECT 'x') UNION SELECT 'c', 'y', NULL;
  CREATE MATERIALIZED VIEW totals AS SELECT sum(qty) FROM lot; CREATE STATISTICS pairs ON state, qty FROM lot;
  CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
  CREATE FUNCTION known(s varchar) RETURNS boolean RETURN s BETWEEN 'a' AND 'c' AND s IN ('a', 'b');
  CREATE AGGREGATE total (int) (sfunc = int4pl, stype = int); CREATE SEQUENCE down INCREMENT -1;
  CREATE TRIGGER kept BEFORE INSERT ON lot FOR EACH ROW WHEN (NEW.state IN ('a', 'b')) EXECUTE FUNCTION keep();
  CREATE POLICY mine ON lot TO mes USING (state IN ('a', 'b')); CREATE RULE never AS ON DELETE TO lot DO INSTEAD NOTHING;
  GRANT SELECT, UPDATE (qty) ON lot TO mes; GRANT ALL ON states TO mes; REVOKE ALL ON states FROM mes; REVOKE ALL ON FUNCTION keep FROM PUBLIC;
  ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO mes; ALTER DATABASE erp SET search_path = public, "O'dd"`;

test.skipIf(!systemPostgres)('PostgreSQL’s objects', { timeout: 120_000 }, async () => {
  const { url, stop } = await startSystemPostgres();
  onTestFinished(stop);
  const erp = url.replace(/postgres$/, 'erp');
  const sql = (text, at = erp) => run(`${systemPostgres}/psql`, ['-Xq', '-vON_ERROR_STOP=1', at], text);
  sql(postgresSchema, url);
  await expectDifferences(url, sql, () => `\\c postgres\n${run(`${systemPostgres}/pg_dump`, ['-cC', erp])}`, [
    [
      "ALTER TABLE lot DROP CONSTRAINT lot_flag_check, ADD CHECK (flag IN ('y', 'N'))",
      'changed key lot.lot_flag_check',
    ],
    ['ALTER TABLE lot ALTER qty SET NOT NULL', 'changed column lot.qty'],
    ['ALTER TABLE lot DISABLE TRIGGER kept', 'changed trigger lot.kept'],
    ['ALTER TABLE lot ENABLE ROW LEVEL SECURITY', 'changed table lot'],
    [
      'ALTER POLICY mine ON lot USING (true); DROP RULE never ON lot',
      'removed rule lot.never',
      'changed policy lot.mine',
    ],
    ["ALTER TYPE mood ADD VALUE 'b'", 'changed type mood'],
    ['ALTER FUNCTION keep SECURITY DEFINER', 'changed routine keep()'],
    ['REVOKE UPDATE ON lot FROM mes', 'removed grant lot.qty to mes'],
    ['REFRESH MATERIALIZED VIEW totals WITH NO DATA', 'broken view totals'],
    ["SELECT nextval('down')"],
    ['ALTER SEQUENCE down RESTART', 'lowered counter down'],
    ['DROP COLLATION bytes', 'removed collation public.bytes'],
  ]);
});

const mysqlSchema = `SET NAMES latin1; CREATE USER mes;
  CREATE TABLE lot (id serial, state varchar(9) COMMENT 'a\\nb', name text CHARACTER SET gbk, tag varchar(12) AS (concat(state, 'x')),
    CHECK (state IN ('a', 'b')), KEY \`o\`\`dd\` (state) USING BTREE) COLLATE utf8mb4_bin AUTO_INCREMENT = 9;
  CREATE TABLE move (lot bigint unsigned, CONSTRAINT of_lot FOREIGN KEY (lot) REFERENCES lot (id) ON DELETE RESTRICT);
  CREATE TABLE parts (n int) PARTITION BY RANGE (n) (PARTITION a VALUES LESS THAN (5), PARTITION b VALUES LESS THAN MAXVALUE);
  CREATE VIEW states AS SELECT concat(state, name, 'x') AS a, CAST(id AS char) AS b, 1 FROM lot WHERE id BETWEEN -1 AND 5 AND NOT state IN ('a') UNION SELECT 'c', NULL, 2;
  CREATE VIEW joined AS SELECT l.id, count(*), (SELECT max(n) FROM parts) m FROM lot l RIGHT JOIN move ON lot = id, parts WHERE EXISTS (SELECT * FROM parts) GROUP BY 1;
  CREATE TRIGGER kept BEFORE INSERT ON lot FOR EACH ROW SET NEW.state = 'a';
  CREATE PROCEDURE p(n int) SELECT /* why */ n; CREATE EVENT e ON SCHEDULE EVERY 1 DAY DO DELETE FROM move; GRANT SELECT ON lot TO mes`;

/** Two values of each type that are easily taken for equal. */
const neighbours = [
  ['float', '123456.75', '123457'],
  ['float(12, 2)', '123456.75', '123456.76'],
  ['double', '0.1e0', '0.10000000000000002e0'],
  ['decimal(65, 30)', '1', `1.${'0'.repeat(29)}1`],
  ['bigint unsigned', '18446744073709551615', '18446744073709551614'],
  ['bit(64)', '0', 'NULL'],
  ['datetime(6)', "'2026-01-01'", "'2026-01-01 00:00:00.000001'"],
  ['varchar(9)', "'plumless'", "'buckeroo'"],
  ['varchar(9) CHARACTER SET gbk', '0xAAA1', '0xAAA2'],
  ['varbinary(9)', '0x00', '0x0000'],
  ['longblob', 'repeat(0xff, 5000)', 'concat(repeat(0xff, 4999), 0xfe)'],
  ['text CHARACTER SET latin1', "repeat('a', 5000)", "concat(repeat('a', 4999), 'A')"],
  ["set('a', 'b')", "''", 'NULL'],
  ['json', "'[1]'", `'["1"]'`],
  ['point', 'point(0, 0.1e0)', 'point(0, 0.10000000000000002e0)'],
];

for (const [title, isMissing, start] of [
  ['MariaDB', mariadbMissing, startMariadb],
  ['MySQL', mariadbMissing || mysqlMissing, startMysql],
])
  describe.skipIf(isMissing)(title, () => {
    test('objects and exact values', { timeout: 120_000 }, async () => {
      const { url, port, stop } = await start();
      onTestFinished(stop);
      const login = ['--no-defaults', '-h127.0.0.1', `-P${port}`, '-usite', '-psite-password'];
      const sql = (text) => run('mysql', [...login, 'erp'], text);
      run('mysql', [...login, '--comments'], `CREATE DATABASE erp; USE erp; ${mysqlSchema}`);
      await expectDifferences(
        url(),
        sql,
        () => run('mysqldump', [...login, '-REB', '--add-drop-database', 'erp']),
        [
          ['ALTER TABLE lot DROP KEY `o``dd`', 'removed key lot.o`dd'],
          ['ALTER TABLE move DROP FOREIGN KEY of_lot', 'changed key move.of_lot'],
          [
            'ALTER TABLE move ENGINE MyISAM, ALTER lot SET DEFAULT 1',
            'changed table move',
            'changed column move.lot',
          ],
          ['DROP TRIGGER kept', 'removed trigger lot.kept'],
          ['DROP PROCEDURE p; CREATE PROCEDURE p(n bigint) SELECT n', 'changed routine p'],
          ['ALTER EVENT e DISABLE', 'changed event e'],
          ['REVOKE SELECT ON lot FROM mes', 'removed grant lot to mes@%'],
          ['TRUNCATE lot', 'lowered counter lot'],
          ['ALTER TABLE lot DROP name', 'removed column lot.name', 'broken view states'],
        ],
      );

      const request = { method: 2, keys: [], timeoutMs: options.timeoutMs };
      const read = () =>
        readTables({ url: url('erp'), trusted: true, allow: [] }, undefined, request, options.signal);
      const row = (id, side) => `(${id}, ${neighbours.map((one) => one[side])})`;
      sql(`CREATE TABLE kinds (id int PRIMARY KEY, ${neighbours.map(([type], i) => `c${i} ${type}`)});
        INSERT INTO kinds VALUES ${row(1, 1)}, ${row(2, 2)}`);
      const before = await read();
      sql('ALTER TABLE kinds MODIFY c7 text CHARACTER SET gbk, MODIFY c11 longtext CHARACTER SET utf8mb4');
      expect(tableDifferences(before, await read())).toEqual([]);
      sql(`REPLACE INTO kinds VALUES ${row(1, 2)}, ${row(2, 1)}`);
      expect(new Set(tableDifferences(before, await read())[0].columns)).toEqual(
        new Set(neighbours.map((_, i) => `c${i}`)),
      );

      sql(
        "CREATE TABLE scan (id binary(2) PRIMARY KEY, note text CHARSET utf8mb4); INSERT INTO scan VALUES (0xff80, '批')",
      );
      const withBinaryKey = await read();
      sql('UPDATE scan SET id = 0xff81');
      expect(tableDifferences(withBinaryKey, await read())).toMatchObject([{ name: 'scan', kind: 'rows' }]);
    });
  });

test('a long list of objects is sent in pages', () => {
  const objects = Array.from({ length: 700 }, (_, i) => ({
    type: 'view',
    name: `v${i}`,
    hash: 'x'.repeat(1_000),
  }));
  const first = pageOfObjects({ objects });
  const second = pageOfObjects({ objects }, first.next);
  expect(second.next).toBeUndefined();
  expect([...first.schema.objects, ...second.schema.objects].map(({ name }) => name)).toEqual(
    objects.map(({ name }) => name).sort(),
  );
});
