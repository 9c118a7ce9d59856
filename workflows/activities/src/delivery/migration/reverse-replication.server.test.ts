/** Triggers of either system, odd keys and tables that stall, through a cutover and a rollback as least-privileged users. */
import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  expectEqual,
  mariadbDatabase,
  migrationOf,
  postgresDatabase,
  type TestDatabase,
} from './testing/least-privileged.ts';

let server: TestPostgres;
beforeAll(async () => {
  server = await startPostgres();
});
afterAll(() => server?.stop());

const loaded = async (old: TestDatabase, targetDdl: string) => {
  const fresh = await postgresDatabase(server, targetDdl);
  const run = await migrationOf(old, fresh);
  await run.load();
  return { old, fresh, run };
};

const touched = `CREATE TABLE part (id serial PRIMARY KEY, name text, changed timestamptz DEFAULT now());
  CREATE TABLE history (id serial PRIMARY KEY, part int);
  CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.changed = now(); RETURN NEW; END';
  CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO history (part) VALUES (NEW.id); RETURN NULL; END';
  CREATE TRIGGER touch BEFORE INSERT OR UPDATE ON part FOR EACH ROW EXECUTE FUNCTION touch();
  CREATE TRIGGER log AFTER INSERT OR UPDATE ON part FOR EACH ROW EXECUTE FUNCTION log();`;
const disabled = "SELECT tgname FROM pg_trigger WHERE tgenabled = 'D' ORDER BY 1";

test('triggers alter no migrated value in either direction, and work for whoever is in service', async () => {
  const { old, fresh, run } = await loaded(
    await postgresDatabase(server, `${touched} INSERT INTO part (name) VALUES ('a')`),
    touched,
  );
  await old.run("UPDATE part SET name = 'b'");
  await run.cutOver();
  await expectEqual(old, fresh, 'part', 'history');
  await fresh.run("UPDATE part SET name = 'c'", "INSERT INTO part (name) VALUES ('d')");
  await run.rollBack();
  await expectEqual(old, fresh, 'part', 'history');
  await old.run("INSERT INTO part (name) VALUES ('e')");
  expect(await old.run('SELECT count(*) FROM history')).toEqual([['5']]);
  await expect(fresh.run("INSERT INTO part (name) VALUES ('lost')")).rejects.toThrow('read-only');
  expect(await old.run("SELECT FROM pg_proc WHERE proname ~ '^perennial'")).toEqual([]);
});

test('a trigger that fills a new column keeps firing; the others are disabled again after a back-out and enabled by an abort', async () => {
  const { fresh, run } = await loaded(
    await postgresDatabase(server, `${touched} INSERT INTO part (name) VALUES ('a')`),
    `${touched} ALTER TABLE part ADD search text;
     CREATE FUNCTION fill() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.search = upper(NEW.name); RETURN NEW; END';
     CREATE TRIGGER fill BEFORE INSERT OR UPDATE ON part FOR EACH ROW EXECUTE FUNCTION fill()`,
  );
  expect(await fresh.run('SELECT search FROM part')).toEqual([['A']]);
  await run.pass('freeze', 'lastDelta', 'startReverse');
  expect(await fresh.run(disabled)).toEqual([]);
  await run.pass('stopReverse', 'unfreeze', 'applyDelta');
  expect(await fresh.run(disabled)).toEqual([['log'], ['touch']]);
  await run.pass('stopDelta');
  expect(await fresh.run(disabled)).toEqual([]);
});

