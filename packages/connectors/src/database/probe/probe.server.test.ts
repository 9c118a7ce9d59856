import { statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { smokeCheck } from '../cutover/smoke.ts';
import { openSession, textRows } from '../postgres/session.ts';
import { CopyWorld } from '../testing/copy-world.ts';
import { inspectSource } from './inspect-source.ts';
import { inspectTarget } from './inspect-target.ts';
import { refusedQuery } from './refused-query.ts';

let world: CopyWorld;
beforeAll(async () => {
  world = await CopyWorld.start();
  await world.target.query('CREATE TABLE full_one (id int PRIMARY KEY, a int, b int)');
  await world.target.query('CREATE INDEX ON full_one (b, a)');
  await world.target.query('CREATE TABLE empty_one (id int)');
  await world.target.query('INSERT INTO full_one VALUES (1), (2)');
  await world.target.query(`CREATE ROLE reader LOGIN PASSWORD 'p'`);
  await world.target.query('GRANT SELECT ON full_one TO reader');
}, 60_000);
afterAll(() => world.stop());

test('rows, rights and the ledger as they are', async () => {
  const facts = await inspectTarget(world.target, 'public', ['full_one', 'empty_one', 'nothing']);
  expect(facts.rows).toEqual({ full_one: 1, empty_one: 0 });
  expect(facts.rights.full_one).toEqual(['select', 'insert', 'update', 'delete', 'truncate']);
  expect(facts.ledger).toBe(true);
  // The server runs on this machine, whose disk is asked here, too; others write to it meanwhile.
  const { bavail, bsize } = await statfs(tmpdir());
  expect(facts.diskFree).toBeGreaterThan(bavail * bsize * 0.5);
  expect(facts.diskFree).toBeLessThan(bavail * bsize * 2);
  expect(await textRows(world.target, "SELECT to_regclass('pg_temp.perennial_df')")).toEqual([[null]]);
});

test('a role that may only read is told apart, and makes no ledger', async () => {
  const url = new URL(world.urls.target);
  url.username = 'reader';
  url.password = 'p';
  const reader = await openSession({ connectionString: url.href, name: 'reader', schema: 'public' });
  const facts = await inspectTarget(reader, 'public', ['full_one', 'empty_one']);
  expect(facts).toEqual({
    rows: { full_one: 1 },
    rights: { full_one: ['select'], empty_one: [] },
    policed: [],
    ledger: false,
    seesLag: false,
    roles: ['reader'],
  });
  await reader.end();
});

test('a schema that may not be looked into is told, and breaks nothing', async () => {
  await world.target.query('CREATE SCHEMA shut CREATE TABLE inside (id int)');
  await world.target.query('GRANT SELECT ON shut.inside TO reader');
  await world.target.query('SET ROLE reader');
  const { rights } = await inspectTarget(world.target, 'shut', ['inside']);
  await world.target.query('RESET ROLE');
  expect(rights).toEqual({ inside: [] });
});

test('a table whose policies hide rows is told, and never read in part; a role of its users sees its own rows', async () => {
  await world.target.query('ALTER TABLE full_one ENABLE ROW LEVEL SECURITY');
  await world.target.query('CREATE POLICY own ON full_one USING (id = 1)');
  expect((await inspectSource(world.target, 'public', ['full_one'])).policed).toEqual([]);
  await world.target.query('SET ROLE reader');
  const facts = await inspectTarget(world.target, 'public', ['full_one']);
  expect([facts.policed, facts.rows]).toEqual([['full_one'], {}]);
  await expect(textRows(world.target, 'SELECT id FROM full_one')).rejects.toThrow('row-level security');
  await world.target.query('RESET ROLE');
  const smoke = { id: 'own', role: 'reader', sql: 'SELECT id FROM full_one' };
  expect((await smokeCheck(world.target, smoke)).evidence).toBe('Rows returned (as the role reader): 1.');
  await world.target.query('ALTER TABLE full_one DISABLE ROW LEVEL SECURITY');
});

test('a query is judged by its names, its spelling and the rights of its role, and never carried out', async () => {
  const why = (sql: string, role?: string) =>
    refusedQuery(world.target, { sql, ...(role === undefined ? {} : { role }) });
  expect(await why('SELECT a FROM full_one', 'reader')).toBeUndefined();
  expect(await why('SELECT id FROM empty_one')).toBeUndefined();
  expect(await why('SELECT id FROM empty_one', 'reader')).toContain('permission denied');
  expect(await why('SELECT idd FROM full_one')).toContain('idd');
  expect(await why('SELEC 1 FROM full_one')).toContain('SELEC');
  expect(await why('SHOW search_path')).toBeUndefined();
  expect(await why('DELETE FROM full_one RETURNING id')).toBeUndefined();
  expect(await textRows(world.target, 'SELECT count(*) FROM full_one')).toEqual([['2']]);
});

test('indexes of the source, and whether its log can be read', async () => {
  expect(await inspectSource(world.target, 'public', ['full_one', 'empty_one'])).toEqual({
    rights: {
      full_one: ['select', 'insert', 'update', 'delete', 'truncate'],
      empty_one: ['select', 'insert', 'update', 'delete', 'truncate'],
    },
    policed: [],
    indexes: { full_one: [['id'], ['b', 'a']], empty_one: [] },
    changeLog: false,
    changeTriggers: true,
    capture: expect.objectContaining({ notOwned: [], standby: false }),
    sees: { sessions: true, lag: true },
  });
  // What a subscription brings fires no trigger.
  await world.target.query(
    "CREATE SUBSCRIPTION above CONNECTION 'dbname=above' PUBLICATION all_of_it WITH (connect = false, slot_name = NONE)",
  );
  await world.target.query('SET ROLE reader');
  expect(await inspectSource(world.target, 'public', [])).toMatchObject({ blindTriggers: true });
  await world.target.query('RESET ROLE');
});
