/** A rehearsal of a dozen small tables, by a user who owns the target's tables and nothing else. */
import { type openSession, textRows } from '@perennial/connectors/database/postgres/session';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { migrationSteps } from './create.ts';
import { asActivity } from './testing/as-activity.ts';
import { connections, createDatabase, draft } from './testing/drafted.ts';

type Smoke = NonNullable<NonNullable<Plan['cutover']>['smoke']>;

let server: TestPostgres;
let target: Awaited<ReturnType<typeof openSession>>;
let urls: Record<string, string>;
let plan: Plan;

const of = { tenant: 'test', no: 'M-1', planHash: 'a'.repeat(64), load: 'rehearsal-1' };
const unused = (): Promise<never> => Promise.reject(new Error('no report is written here'));
const steps = migrationSteps({
  planOf: async () => plan,
  resolveSecret: async (name) => urls[name] ?? '',
  reports: { note: async () => undefined, measured: async () => [], sources: unused, seal: unused },
});
const others = Array.from({ length: 10 }, (_, i) => `t${i}`);
const tables = ['item', 'lot', ...others];

beforeAll(async () => {
  server = await startPostgres();
  const [old, fresh] = [await createDatabase(server, 'old'), await createDatabase(server, 'new')];
  const rest = others.map((name) => `CREATE TABLE ${name} (id int PRIMARY KEY);`).join('');
  await old.client.query(`${rest}
    CREATE TABLE item (id int PRIMARY KEY, name text); INSERT INTO item SELECT i, 'public.item' FROM generate_series(1, 5000) i;
    CREATE TABLE lot (id int PRIMARY KEY, n int); INSERT INTO lot SELECT i, 1 - i FROM generate_series(1, 14) i`);
  await fresh.client.query(`
    CREATE ROLE mover LOGIN PASSWORD 'secret'; CREATE ROLE clerk; GRANT clerk TO mover;
    GRANT CREATE ON DATABASE new TO mover; GRANT CREATE ON SCHEMA public TO mover; SET ROLE mover; ${rest}
    CREATE TABLE item (id serial PRIMARY KEY, name text); CREATE TABLE lot (id int PRIMARY KEY, n int CHECK (n >= 0));
    CREATE VIEW first_items AS SELECT * FROM item WHERE id < 3; CREATE VIEW item_names AS SELECT name FROM public.first_items;
    CREATE FUNCTION live_items() RETURNS SETOF int LANGUAGE sql AS 'SELECT id FROM public.item';
    GRANT SELECT ON item, item_names TO clerk`);
  await old.client.end();
  target = fresh.client;
  urls = {
    [connections.source]: old.url,
    [connections.target]: fresh.url.replace(/\/\/[^@]*@/, '//mover:secret@'),
  };
  plan = await draft('postgres', urls);
  plan = { ...plan, chunk: {} };
  await asActivity(() => steps.prepareRehearsal(of));
});
afterAll(async () => {
  await target?.end();
  await server?.stop();
});

const check = async (
  smoke: Smoke,
  more: Partial<Plan> = { quarantine: { maxPercent: 100 } },
  load = of.load,
) => {
  const { quarantine: _, ...rest } = plan;
  plan = { ...rest, cutover: { checklist: [], freezeMs: 1, smoke }, ...more };
  const { findings } = await asActivity(() => steps.checkLoad({ ...of, load }));
  return findings.map(({ table, evidence }) => (table === undefined ? evidence : `${table}: ${evidence}`));
};

test('a batch copies small tables, and its verification hands back one that was changed', async () => {
  const copied = await asActivity(() => steps.copyTables({ ...of, tables }));
  expect(copied.accounts?.slice(0, 3)).toMatchObject([
    { name: 'item', read: 5000, written: 5000 },
    { name: 'lot', read: 14, written: 1, quarantined: 13 },
    { name: 't0', read: 0 },
  ]);
  await target.query("UPDATE public_rehearsal_1.item SET name = 'other' WHERE id = 77");
  const verified = await asActivity(() => steps.verifyTables({ ...of, tables }));
  expect(verified.alone).toEqual(['item']);
  expect(verified.accounts?.map(({ name }) => name)).toEqual(tables.slice(1));
});

test('a batch stops at a table that fails, and hands it back', async () => {
  const answer = await asActivity(() => steps.copyTables({ ...of, tables: ['t0', 'gone', 't1'] }));
  expect(answer).toMatchObject({ accounts: [{ name: 't0' }], alone: ['gone'] });
});

test('every failure of a rehearsal is reported at once', async () => {
  const smoke = [
    { id: 'rows', sql: 'SELECT 1 FROM t0 LIMIT 1' },
    { id: 'zero', role: 'clerk', sql: 'SELECT 1 / (id - 1) FROM item' },
  ];
  expect(await check(smoke, {})).toEqual([
    expect.stringContaining('Smoke check "rows" failed: `SELECT 1 FROM t0 LIMIT 1` returned no rows.'),
    expect.stringMatching(/^Smoke check "zero" failed .*division by zero/),
    expect.stringMatching(/^lot: The rehearsal quarantined 13 of 14 rows .*92.86 %/),
  ]);
});

test('smoke checks see the scratch copy through roles, qualified names and views, and change nothing', async () => {
  const smoke = [
    { role: 'clerk', sql: `SELECT public.item.id FROM PUBLIC . "item" WHERE name = 'public.item' -- it's` },
    { role: 'clerk', sql: 'SELECT * FROM item_names' },
    { sql: "INSERT INTO public.item (name) VALUES ('new') RETURNING id" },
    { sql: "SELECT FROM perennial.alias WHERE side = 'target'" },
    // Cannot be rehearsed; it is run on the load.
    { sql: 'SELECT live_items()' },
  ];
  expect(await check(smoke.map((one, i) => ({ id: `s${i}`, ...one })))).toEqual([]);
  const after = `SELECT is_called, (SELECT count(*) FROM perennial.alias), has_schema_privilege('clerk', 'public_rehearsal_1', 'USAGE') FROM item_id_seq`;
  expect(await textRows(target, after)).toEqual([['f', '0', 'f']]);
});

test('on the load a check has the real tables and the real rights', async () => {
  const smoke = [
    { id: 'function', sql: 'SELECT live_items()' },
    { id: 'right', role: 'clerk', sql: 'SELECT count(*) FROM lot' },
  ];
  expect(await check(smoke, {}, 'load')).toEqual([
    expect.stringContaining('returned no rows'),
    expect.stringContaining('permission denied'),
  ]);
});

test('a reverse mapping that breaks after a passed check is found before the freeze, and again inside it', async () => {
  const smoke = [{ id: 'one', sql: 'SELECT 1' }];
  const cutover = { ...of, load: undefined, fence: 1 };
  expect(await check(smoke, {}, 'load')).toEqual([]);
  await target.query('ALTER TABLE t3 RENAME id TO other');
  const before = await asActivity(() => steps.checkLoad({ ...of, load: 'load' }));
  const inside = await asActivity(() => steps.startReverse(cutover));
  expect([before.findings, inside.findings]).toMatchObject([
    [{ id: expect.stringContaining('rollback'), table: 't3', evidence: expect.stringContaining('t3') }],
    [{ id: expect.stringContaining('reverse'), evidence: expect.stringContaining('t3') }],
  ]);
});
