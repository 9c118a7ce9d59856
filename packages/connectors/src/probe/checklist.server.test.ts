import { defaultChecklist } from '@perennial/domain/health-check/checklist';
import { judgeProbe, judgeTableGrowth } from '@perennial/domain/health-check/judge';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { startPostgres } from '../testing/postgres.ts';
import { runProbe } from './run.ts';

test('the default checklist runs on PostgreSQL, and passes nothing that the role cannot see', async () => {
  const server = await startPostgres(['-c', 'shared_preload_libraries=pg_stat_statements']);
  const admin = new pg.Client(server.url);
  onTestFinished(async () => {
    await admin.end();
    await server.stop();
  });
  await admin.connect();
  await admin.query(`CREATE ROLE blind LOGIN PASSWORD 'p'; CREATE ROLE watcher LOGIN PASSWORD 'p' IN ROLE pg_monitor;
    CREATE TABLE lot (note text); CREATE SCHEMA cron; CREATE TABLE cron.job_run_details (status text, start_time timestamptz);
    GRANT USAGE ON SCHEMA cron TO watcher; GRANT SELECT ON cron.job_run_details TO watcher`);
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

  await admin.query(`INSERT INTO cron.job_run_details VALUES ('failed', now()), ('succeeded', now());
    INSERT INTO lot SELECT repeat('x', 1000) FROM generate_series(1, 8000)`);
  expect(await judge('failed-jobs', 'watcher')).toMatchObject({ outcome: 'failed', value: 1 });
  const grown = await judge('table-growth', 'watcher', first.sizes);
  expect([grown.outcome, grown.evidence[0]]).toEqual(['failed', expect.stringContaining('public.lot')]);
});
