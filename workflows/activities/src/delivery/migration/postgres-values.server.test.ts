/** Expressions and undeclared encodings of a PostgreSQL source. */
import { openSession } from '@perennial/connectors/database/postgres/session';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { goLive } from './testing/go-live.ts';
import { aPostgres, draftedRun } from './testing/target-world.ts';
import { findingsOf } from './testing/validate.ts';

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(() => postgres.stop());

const schema = `
  CREATE DOMAIN positive AS numeric(8,2) DEFAULT 1 CHECK (VALUE > 0);
  CREATE SEQUENCE bills;
  CREATE TABLE t (id serial PRIMARY KEY, net positive, tax numeric GENERATED ALWAYS AS (net * 0.17) STORED, bill text DEFAULT 'B' || nextval('bills'),
    state char(3) DEFAULT '新', who text DEFAULT current_user, at timestamptz DEFAULT now(), token uuid DEFAULT gen_random_uuid(), paid money DEFAULT 1.5,
    tags text[] DEFAULT '{}', ip inet DEFAULT '10.0.0.1', lot text CONSTRAINT lot CHECK (lot ~ '^L[0-9]+$'), n int, twice int GENERATED ALWAYS AS (n * 2) STORED)`;
const untested =
  'notice: These defaults, checks or generated columns could not be evaluated on both servers: t.bill.';

test('equal definitions raise nothing, and evaluating them changes nothing', async () => {
  const from = await aPostgres(postgres, schema);
  for (const to of [await aPostgres(postgres), await aPostgres(postgres, schema)])
    expect(await findingsOf((await draftedRun(from, to)).plan, [from, to], 'target.expression')).toEqual([
      untested,
    ]);
  expect(await from.sql("SELECT nextval('bills')")).toEqual(['1']);
});

test('each changed definition is found, and no real value is shown', async () => {
  const from = await aPostgres(postgres, `${schema}; INSERT INTO t (lot) VALUES ('L123456')`);
  const changed = schema
    .replace('VALUE > 0', 'VALUE >= 0')
    .replace('0.17', '0.13')
    .replace("DEFAULT '新'", '')
    .replace('now()', "now() + '8 hours'")
    .replace('[0-9]+', '[0-9]{1,5}')
    .replace('n int', 'n int CHECK (n < 100)');
  const to = await aPostgres(postgres, changed);
  expect(await findingsOf((await draftedRun(from, to)).plan, [from, to], 'target.expression')).toEqual([
    expect.stringContaining('generated column t.tax differs'),
    expect.stringContaining('default of t.at differs'),
    'notice: The check t.net.positive_check differs: the source gives false, the target true for net = 0.00.',
    'notice: These expressions give other results in the target for existing rows: t.lot.',
    'notice: The target lacks these defaults of the source: t.state.',
    'notice: These defaults and checks exist only in the target: t.t_n_check.',
    untested,
  ]);
});

test.each(['SQL_ASCII', 'LATIN1'])(
  'GBK and UTF-8 in a %s database move in both directions',
  async (encoding) => {
    const from = await aPostgres(postgres);
    const name = new URL(from.url).username;
    const admin = await openSession({ connectionString: postgres.url, name: 'test' });
    await admin.query(`DROP DATABASE ${name}`);
    await admin.query(
      `CREATE DATABASE ${name} OWNER ${name} ENCODING '${encoding}' TEMPLATE template0 LOCALE 'C'`,
    );
    await admin.end();
    // 无 and 个 in GBK, 无 in UTF-8.
    const [none, piece, utf8] = [
      String.raw`E'\xce\xde'`,
      String.raw`E'\xb8\xf6'`,
      String.raw`E'\xe6\x97\xa0'`,
    ];
    await from.sql(`CREATE TABLE t (code text PRIMARY KEY, name text DEFAULT ${none} CHECK (name <> ${piece}), web text, size int GENERATED ALWAYS AS (length(name)) STORED);
    INSERT INTO t VALUES (${none}, ${none}, ${utf8}), (${piece}, 'a', 'b')`);
    const to = await aPostgres(postgres);
    const run = await draftedRun(from, to);
    expect(run.plan.source).toMatchObject({ columnEncodings: { 't.web': ['utf-8'] } });
    expect(run.plan.createTarget?.beforeLoad.includes("DEFAULT '无'")).toBe(encoding === 'SQL_ASCII');
    expect(run.plan.createTarget?.beforeLoad).not.toMatch(/[\u0080-\u00ff]/);
    await goLive(run, () => from.sql(`DELETE FROM t WHERE name = 'a'; UPDATE t SET web = web || 1`));
    expect(await to.sql('SELECT * FROM t')).toEqual(['无|无|无1|2']);
    await to.sql("UPDATE t SET name = '无无', web = '个'");
    expect(await run.step('applyReverse', 'checkReverse', 'verifyReverse')).toEqual([]);
    expect(await from.sql("SELECT convert_to(name || web, 'SQL_ASCII') FROM t")).toEqual([
      '\\xcedecedee4b8aa',
    ]);
  },
);

test("a partition's own formula and a check that is not enforced are no differences", async () => {
  const ddl = `CREATE TABLE t (id int PRIMARY KEY, n int GENERATED ALWAYS AS (id * 2) STORED) PARTITION BY RANGE (id);
    CREATE TABLE p PARTITION OF t (n WITH OPTIONS GENERATED ALWAYS AS (id * 3) STORED) DEFAULT`;
  const from = await aPostgres(
    postgres,
    `${ddl}; ALTER TABLE t ADD CHECK (id > 5) NOT ENFORCED; INSERT INTO t VALUES (1)`,
  );
  const to = await aPostgres(postgres, ddl);
  expect(await findingsOf((await draftedRun(from, to)).plan, [from, to], 'target.expression')).toEqual([]);
});
