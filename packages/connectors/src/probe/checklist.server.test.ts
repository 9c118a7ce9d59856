import { existsSync } from 'node:fs';
import { databaseSize, inDialect, serverVersion } from '@perennial/domain/prevention/probe/built-in-queries';
import { defaultChecklist } from '@perennial/features/prevention/health-check/rules/checklist';
import { judgeProbe, judgeTableGrowth } from '@perennial/features/prevention/health-check/rules/judge';
import { judgeSlowQueries } from '@perennial/features/prevention/health-check/rules/slow-queries';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { mariadbMissing, startMariadb } from '../testing/mariadb.ts';
import { startPostgres, startSystemPostgres, systemPostgres } from '../testing/postgres.ts';
import { runProbe } from './run.ts';

/** The checks' own statements are no evidence that the ERP's queries are fast. */
const expectPassOnlyInUse = async (run, admin) => {
  const judge = async () =>
    judgeSlowQueries({ max: 60_000 }, await run(itemOf('slow-queries').probe), '2026-01-01').outcome;
  const probes = [
    serverVersion,
    databaseSize.postgresql,
    ...defaultChecklist.flatMap(({ probe }) => probe ?? []),
  ];
  for (let i = 0; i < 6; i += 1) for (const probe of probes) await run(probe);
  expect(await judge()).toBe('inconclusive');
  for (let i = 0; i < 5; i += 1) await admin.query('SELECT count(*) FROM lot');
  expect(await judge()).toBe('passed');
};

test('the default checklist runs on PostgreSQL, and passes nothing that the role cannot see', async () => {
  const server = await startPostgres(['-c', 'shared_preload_libraries=pg_stat_statements']);
  const admin = new pg.Client(server.url);
  onTestFinished(async () => {
    await admin.end();
    await server.stop();
  });
  await admin.connect();
  await admin.query(`CREATE ROLE blind LOGIN PASSWORD 'p'; CREATE ROLE watcher LOGIN PASSWORD 'p' IN ROLE pg_monitor;
    CREATE TABLE lot (note text)`);
  const judge = async (id, username, before?, limits = {}) => {
    const item = { ...defaultChecklist.find((one) => one.id === id), ...limits };
    const url = Object.assign(new URL(server.url), { username, password: 'p' }).href;
    const result = await runProbe(item.probe, { allow: [], database: async () => ({ url, trusted: true }) });
    return id === 'table-growth' ? judgeTableGrowth(item, result, before) : judgeProbe(item, result);
  };
  for (const id of ['slow-queries', 'long-transactions', 'failed-jobs'])
    expect((await judge(id, 'blind')).outcome).toBe('inconclusive');
  expect((await judge('long-transactions', 'watcher')).outcome).toBe('passed');
  expect((await judge('failed-jobs', 'watcher')).outcome).toBe('inconclusive');
  const first = await judge('table-growth', 'watcher');
  expect(first).toMatchObject({ outcome: 'inconclusive', note: 'baseline' });
  expect((await judge('table-growth', 'watcher', first.sizes)).outcome).toBe('passed');

  await admin.query('CREATE EXTENSION pg_stat_statements');
  for (let i = 0; i < 5; i += 1) await admin.query('SELECT pg_sleep(0.02)');
  expect((await judge('slow-queries', 'blind')).outcome).toBe('inconclusive');
  expect(await judge('slow-queries', 'watcher', undefined, { max: 19 })).toMatchObject({
    outcome: 'failed',
    evidence: expect.arrayContaining([expect.stringContaining('pg_sleep')]),
  });

  await admin.query(`INSERT INTO lot SELECT repeat('x', 1000) FROM generate_series(1, 8000)`);
  const grown = await judge('table-growth', 'watcher', first.sizes);
  expect([grown.outcome, grown.evidence[0]]).toEqual(['failed', expect.stringContaining('public.lot')]);
  await expectPassOnlyInUse((probe) => runAs('watcher', server.url, probe), admin);
});

const itemOf = (id) => defaultChecklist.find((one) => one.id === id);
const runAs = (username, server, probe) => {
  const url = Object.assign(new URL(server), { username, password: 'p' }).href;
  return runProbe(probe, { allow: [], database: async () => ({ url, trusted: true }) });
};

