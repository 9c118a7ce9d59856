import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  mariadbMissing,
  mariadbTitle,
  startMariadb,
  type TestMariadb,
} from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { aMariadb, aPostgres, type DraftedRun, draftedRun } from './testing/target-world.ts';

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(() => postgres.stop());

const userObjects = `
  SELECT relname::text FROM pg_class WHERE relnamespace = 'public'::regnamespace
  UNION SELECT typname FROM pg_type WHERE typnamespace = 'public'::regnamespace
  UNION SELECT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace
  UNION SELECT nspname FROM pg_namespace WHERE nspname !~ '^(pg_|public$|perennial$|information_schema$)'`;

const notesOf = ({ plan }: DraftedRun): string => plan.createTarget?.notes?.join('\n') ?? '';

describe('from PostgreSQL', () => {
  const schema = `
    CREATE EXTENSION citext;
    CREATE SCHEMA sales;
    CREATE TYPE mood AS ENUM ('ok', 'it''s; bad');
    CREATE TYPE sales.pair AS (a int, b mood);
    CREATE DOMAIN positive AS numeric(8,2) DEFAULT 1 CHECK (VALUE > 0);
    CREATE SEQUENCE shared START 100 INCREMENT 5;
    CREATE SEQUENCE sales.loose;
    CREATE FUNCTION code(n bigint) RETURNS text IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN RETURN 'C' || n; END $$;
    CREATE TABLE "User" (
      id int GENERATED ALWAYS AS IDENTITY (START 7) PRIMARY KEY, "order" citext NOT NULL UNIQUE, moods mood[], pair sales.pair,
      code text COLLATE "C" DEFAULT code(nextval('shared')), twice int GENERATED ALWAYS AS (id * 2) STORED, paid money, last_invoice int
    );
    COMMENT ON TABLE "User" IS 'it''s; 用户';
    COMMENT ON COLUMN "User".code IS 'sales.x';
    CREATE INDEX by_code ON "User" (lower(code) DESC) WHERE id > 0;
    CREATE TABLE sales.sales (id serial PRIMARY KEY, buyer int NOT NULL REFERENCES "User" ON DELETE CASCADE, total positive CHECK (total < 1000));
    ALTER TABLE "User" ADD FOREIGN KEY (last_invoice) REFERENCES sales.sales;
    CREATE TABLE event (id bigint DEFAULT nextval('shared'), day date, who int REFERENCES "User", PRIMARY KEY (id, day)) PARTITION BY RANGE (day);
    CREATE TABLE event_old PARTITION OF event FOR VALUES FROM (MINVALUE) TO ('2020-01-01');
    CREATE TABLE sales.event_new PARTITION OF event DEFAULT;
    CREATE INDEX ON event_old (day, who DESC);
    CREATE INDEX ON event (who);
    CREATE TABLE log (line text, span int4range, EXCLUDE USING gist (span WITH &&));
    INSERT INTO "User" ("order", moods, pair, paid) VALUES ('Ann', '{ok}', (1, 'ok'), -1234.5);
    INSERT INTO sales.sales (buyer) VALUES (7);
    UPDATE "User" SET last_invoice = 1;
    INSERT INTO event (day, who) VALUES ('2019-01-01', 7), ('2024-01-01', 7);
    INSERT INTO log VALUES ('', '[1,2)');
    ALTER TABLE log ADD CONSTRAINT filled CHECK (line <> '') NOT VALID`;

  const catalog = `
    SELECT d FROM (
      SELECT conrelid::regclass || ' ' || conname || ' ' || pg_get_constraintdef(oid), connamespace FROM pg_constraint WHERE conislocal
      UNION ALL SELECT regexp_replace(pg_get_indexdef(oid), 'INDEX .*? ON', ''), relnamespace FROM pg_class WHERE relkind IN ('i', 'I')
      UNION ALL SELECT concat_ws(' ', c.oid::regclass, attname, format_type(atttypid, atttypmod), attnotnull, attidentity, attgenerated,
        attcollation, pg_get_expr(adbin, adrelid), obj_description(c.oid), col_description(c.oid, attnum), pg_get_expr(relpartbound, c.oid)), relnamespace
        FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 LEFT JOIN pg_attrdef ON (adrelid, adnum) = (c.oid, attnum) WHERE relkind IN ('r', 'p')
      UNION ALL SELECT concat_ws(' ', oid::regclass, seqstart, seqincrement, seqmax), relnamespace FROM pg_sequence JOIN pg_class ON oid = seqrelid
    ) t(d, schema) WHERE schema::regnamespace::text IN ('public', 'sales') AND d !~ 'perennial' ORDER BY 1`;

  test('the unedited draft recreates the schema, and only after the rehearsal', async () => {
    const [from, to] = [await aPostgres(postgres, schema), await aPostgres(postgres)];
    const expected = await from.sql(catalog);
    const run = await draftedRun(from, to);
    expect(notesOf(run)).toContain('log.filled');
    expect(await run.step('probe', 'profile')).toEqual([]);
    expect(await run.rehearse()).toEqual([]);
    expect(await to.sql(userObjects)).toEqual([]);
    expect(await run.step('startDelta')).toEqual([]);
    expect(await run.load()).toEqual([]);
    await from.sql(
      `INSERT INTO "User" ("order") VALUES ('Bob'); INSERT INTO sales.sales (buyer) VALUES (8); UPDATE "User" SET last_invoice = 2 WHERE id = 8`,
    );
    expect(await run.cutOver()).toEqual([]);
    expect(await to.sql(catalog)).toEqual(expected);
    const rows =
      'SELECT * FROM "User" u JOIN sales.sales s ON s.id = last_invoice LEFT JOIN event ON who = u.id ORDER BY u.id, day';
    expect(await to.sql(rows)).toEqual(await from.sql(rows));
    expect(await to.sql(`INSERT INTO "User" ("order", paid) VALUES ('Cy', 9876.5) RETURNING id`)).toEqual([
      '9',
    ]);
    expect(await run.step('applyReverse', 'verifyReverse')).toEqual([]);
    expect(await from.sql('SELECT paid::numeric FROM "User" WHERE id = 9')).toEqual(['9876.50']);
  });

  test('an abort drops what the run created, and nothing else', async () => {
    const [from, to] = [
      await aPostgres(postgres, schema),
      await aPostgres(postgres, 'CREATE SEQUENCE theirs'),
    ];
    const run = await draftedRun(from, to);
    expect(await run.load()).toEqual([]);
    await to.sql(`INSERT INTO "User" (id, "order", paid) OVERRIDING SYSTEM VALUE VALUES (77, 'Typed in', 1)`);
    await to.sql('CREATE VIEW report AS SELECT * FROM log');
    expect(await run.step('stopDelta', 'discardLoad')).toContainEqual(
      expect.stringContaining('view report depends on table log'),
    );
    await to.sql('DROP VIEW report');
    expect(await run.step('discardLoad', 'discardLoad')).toEqual([]);
    expect(await to.sql(userObjects)).toEqual(['theirs']);
    expect(
      await to.sql("SELECT content->>'order' FROM perennial.discarded_row WHERE content->>'id' = '77'"),
    ).toEqual(['Typed in']);
  });

  test.each(['CASCADE', 'SET NULL', 'RESTRICT'])(
    'an abort leaves the rows of another table alone: ON DELETE %s',
    async (action) => {
      const item = 'CREATE TABLE item (id int PRIMARY KEY)';
      const from = await aPostgres(postgres, `${item}; INSERT INTO item VALUES (1), (2)`);
      const to = await aPostgres(postgres, item);
      const run = await draftedRun(from, to);
      expect(await run.load()).toEqual([]);
      await to.sql(`CREATE TABLE cert (item int REFERENCES item ON DELETE ${action})`);
      await to.sql('INSERT INTO cert VALUES (1), (NULL)');
      expect(await run.step('stopDelta', 'discardLoad')).toEqual([
        'discardLoad failed',
        expect.stringContaining('Rows of cert refer'),
      ]);
      expect(await to.sql('SELECT item::text FROM cert WHERE item IS NOT NULL')).toEqual(['1']);
      await to.sql('DELETE FROM cert WHERE item = 1');
      expect(await run.step('discardLoad')).toEqual([]);
      expect(
        await to.sql("SELECT concat((SELECT count(*) FROM item), ' ', (SELECT count(*) FROM cert))"),
      ).toEqual(['0 1']);
    },
  );

  test('faulty DDL is refused before anybody signs, and changes nothing', async () => {
    const from = await aPostgres(postgres, 'CREATE TABLE item (id int PRIMARY KEY)');
    const to = await aPostgres(postgres, 'CREATE SCHEMA other; CREATE TABLE other.live (id int)');
    const run = await draftedRun(from, to);
    const { beforeLoad = '' } = run.plan.createTarget ?? {};
    run.plan.createTarget = { beforeLoad: `${beforeLoad} COMMIT; CREATE TABLE more (id nothing)` };
    expect(await run.step('probe')).toEqual([
      'probe failed',
      expect.stringContaining('cannot run "COMMIT"'),
      expect.stringContaining('type "nothing" does not exist'),
    ]);
    run.plan.createTarget = { beforeLoad: `${beforeLoad} ALTER TABLE other.live ADD more int` };
    expect(await run.rehearse()).toContainEqual(expect.stringContaining('changes other.live'));
    expect(
      await to.sql(`SELECT attname FROM pg_attribute WHERE attrelid = 'other.live'::regclass AND attnum > 0`),
    ).toEqual(['id']);
    expect(await to.sql(userObjects)).toEqual(['other']);
  });

  test('a child whose parent arrived during the copy is no orphan', async () => {
    const from = await aPostgres(
      postgres,
      `CREATE TABLE a (id int PRIMARY KEY); CREATE TABLE b (id int PRIMARY KEY, a int) PARTITION BY RANGE (id);
       CREATE TABLE b1 PARTITION OF b (FOREIGN KEY (a) REFERENCES a) DEFAULT`,
    );
    const to = await aPostgres(postgres);
    const run = await draftedRun(from, to, 'erp');
    const write = async (table: string) =>
      table === 'a' && from.sql('INSERT INTO a VALUES (1); INSERT INTO b VALUES (1, 1)');
    expect(await run.rehearse(write)).toEqual([]);
    expect(await run.load()).toEqual([]);
    expect(await to.sql("SELECT conrelid::regclass FROM pg_constraint WHERE conname = 'b1_a_fkey'")).toEqual([
      'erp.b1',
    ]);
  });
});

