/** `validate` names everything that capture, the freeze and a rollback would fail on, at once and without changing anything. */

import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { captureFindings } from '@perennial/domain/delivery/migration/check/capture';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { withRun } from './open-run.ts';
import { factsOf } from './probe.ts';
import { rehearseRollback } from './rehearse-rollback.ts';
import { mariadbDatabase, migrationOf, postgresDatabase } from './testing/least-privileged.ts';

let server: TestPostgres;
beforeAll(async () => {
  server = await startPostgres(['-c', 'wal_level=logical', '-c', 'max_replication_slots=1']);
});
afterAll(() => server?.stop());

const findingsOf = ({ deps, of }: Awaited<ReturnType<typeof migrationOf>>): Promise<string[]> =>
  withRun(deps, of, async (run) =>
    captureFindings(run.plan, await run.sourceInfo(), await factsOf(run)).map(
      ({ level, code }) => `${level} ${code}`,
    ),
  );

const ddl = 'CREATE TABLE item (id serial PRIMARY KEY)';

test('of PostgreSQL: ownership, publishing, slots, sequences and helper objects', async () => {
  const [old, fresh] = [
    await postgresDatabase(server, ddl, 'REPLICATION'),
    await postgresDatabase(server, ddl),
  ];
  const run = await migrationOf(old, fresh);
  expect(await findingsOf(run)).toEqual([]);
  for (const { name, run } of [old, fresh])
    await run(
      `REVOKE ${name}_app FROM ${name}`,
      `GRANT ALL ON item TO ${name}`,
      `REVOKE TEMPORARY ON DATABASE ${name} FROM PUBLIC`,
    );
  await old.run(
    'ALTER TABLE item SET UNLOGGED',
    "SELECT pg_create_logical_replication_slot('taken', 'pgoutput')",
  );
  const catalog =
    'SELECT (SELECT count(*) FROM pg_class), (SELECT count(*) FROM pg_proc), (SELECT count(*) FROM pg_publication)';
  const before = await old.run(catalog);
  expect(await findingsOf(run)).toEqual(
    [
      'sourceOwner',
      'sourceSchema',
      'sourceSequences',
      'publish',
      'noSlot',
      'unlogged',
      'targetOwner',
      'targetSchema',
      'targetTemp',
      'targetSequences',
    ].map((code) => `error capture.${code}`),
  );
  expect(await old.run(catalog)).toEqual(before);
});

test('a rehearsal tries capture and the freeze on its scratch tables only, and fails where the server refuses them', async () => {
  const [old, fresh] = [await postgresDatabase(server, ddl), await postgresDatabase(server, ddl)];
  const { deps, of, step } = await migrationOf(old, fresh);
  await step('prepareRehearsal', { load: 'rehearsal-1' });
  const rehearse = () => withRun(deps, { ...of, load: 'rehearsal-1' }, rehearseRollback);
  expect(await rehearse()).toEqual([]);
  await fresh.run(
    "CREATE FUNCTION refuse() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no triggers here''; END'",
    "CREATE EVENT TRIGGER refuse ON ddl_command_start WHEN TAG IN ('CREATE TRIGGER') EXECUTE FUNCTION refuse()",
  );
  expect(await rehearse()).toMatchObject([
    { verdict: 'failed', evidence: expect.stringContaining('no triggers here') },
  ]);
  for (const { run } of [old, fresh])
    expect(await run("SELECT FROM pg_proc WHERE proname ~ '^perennial'")).toEqual([]);
});

test.skipIf(mariadbMissing)(mariadbTitle('of MariaDB: privileges, a read-only server and keys'), async () => {
  const world = await MysqlWorld.start();
  onTestFinished(() => world.stop());
  const old = await mariadbDatabase(world, 'CREATE TABLE item (id int PRIMARY KEY)');
  const run = await migrationOf(old, await postgresDatabase(server, ddl), (plan) => ({
    ...plan,
    tables: plan.tables.map((table) => ({ ...table, key: ['id'] })),
  }));
  expect(await findingsOf(run)).toEqual([]);
  await old.run(
    'ALTER TABLE item DROP PRIMARY KEY',
    'ALTER TABLE item MODIFY id point NOT NULL, ADD PRIMARY KEY (id)',
  );
  await old.run(`REVOKE TRIGGER ON ${old.name}.* FROM ${old.name}`, 'SET GLOBAL read_only = ON');
  expect(await findingsOf(run)).toEqual(
    ['keyType', 'mysqlGrants', 'standby'].map((code) => `error capture.${code}`),
  );
});