test('a rollback names the tables and columns outside the plan in which something was entered', async () => {
  const part = 'CREATE TABLE part (id int PRIMARY KEY, name text);';
  const { fresh, run } = await loaded(
    await postgresDatabase(server, `${part} INSERT INTO part VALUES (1, 'a'), (2, 'b')`),
    `${part} ALTER TABLE part ADD address text, ADD state varchar(9) NOT NULL DEFAULT 'new', ADD price numeric(9, 2) DEFAULT -1.5,
       ADD more json DEFAULT '{}', ADD made timestamptz DEFAULT now(), ADD n int GENERATED ALWAYS AS IDENTITY;
     CREATE TABLE account (t text); INSERT INTO account VALUES ('cash'); CREATE TABLE setting (v int); INSERT INTO setting VALUES (1)`,
  );
  await run.pass('checkLoad');
  await run.cutOver();
  await fresh.run("INSERT INTO part VALUES (3, 'c')", 'DELETE FROM part WHERE id = 1');
  await run.pass('checkReverse');
  await fresh.run(
    "UPDATE part SET address = '', state = 'NEW' WHERE id = 2",
    "UPDATE account SET t = 'bank'",
  );
  expect((await run.step('checkReverse')).findings).toMatchObject([
    {
      id: 'L0.back.unmigrated',
      evidence: expect.stringContaining('(3): account, part.address, part.state.'),
    },
  ]);
  await run.pass('applyReverse');
  await run.pass('verifyReverse');
  await fresh.run('INSERT INTO setting VALUES (2)', 'UPDATE part SET price = 4 WHERE id = 3');
  expect((await run.step('verifyReverse')).findings).toMatchObject([
    { evidence: expect.stringContaining('(5): account, part.address, part.price, part.state, setting.') },
  ]);
});

test('stalled tables are reported, stop no other table, and catch up once the cause is gone', async () => {
  const ddl = ['denied', 'fine', 'renamed', 'unseen']
    .map((name) => `CREATE TABLE ${name} (id int PRIMARY KEY, v int);`)
    .join('');
  const { old, fresh, run } = await loaded(
    await postgresDatabase(server, `${ddl} INSERT INTO denied VALUES (9, 9)`),
    ddl,
  );
  await run.cutOver();
  await old.run(`REVOKE INSERT ON denied FROM ${old.name}_app`, 'ALTER TABLE renamed RENAME v TO w');
  await fresh.run('ALTER TABLE unseen DISABLE TRIGGER USER', 'TRUNCATE denied');
  await fresh.run(...['denied', 'fine', 'renamed'].map((name) => `INSERT INTO ${name} VALUES (1, 1)`));
  const [first, second] = await run.pass('applyReverse', 'applyReverse');
  expect(first?.counts?.lagMs).toBeGreaterThan(0);
  expect(second?.stalled).toMatchObject([
    { table: 'denied', evidence: expect.stringContaining('permission denied') },
    { table: 'renamed' },
    { table: 'unseen', evidence: expect.stringContaining('not captured') },
  ]);
  await expectEqual(old, fresh, 'fine');
  expect((await run.step('checkReverse')).verdict).toBe('failed');
  await expect(run.step('closeReverse')).rejects.toThrow('table denied is stalled');
  await old.run(`GRANT INSERT ON denied TO ${old.name}_app`, 'ALTER TABLE renamed RENAME w TO v');
  await fresh.run('ALTER TABLE unseen ENABLE TRIGGER USER');
  expect((await run.rollBack())[0]?.stalled).toEqual([]);
  await expectEqual(old, fresh, 'denied', 'renamed');
});

/** Inserts, updates and deletes by each key on both sides. A key: source type, target type, two values, and the first as the target writes it. */
const exerciseKeys = async (old: TestDatabase, targetDdl: string, keys: readonly (readonly string[])[]) => {
  const { fresh, run } = await loaded(old, targetDdl);
  const values = (database: TestDatabase) =>
    database.run(`${keys.map((_, i) => `SELECT ${i}, v FROM k${i}`).join(' UNION ALL ')} ORDER BY 1, 2`);
  for (const [i, [, , , second]] of keys.entries())
    await old.run(`INSERT INTO k${i} VALUES (${second}, 2)`, `DELETE FROM k${i} WHERE v = 1`);
  expect(await run.cutOver()).toBe(0);
  expect(await values(fresh)).toEqual(keys.map((_, i) => [`${i}`, '2']));
  for (const [i, [, , first, , inTarget = first]] of keys.entries())
    await fresh.run(`UPDATE k${i} SET v = 3`, `INSERT INTO k${i} VALUES (${inTarget}, 4)`);
  await run.pass('applyReverse');
  expect(await values(old)).toEqual(await values(fresh));
  await fresh.run(...keys.map((_, i) => `DELETE FROM k${i} WHERE v = 4`));
  await run.rollBack();
  expect(await values(old)).toEqual(keys.map((_, i) => [`${i}`, '3']));
};
const keyTables = (keys: readonly (readonly string[])[], side: 0 | 1): string[] =>
  keys.map((key, i) => `CREATE TABLE k${i} (id ${key[side]} PRIMARY KEY, v int)`);