describe.skipIf(mariadbMissing)(mariadbTitle('from MariaDB'), () => {
  let mariadb: TestMariadb;
  beforeAll(async () => {
    mariadb = await startMariadb();
  });
  afterAll(() => mariadb.stop());

  test('types, defaults and names that PostgreSQL lacks are carried over in both directions', async () => {
    const long = '很长的名字'.repeat(5);
    const from = await aMariadb(
      mariadb,
      `CREATE TABLE item (
         id bigint unsigned AUTO_INCREMENT PRIMARY KEY, big bigint unsigned DEFAULT 18446744073709551615, flag tinyint(1) NOT NULL DEFAULT 1,
         level tinyint(1), one bit(1) DEFAULT b'1', mask bit(5) DEFAULT b'101', made year, day date NOT NULL DEFAULT '0000-00-00', took time,
         state enum('new', 'it''s') NOT NULL DEFAULT 'it''s', tags set('red', 'dark blue') DEFAULT 'red,dark blue', mood enum('😀'),
         at point, area polygon, doc json, ip inet6, xmin char(3) DEFAULT 'a;b' COMMENT 'it''s', price decimal(6,2) CHECK (price >= 0),
         twice decimal(8,2) AS (price * 2) STORED, hash char(32) AS (md5(xmin)) VIRTUAL, body text,
         changed timestamp NOT NULL DEFAULT current_timestamp() ON UPDATE current_timestamp(),
         KEY name (xmin), UNIQUE KEY start (body(10)), FULLTEXT KEY words (body), CONSTRAINT odd CHECK (xmin REGEXP '^a')
       ) COMMENT '物料';
       CREATE TABLE ${long}1 (${long}a int PRIMARY KEY, ${long}b int, item bigint unsigned, KEY name (item), FOREIGN KEY (item) REFERENCES item (id) ON DELETE SET NULL);
       CREATE TABLE ${long}2 (n int);
       CREATE TABLE item_name (id int PRIMARY KEY);
       INSERT INTO item (level, made, took, mood, at, area, doc, ip, price, body, changed)
         VALUES (7, 1999, '-100:00:00', '😀', point(121.47, 31.23), ST_GeomFromText('POLYGON((0 0,1 0,1 1,0 0))'), '{"b": 1,  "a": 2}', '::ffff:1.2.3.4', 1.5, 'x', '2020-01-01');
       INSERT INTO ${long}1 VALUES (1, 2, 1)`,
    );
    const to = await aPostgres(postgres);
    const run = await draftedRun(from, to);
    for (const object of [
      'item.day',
      'item.took',
      'item.mood',
      'item.area',
      'item.hash',
      'item.odd',
      'item.words',
      'item.xmin → xmin_2',
      `${long}2 →`,
    ])
      expect(notesOf(run)).toContain(object);
    expect(await run.step('probe')).toEqual([]);
    expect(await run.load()).toEqual([]);
    await from.sql('UPDATE item SET price = 2, changed = changed');
    expect(await run.cutOver()).toEqual([]);
    expect(
      await to.sql(
        'SELECT big, flag, level, one, mask, made, day, took, state, tags, mood, at, doc, ip, xmin_2, twice, changed FROM item',
      ),
    ).toEqual([
      `18446744073709551615|t|7|t|00101|1999|NULL|-100:00:00|it's|{red,"dark blue"}|😀|(121.47,31.23)|{"b": 1,  "a": 2}|::ffff:1.2.3.4|a;b|4.00|2020-01-01 00:00:00+00`,
    ]);
    await expect(to.sql('UPDATE item SET price = -1')).rejects.toThrow('check constraint');
    expect(await to.sql("UPDATE item SET tags = '{}' RETURNING changed > '2021-01-01'")).toEqual(['t']);
    await to.sql("INSERT INTO item (at, area, price) SELECT '(1.5,-2)', area, 3 FROM item");
    expect(await run.step('applyReverse', 'verifyReverse')).toEqual([]);
    expect(
      await from.sql(
        'SELECT id, flag, mask + 0, day, tags, ST_AsText(at), ST_Area(area), twice FROM item ORDER BY id',
      ),
    ).toEqual([
      '1|1|5|0000-00-00||POINT(121.47 31.23)|0.5|4.00',
      '2|1|5|0000-00-00|red,dark blue|POINT(1.5 -2)|0.5|6.00',
    ]);
  });

  test('the rehearsal names orphans and duplicates', async () => {
    const from = await aMariadb(
      mariadb,
      `CREATE TABLE a (id int PRIMARY KEY, code varchar(9) UNIQUE);
       CREATE TABLE b (id int PRIMARY KEY, a int, code varchar(9), CONSTRAINT by_id FOREIGN KEY (a) REFERENCES a (id), CONSTRAINT by_code FOREIGN KEY (code) REFERENCES a (code));
       SET foreign_key_checks = 0;
       INSERT INTO a VALUES (1, 'abc');
       INSERT INTO b VALUES (1, 1, 'xyz'), (2, 17, NULL), (3, 17, NULL)`,
    );
    const run = await draftedRun(from, await aPostgres(postgres));
    const { beforeLoad = '', afterLoad } = run.plan.createTarget ?? {};
    run.plan.createTarget = { beforeLoad, afterLoad: `${afterLoad} CREATE UNIQUE INDEX once ON b (a)` };
    expect(await run.rehearse()).toEqual([
      'verifyInvariants failed',
      expect.stringContaining('by_code failed: 1 rows of b have no parent in a (code).'),
      expect.stringContaining('by_id failed: 2 rows of b have no parent in a (a = 17).'),
      expect.stringContaining('once failed: 2 rows of b share their values (a = 17).'),
    ]);
  });

  test('rows that changed during the copy violate no key, whatever its types', async () => {
    const columns = 'b varbinary(4), t timestamp(3) NULL, d decimal(5,2), f tinyint(1)';
    const from = await aMariadb(
      mariadb,
      `CREATE TABLE a (id int PRIMARY KEY, ${columns}, UNIQUE (b, t, d, f));
       CREATE TABLE b (id int PRIMARY KEY, ${columns}, FOREIGN KEY (b, t, d, f) REFERENCES a (b, t, d, f))`,
    );
    const run = await draftedRun(from, await aPostgres(postgres));
    const row = "VALUES (1, 'x', '2024-01-01 10:00:00.5', 1.5, 1)";
    const write = async (table: string) =>
      table === 'a' && from.sql(`INSERT INTO a ${row}; INSERT INTO b ${row}`);
    expect(await run.rehearse(write)).toEqual([]);
  });

  test('SET, text, POINT, bit and decimal go into an existing array, inet, point, integer and money, and back', async () => {
    const from = await aMariadb(
      mariadb,
      `CREATE TABLE t (id int PRIMARY KEY, tags set('red', 'dark blue'), ip varchar(40), at point, flags bit(16), paid decimal(10,2));
       INSERT INTO t VALUES (1, 'red,dark blue', '2001:DB8:0:0::1', point(121.47, 31.23), 300, -1234.5)`,
    );
    const to = await aPostgres(
      postgres,
      "CREATE TYPE tag AS ENUM ('red', 'dark blue'); CREATE TABLE t (id int PRIMARY KEY, tags tag[], ip inet, at point, flags int, paid money)",
    );
    const run = await draftedRun(from, to);
    expect([...(await run.step('probe')), ...(await run.load()), ...(await run.cutOver())]).toEqual([]);
    expect(await to.sql('SELECT tags, ip, at, flags, paid::numeric FROM t')).toEqual([
      '{red,"dark blue"}|2001:db8::1|(121.47,31.23)|300|-1234.50',
    ]);
    await to.sql(`INSERT INTO t VALUES (2, '{"dark blue"}', '10.0.0.1', '(1e-7,2)', 65535, -1000000.05)`);
    expect(await run.step('applyReverse', 'verifyReverse')).toEqual([]);
    expect(await from.sql('SELECT tags, ip, ST_X(at) * 1e7, flags + 0, paid FROM t WHERE id = 2')).toEqual([
      'dark blue|10.0.0.1|1|65535|-1000000.05',
    ]);
  });
});

