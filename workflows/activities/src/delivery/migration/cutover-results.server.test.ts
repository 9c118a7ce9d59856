/** Drafted plans, unedited: what plain SQL finds in both databases after the cutover and after a rollback. */
import { textRows } from '@perennial/connectors/database/postgres/session';
import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { connections, createDatabase, draft } from './testing/drafted.ts';
import { stepsOf } from './testing/run-steps.ts';

let server: TestPostgres;
let made = 0;
beforeAll(async () => {
  server = await startPostgres();
});
afterAll(() => server?.stop());

const postgres = async (sql: string) => {
  made += 1;
  const { url, client } = await createDatabase(server, `db_${made}`);
  onTestFinished(() => client.end());
  await client.query(sql);
  return { url, run: (text: string) => textRows(client, text) };
};

/** `atGo` runs on the source between the verified load and the freeze. */
const cutOver = async (engine: 'postgres' | 'mysql', from: string, to: string, atGo = async () => {}) => {
  const urls = { [connections.source]: from, [connections.target]: to };
  const run = stepsOf(await draft(engine, urls), urls);
  expect(await run.load()).toEqual([]);
  await atGo();
  expect([...(await run.follow()), ...(await run.last()), ...(await run.step('setSequences'))]).toEqual([]);
  await run.end();
  return run;
};

const insert = "INSERT INTO orders (note) VALUES ('new') RETURNING id";

test.each([
  [
    'a sequence without an owner',
    "CREATE SEQUENCE s; CREATE TABLE orders (id int PRIMARY KEY DEFAULT nextval('s'), note text)",
    ['4', '5'],
  ],
  ['a serial column', 'CREATE TABLE orders (id serial PRIMARY KEY, note text)', ['4', '5']],
  [
    'an identity column',
    'CREATE TABLE orders (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, note text)',
    ['4', '5'],
  ],
  [
    'a descending sequence',
    "CREATE SEQUENCE s INCREMENT -1; CREATE TABLE orders (id int PRIMARY KEY DEFAULT nextval('s'), note text)",
    ['-4', '-5'],
  ],
  [
    'a sequence inside a text key',
    "CREATE SEQUENCE s; CREATE TABLE orders (id text PRIMARY KEY DEFAULT 'SO' || nextval('s'), note text)",
    ['SO4', 'SO5'],
  ],
])('%s issues no number twice, after the cutover and after a rollback', async (_, ddl, [first, second]) => {
  const old = await postgres(
    `${ddl}; INSERT INTO orders (note) VALUES ('a'), ('b'), ('gone'); DELETE FROM orders WHERE note = 'gone'`,
  );
  const fresh = await postgres(ddl);
  const run = await cutOver('postgres', old.url, fresh.url);
  expect(await run.reverse('startReverse')).toEqual([]);
  expect(await fresh.run(insert)).toEqual([[first]]);
  expect([...(await run.reverse('applyReverse')), ...(await run.step('verifyReverse'))]).toEqual([]);
  expect(await old.run(insert)).toEqual([[second]]);
});

test('a sequence that two tables share continues after both', async () => {
  const ddl = `CREATE SEQUENCE s; CREATE TABLE orders (id int PRIMARY KEY DEFAULT nextval('s'), note text);
    CREATE TABLE returns (id int PRIMARY KEY DEFAULT nextval('s'))`;
  const old = await postgres(`${ddl}; INSERT INTO orders VALUES (7, 'a'); INSERT INTO returns VALUES (90)`);
  const fresh = await postgres(ddl);
  await cutOver('postgres', old.url, fresh.url);
  expect(await fresh.run(insert)).toEqual([['91']]);
});