const firstRows = (keys: readonly (readonly string[])[]): string[] =>
  keys.map(([, , first], i) => `INSERT INTO k${i} VALUES (${first}, 1)`);

test('keys of PostgreSQL of every type are followed in both directions', async () => {
  const keys = [
    ['bytea', 'bytea', "'\\x00ff'", "'\\x'"],
    ['boolean', 'boolean', 'true', 'false'],
    ['char(4)', 'char(4)', "'a'", "'b'"],
    ['numeric(6,2)', 'numeric(9,4)', '1.5', '2'],
    ['float8', 'float8', '0.1', '1e300'],
    ['timestamptz', 'timestamptz', "'2024-01-01 08:00:00.5+08'", "'infinity'"],
    ['interval', 'interval', "'1 day'", "'-3 months'"],
    ['inet', 'inet', "'10.0.0.1'", "'2001:db8::/32'"],
    ['bit(3)', 'bit(3)', "'101'", "'001'"],
    ['int[]', 'int[]', "'{1,2}'", "'{}'"],
    ['jsonb', 'jsonb', `'{"a":1}'`, "'[]'"],
  ];
  const old = await postgresDatabase(server, [...keyTables(keys, 0), ...firstRows(keys)].join(';'));
  await exerciseKeys(old, keyTables(keys, 1).join(';'), keys);
});

const cascading = [
  'CREATE TABLE rep (id int PRIMARY KEY, code varchar(9) NOT NULL UNIQUE)',
  'CREATE TABLE cust (id int PRIMARY KEY, rep int, FOREIGN KEY (rep) REFERENCES rep (id) ON UPDATE CASCADE ON DELETE SET NULL)',
  'CREATE TABLE visit (id int PRIMARY KEY, cust int, FOREIGN KEY (cust) REFERENCES cust (id) ON UPDATE CASCADE ON DELETE CASCADE)',
  'CREATE TABLE badge (id int PRIMARY KEY, code varchar(9), FOREIGN KEY (code) REFERENCES rep (code) ON UPDATE CASCADE ON DELETE CASCADE)',
];
const cascadingRows = [
  "INSERT INTO rep VALUES (1, 'a'), (2, 'b'), (3, 'c'), (4, 'd')",
  'INSERT INTO cust VALUES (10, 1), (20, 2), (30, 3), (40, 4)',
  'INSERT INTO visit VALUES (5, 10), (6, 20), (7, 30), (8, 40)',
  "INSERT INTO badge VALUES (1, 'a'), (2, 'b'), (3, 'c'), (4, 'd')",
];

const exerciseCascades = async (old: TestDatabase): Promise<void> => {
  const { fresh, run } = await loaded(old, cascading.join(';'));
  await old.run(
    'UPDATE rep SET id = 101 WHERE id = 1',
    'DELETE FROM rep WHERE id = 2',
    "UPDATE rep SET code = 'z' WHERE id = 3",
  );
  await run.pass('applyDelta');
  await old.run('DELETE FROM cust WHERE id = 30');
  await run.cutOver();
  await expectEqual(old, fresh, 'rep', 'cust', 'visit', 'badge');
  await fresh.run(
    'UPDATE rep SET id = 104 WHERE id = 4',
    'DELETE FROM rep WHERE id = 101',
    "UPDATE rep SET code = 'y' WHERE id = 3",
  );
  await run.rollBack();
  await expectEqual(old, fresh, 'rep', 'cust', 'visit', 'badge');
};