test.skipIf(!existsSync(`${systemPostgres}/../lib/pg_cron.so`))(
  'pg_cron does not make a role a writer, and its failed jobs are found',
  async () => {
    const server = await startSystemPostgres([
      '-c',
      'shared_preload_libraries=pg_cron',
      '-c',
      'cron.use_background_workers=on',
    ]);
    onTestFinished(server.stop);
    const admin = async (sql) => {
      const client = new pg.Client(server.url);
      await client.connect();
      await client.query(sql).finally(() => client.end());
    };
    await admin(`CREATE EXTENSION pg_cron; SELECT cron.schedule('@reboot', 'SELECT 1/0');
    CREATE ROLE watcher LOGIN PASSWORD 'p' IN ROLE pg_monitor; GRANT USAGE ON SCHEMA cron TO watcher;
    CREATE ROLE planner LOGIN PASSWORD 'p'; GRANT UPDATE ON cron.job TO planner`);
    // Starts the job without waiting for the next minute.
    await server.crash();
    const item = itemOf('failed-jobs');
    const judge = async (role) => judgeProbe(item, await runAs(role, server.url, item.probe));
    expect((await judge('planner')).evidence[0]).toContain('may change cron.job.');
    expect(await judge('watcher')).toMatchObject({
      outcome: 'inconclusive',
      evidence: [expect.stringContaining('ALTER ROLE watcher BYPASSRLS')],
    });
    await admin('ALTER ROLE watcher BYPASSRLS');
    await expect.poll(async () => (await judge('watcher')).outcome, { timeout: 30_000 }).toBe('failed');

    await admin("CREATE ROLE clerk LOGIN PASSWORD 'p'; CREATE TABLE lot (); GRANT DELETE ON lot TO PUBLIC");
    expect((await judge('clerk')).evidence[0]).toContain('may change lot.');
  },
);

test.skipIf(mariadbMissing)('the default checklist runs on MariaDB', async () => {
  const server = await startMariadb([
    '--skip-log-bin',
    '--performance-schema=ON',
    '--default-time-zone=+09:30',
  ]);
  const admin = await mysql.createConnection({ uri: server.url(), multipleStatements: true });
  onTestFinished(async () => {
    await admin.end();
    await server.stop();
  });
  await admin.query(`CREATE DATABASE erp; USE erp; CREATE TABLE lot (id int);
    GRANT SELECT ON erp.* TO blind IDENTIFIED BY 'p', watcher IDENTIFIED BY 'p';
    GRANT PROCESS ON *.* TO watcher; GRANT SELECT ON performance_schema.* TO watcher;
    BEGIN; INSERT INTO lot VALUES (1)`);
  for (let i = 0; i < 5; i += 1) await admin.query('SELECT sleep(0.21)');
  const run = (probe, user = 'watcher') => runAs(user, server.url('erp'), inDialect(probe, 'mysql'));
  const [slow, long, growth, jobs] = ['slow-queries', 'long-transactions', 'table-growth', 'failed-jobs'].map(
    itemOf,
  );
  for (const item of [slow, long, jobs])
    expect(judgeProbe(item, await run(item.probe, 'blind')).outcome).toBe('inconclusive');
  expect(judgeSlowQueries({ max: 200 }, await run(slow.probe), '2026-01-01')).toMatchObject({
    outcome: 'failed',
    note: 'sinceReset',
  });
  expect(judgeProbe({ ...long, min: 1 }, await run(long.probe)).outcome).toBe('passed');
  expect(judgeTableGrowth(growth, await run(growth.probe)).sizes).toEqual([{ table: 'lot', bytes: 16_384 }]);
  expect((await run(databaseSize.postgresql)).value).toBe(16_384);
  await expectPassOnlyInUse(run, admin);
});

test.skipIf(mariadbMissing)(
  'the default grants on test count only for a site in such a database',
  async () => {
    const server = await startMariadb(['--skip-log-bin']);
    const admin = await mysql.createConnection({ uri: server.url(), multipleStatements: true });
    onTestFinished(async () => {
      await admin.end();
      await server.stop();
    });
    await admin.query(`CREATE DATABASE erp; CREATE DATABASE test_erp;
    GRANT SELECT, INSERT ON test.* TO PUBLIC; GRANT SELECT, INSERT ON ${'`test\\_%`'}.* TO PUBLIC;
    GRANT SELECT ON erp.* TO reader IDENTIFIED BY 'p', later IDENTIFIED BY 'p'`);
    const run = (user, database) =>
      runAs(user, server.url(database), { ...databaseSize.mysql, query: 'SELECT 1' });
    expect(await run('reader', 'erp')).toMatchObject({ value: 1 });
    expect((await run('reader', 'test_erp')).evidence).toMatch(/INSERT ON `test.*`\.\* TO PUBLIC/);
    await admin.query('GRANT DELETE ON erp.* TO PUBLIC');
    expect((await run('later', 'erp')).evidence).toContain('DELETE ON `erp`.* TO PUBLIC');
  },
);