test('files get the types and the key that all of their rows allow', async () => {
  const url = await mkdtemp(join(tmpdir(), 'perennial-files-'));
  onTestFinished(() => rm(url, { recursive: true }));
  await writeFile(
    join(url, 'item.csv'),
    'id,code,price,day,odd,at\n1,007,1.50,2024-02-29,2023-02-29,2024-01-01 10:00:00\n2,8,,,,\n',
  );
  const to = await aPostgres(postgres);
  const run = await draftedRun({ kind: 'files', url }, to);
  expect([...(await run.step('probe')), ...(await run.load())]).toEqual([]);
  expect(run.plan.createTarget?.beforeLoad.replaceAll(/\s+/g, ' ')).toContain(
    '( id bigint, code text, price numeric, day date, odd text, at timestamp, PRIMARY KEY (id) )',
  );
  expect(await to.sql('SELECT * FROM item ORDER BY id')).toEqual([
    '1|007|1.50|2024-02-29|2023-02-29|2024-01-01 10:00:00',
    '2|8|NULL|NULL|NULL|NULL',
  ]);
});

describe('constraints of an existing target', () => {
  const cycle = `
    CREATE TABLE store (id int PRIMARY KEY, manager int NOT NULL);
    CREATE TABLE staff (id int PRIMARY KEY, store int NOT NULL CONSTRAINT works_at REFERENCES store);
    ALTER TABLE store ADD CONSTRAINT managed_by FOREIGN KEY (manager) REFERENCES staff ON UPDATE CASCADE;
    COMMENT ON CONSTRAINT works_at ON staff IS 'kept'; COMMENT ON CONSTRAINT managed_by ON store IS 'kept'`;
  const addPair = (id: number) =>
    `WITH s AS (INSERT INTO store VALUES (${id}, ${id})) INSERT INTO staff VALUES (${id}, ${id})`;
  const dropPair = (id: number) =>
    `WITH s AS (DELETE FROM store WHERE id = ${id}) DELETE FROM staff WHERE id = ${id}`;
  const keys =
    "SELECT conname, convalidated, pg_get_constraintdef(oid), obj_description(oid) FROM pg_constraint WHERE contype = 'f' AND connamespace = 'public'::regnamespace ORDER BY 1";
  const pairs = 'SELECT store.id FROM store FULL JOIN staff ON staff.id = manager ORDER BY 1';

  const loaded = async () => {
    const [from, to] = [
      await aPostgres(postgres, `${cycle}; ${addPair(1)}; ${addPair(2)}`),
      await aPostgres(postgres, cycle),
    ];
    const run = await draftedRun(from, to);
    expect([...(await run.step('probe')), ...(await run.rehearse()), ...(await run.load())]).toEqual([]);
    return { from, to, run };
  };

  test('a cycle of foreign keys is loaded, followed and replicated back without DDL by hand', async () => {
    const { from, to, run } = await loaded();
    await from.sql(`${addPair(3)}; ${dropPair(1)}`);
    expect([...(await run.step('applyDelta')), ...(await run.cutOver())]).toEqual([]);
    expect(await to.sql(keys)).toEqual(await from.sql(keys));
    expect(
      run.measured
        .findLast(({ part }) => part === 'constraints')
        ?.checks.map(({ id, verdict }) => `${id} ${verdict}`),
    ).toEqual(
      ['staff.staff_pkey', 'staff.works_at', 'store.managed_by', 'store.store_pkey'].map(
        (name) => `constraint.${name} passed`,
      ),
    );
    await to.sql(`${addPair(4)}; ${dropPair(2)}`);
    expect(await run.step('applyReverse', 'verifyReverse')).toEqual([]);
    expect(await from.sql(pairs)).toEqual(['3', '4']);
  });

  test('an abort restores the suspended key', async () => {
    const { from, to, run } = await loaded();
    expect(await run.step('applyDelta')).toEqual([]);
    expect(await to.sql(keys)).toHaveLength(1);
    expect(await run.step('stopDelta', 'discardLoad')).toEqual([]);
    expect([await to.sql(keys), await to.sql(pairs)]).toEqual([await from.sql(keys), []]);
  });

  test('a constraint that was dropped during the run stops the cutover', async () => {
    const { to, run } = await loaded();
    await run.step('applyDelta');
    const [name] = await to.sql(
      "SELECT conrelid::regclass || ' DROP CONSTRAINT ' || conname FROM pg_constraint WHERE conname IN ('works_at', 'managed_by')",
    );
    await to.sql(`ALTER TABLE ${name}`);
    expect(await run.cutOver()).toEqual([
      'verifyInvariants failed',
      expect.stringContaining('was dropped during the run'),
    ]);
  });
});