describe.skipIf(mariadbMissing)(mariadbTitle('from MariaDB'), () => {
  let world: MysqlWorld;
  beforeAll(async () => {
    world = await MysqlWorld.start();
  });
  afterAll(() => world?.stop());

  const mariadb = async (sql: string) => {
    made += 1;
    const name = `db_${made}`;
    const run = async (text: string) => {
      for (const statement of [`USE ${name}`, ...text.split(';')]) await world.run(statement);
    };
    await world.run(`CREATE DATABASE ${name}`);
    await run(sql);
    return { url: world.server.url(name), run };
  };

  test('the number of a deleted row is not issued again', async () => {
    const old = await mariadb(
      "CREATE TABLE orders (id int AUTO_INCREMENT PRIMARY KEY, note text); INSERT INTO orders VALUES (1, 'a'), (50, 'b'); DELETE FROM orders WHERE id = 50",
    );
    const fresh = await postgres('CREATE TABLE orders (id serial PRIMARY KEY, note text)');
    await cutOver('mysql', old.url, fresh.url);
    expect(await fresh.run(insert)).toEqual([['51']]);
  });

  test('rows that cascades change without firing a trigger arrive, at any depth', async () => {
    const old = await mariadb(`CREATE TABLE rep (id int PRIMARY KEY);
      CREATE TABLE cust (id int PRIMARY KEY, rep int, FOREIGN KEY (rep) REFERENCES rep (id) ON UPDATE CASCADE ON DELETE SET NULL);
      CREATE TABLE visit (id int PRIMARY KEY, rep int, FOREIGN KEY (rep) REFERENCES rep (id) ON UPDATE CASCADE ON DELETE CASCADE);
      CREATE TABLE memo (id int PRIMARY KEY, visit int, FOREIGN KEY (visit) REFERENCES visit (id) ON DELETE SET NULL);
      INSERT INTO rep VALUES (1), (2), (3); INSERT INTO cust VALUES (10, 1), (20, 2), (30, 3);
      INSERT INTO visit VALUES (5, 2); INSERT INTO memo VALUES (8, 5)`);
    const fresh =
      await postgres(`CREATE TABLE rep (id int PRIMARY KEY); CREATE TABLE cust (id int PRIMARY KEY, rep int);
      CREATE TABLE visit (id int PRIMARY KEY, rep int); CREATE TABLE memo (id int PRIMARY KEY, visit int)`);
    await cutOver('mysql', old.url, fresh.url, () =>
      old.run('UPDATE rep SET id = 101 WHERE id = 1; DELETE FROM rep WHERE id = 2'),
    );
    expect(await fresh.run('SELECT * FROM cust ORDER BY id')).toEqual([
      ['10', '101'],
      ['20', null],
      ['30', '3'],
    ]);
    expect(await fresh.run('SELECT * FROM visit')).toEqual([]);
    expect(await fresh.run('SELECT * FROM memo')).toEqual([['8', null]]);
  });

  test.each([
    ['datetime', 'timestamp', "'2024-01-01 08:00:00'", "'2024-01-02 08:00:00'", '2024-01-02 08:00:00'],
    [
      'datetime(3)',
      'timestamp',
      "'2024-01-01 08:00:00'",
      "'2024-01-02 08:00:00.120'",
      '2024-01-02 08:00:00.12',
    ],
    [
      'timestamp(2)',
      'timestamptz',
      "'2024-01-01 08:00:00'",
      "'2024-01-02 08:00:00.5'",
      '2024-01-02 00:00:00.5+00',
    ],
    ['time', 'time', "'08:00:00'", "'09:30:00'", '09:30:00'],
    ["enum('z', '甲')", 'text', "'z'", "'甲'", '甲'],
    ['bit(4)', 'bit(4)', '1', '5', '0101'],
  ])(
    'changes to rows with a key of type %s are captured and replicated back',
    async (from, to, first, second, text) => {
      const old =
        await mariadb(`SET time_zone = '+08:00'; CREATE TABLE reading (device int, taken ${from} NOT NULL DEFAULT ${first}, v int, PRIMARY KEY (device, taken)) CHARACTER SET utf8mb4;
      INSERT INTO reading VALUES (1, ${first}, 1), (2, ${first}, 1)`);
      const fresh = await postgres(
        `CREATE TABLE reading (device int, taken ${to}, v int, PRIMARY KEY (device, taken))`,
      );
      const run = await cutOver('mysql', old.url, fresh.url, () =>
        old.run(`DELETE FROM reading WHERE device = 2; UPDATE reading SET taken = ${second}, v = 2`),
      );
      expect(await fresh.run('SELECT * FROM reading')).toEqual([['1', text, '2']]);
      expect(await run.reverse('startReverse')).toEqual([]);
      await fresh.run('UPDATE reading SET v = 3');
      expect([...(await run.reverse('applyReverse')), ...(await run.step('verifyReverse'))]).toEqual([]);
      expect(await world.run('SELECT device, v FROM reading')).toEqual([['1', '3']]);
    },
  );
});