test('the same cascading foreign keys on both sides end with equal rows', async () =>
  exerciseCascades(await postgresDatabase(server, [...cascading, ...cascadingRows].join(';'))));

describe.skipIf(mariadbMissing)(mariadbTitle('from MariaDB'), () => {
  let world: MysqlWorld;
  beforeAll(async () => {
    world = await MysqlWorld.start();
  });
  afterAll(() => world?.stop());

  test('the same cascading foreign keys on both sides end with equal rows', async () =>
    exerciseCascades(await mariadbDatabase(world, ...cascading, ...cascadingRows)));

  test('keys of every type are followed in both directions', async () => {
    const keys = [
      ['binary(3)', 'bytea', "x'00ff'", "x'275c00'", "'\\x00ff00'"],
      ['varbinary(8)', 'bytea', "x'00ff'", "''", "'\\x00ff'"],
      ['double', 'float8', '0.1', '1e300'],
      ['float', 'real', '0.1', '16777216'],
      ['decimal(6,2)', 'numeric(9,4)', '1.5', '2'],
      ['int(5) zerofill', 'bigint', '7', '8'],
      ['tinyint(1)', 'boolean', 'true', 'false'],
      ['char(4)', 'char(4)', "'a'", "'b'"],
      ['year', 'smallint', '2024', '1999'],
      ['inet6', 'inet', "'2001:db8::1'", "'::1'"],
      ['uuid', 'uuid', "'123e4567-e89b-12d3-a456-426614174000'", "'123e4567-e89b-12d3-a456-426614174001'"],
    ];
    const old = await mariadbDatabase(world, ...keyTables(keys, 0), ...firstRows(keys));
    await exerciseKeys(old, keyTables(keys, 1).join(';'), keys);
  });

  test('triggers that cannot be disabled alter nothing that is replicated back', async () => {
    const old = await mariadbDatabase(
      world,
      `CREATE TABLE film (id int PRIMARY KEY, title text, made datetime, changed datetime,
         seen datetime DEFAULT NULL ON UPDATE CURRENT_TIMESTAMP)`,
      'CREATE TABLE blurb (id int PRIMARY KEY, title text)',
      'CREATE TRIGGER made BEFORE INSERT ON film FOR EACH ROW SET NEW.made = NOW()',
      'CREATE TRIGGER changed BEFORE UPDATE ON film FOR EACH ROW SET NEW.changed = NOW()',
      'CREATE TRIGGER ins AFTER INSERT ON film FOR EACH ROW INSERT INTO blurb VALUES (NEW.id, NEW.title)',
      'CREATE TRIGGER upd AFTER UPDATE ON film FOR EACH ROW UPDATE blurb SET title = NEW.title WHERE id = NEW.id',
      'CREATE TRIGGER del AFTER DELETE ON film FOR EACH ROW DELETE FROM blurb WHERE id = OLD.id',
      "INSERT INTO film (id, title) VALUES (1, 'a'), (2, 'b')",
    );
    const { fresh, run } = await loaded(
      old,
      'CREATE TABLE film (id int PRIMARY KEY, title text, made timestamp, changed timestamp, seen timestamp); CREATE TABLE blurb (id int PRIMARY KEY, title text)',
    );
    await run.cutOver();
    await fresh.run(
      "UPDATE film SET title = 'z' WHERE id = 1",
      'DELETE FROM film WHERE id = 2',
      "INSERT INTO blurb VALUES (4, 'own')",
      "INSERT INTO film VALUES (3, 'c', '2020-01-01'), (4, 'd', NULL)",
    );
    await run.rollBack();
    await expectEqual(old, fresh, 'film', 'blurb');
    expect(await old.run('SHOW TRIGGERS')).toHaveLength(5);
  });
});
