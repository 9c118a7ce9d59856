/** What an application needs besides rows: its privileges and its large objects. */
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { asSuperuser, disproofs, goLive } from './testing/go-live.ts';
import { aPostgres, type Database, draftedRun } from './testing/target-world.ts';

vi.setConfig({ testTimeout: 120_000 });
let server: TestPostgres;
beforeAll(async () => {
  server = await startPostgres();
}, 90_000);
afterAll(() => server?.stop());

const drawings = `CREATE TABLE drawing (id serial PRIMARY KEY, file oid);
  INSERT INTO drawing (file) VALUES (lo_from_bytea(4000000001, '\\x00ff')), (lo_from_bytea(0, '')),
    (lo_from_bytea(0, repeat('ab', 1048576)::bytea)), (lo_from_bytea(0, 'obsolete'))`;
const contents = (side: Database) =>
  side.sql('SELECT oid, md5(lo_get(oid)) FROM pg_largeobject_metadata WHERE oid <> 77 ORDER BY 1');
const edit = (id: number): string => `SELECT lo_put(file, 2000000, 'edit ${id}') FROM drawing WHERE id = 3;
  DELETE FROM drawing WHERE id = ${id} RETURNING lo_unlink(file); INSERT INTO drawing (file) VALUES (lo_from_bytea(0, 'new'))`;

test('large objects move with their late changes, are proven, and return in a rollback', async () => {
  const [old, fresh] = [await aPostgres(server, drawings), await aPostgres(server, 'SELECT lo_create(77)')];
  const run = await draftedRun(old, fresh);
  await goLive(run, () => old.sql(edit(4)));
  expect(await contents(fresh)).toHaveLength(4);
  expect(await contents(fresh)).toEqual(await contents(old));
  await fresh.sql(edit(2));
  expect((await disproofs(run)).join()).toContain('changed or deleted after the cutover');
  expect(await run.step('applyReverse', 'verifyReverse')).toEqual([]);
  expect(await contents(old)).toEqual(await contents(fresh));
  await old.sql("SELECT lo_put(4000000001, 0, 'x')");
  expect((await disproofs(run)).join()).toContain('missing or differ: 1, such as OID 4000000001');
});

test('large objects of the target are neither overwritten nor discarded', async () => {
  const fresh = await aPostgres(server, 'SELECT lo_create(77), lo_create(4000000001)');
  const run = await draftedRun(await aPostgres(server, drawings), fresh);
  expect(await run.load()).toEqual([]);
  expect((await run.step('compareAll')).join()).toContain('holds other content');
  await fresh.sql('SELECT lo_unlink(4000000001)');
  expect(await run.step('compareAll', 'stopDelta', 'discardLoad')).toEqual([]);
  expect(await fresh.sql('SELECT oid FROM pg_largeobject_metadata')).toEqual(['77']);
});

test('a large object that the user may not read blocks the plan', async () => {
  const old = await aPostgres(server, drawings);
  await asSuperuser(server, old, 'SELECT lo_create(0)');
  const run = await draftedRun(old, await aPostgres(server));
  expect((await run.step('probe')).join()).toContain('may not read every large object');
});

test('the application keeps its privileges, no more, and smoke checks run as it', async () => {
  const fresh = await aPostgres(server);
  await asSuperuser(server, fresh, `CREATE ROLE "ERP app" ROLE ${new URL(fresh.url).username}`);
  const old = await aPostgres(
    server,
    `${drawings}; CREATE SCHEMA audit; CREATE TABLE audit.log (id serial PRIMARY KEY); CREATE TABLE salary (id int PRIMARY KEY);
     GRANT SELECT, INSERT, UPDATE, DELETE ON drawing TO "ERP app"; GRANT INSERT ON audit.log TO "ERP app"`,
  );
  const run = await draftedRun(old, fresh);
  await goLive(run);
  const asApp = (sql: string) => fresh.sql(`SET ROLE "ERP app"; ${sql}`);
  await asApp(`INSERT INTO audit.log DEFAULT VALUES; ${edit(4)}`);
  for (const sql of ['DELETE FROM audit.log', 'SELECT FROM salary'])
    await expect(asApp(sql)).rejects.toThrow('permission denied');
  await fresh.sql('REVOKE SELECT ON drawing FROM "ERP app"');
  expect((await run.step('smoke')).join()).toContain('permission denied');
  await asSuperuser(
    server,
    fresh,
    'ALTER TABLE drawing OWNER TO site; GRANT SELECT (id) ON drawing TO PUBLIC; GRANT ALL ON drawing_id_seq TO PUBLIC',
  );
  expect((await run.step('setSequences')).join()).toContain('lacks SELECT ON TABLE "public"."drawing"');
});
