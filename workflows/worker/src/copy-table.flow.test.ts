/** Tables copied by the engine itself, between two databases on the real server: given up, slowed down, few sessions. */
import { randomBytes } from 'node:crypto';
import { setPace } from '@perennial/connectors/database/ledger/pace';
import { runName } from '@perennial/connectors/database/ledger/run-name';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { CopyWorld } from '@perennial/connectors/database/testing/copy-world';
import { type CopyTableInput, copyTableWorkflow } from '@perennial/definitions/delivery/copy-table/contract';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { TableRun } from '@perennial/domain/delivery/migration/run/rules';
import { aBarePlan } from '@perennial/domain/delivery/migration/testing/a-bare-plan';
import { openStore } from '@perennial/features/open-store';
import { encryptingConverter } from '@perennial/temporal/codec/data-converter';
import { connectTemporal } from '@perennial/temporal/connect';
import { watchHoldUps } from '@perennial/temporal/hold-ups';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { freshDatabase, freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { DefaultLogger, NativeConnection, Runtime, Worker } from '@temporalio/worker';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { bundleWorkflows } from './bundle.ts';
import { createCopyWorker } from './copy-worker.ts';
import { waitFor } from './testing/wait-for.ts';

vi.setConfig({ testTimeout: 170_000 });

const startWorld = async () => {
  Runtime.install({ logger: new DefaultLogger('ERROR') });
  const { address, namespace } = temporalAddress();
  const name = freshName('copy');
  const databases = await CopyWorld.start();
  const store = openStore({ uri: freshDatabase(), masterKey: randomBytes(32) });
  const dataConverter = encryptingConverter(store.dataKeys);
  const temporal = await connectTemporal({ address, namespace, dataConverter });
  const connection = await NativeConnection.connect({ address });
  const holdUpsOf = watchHoldUps(temporal.client);
  const plans = new Map<string, Plan>();
  const plan = async (_: string, hash: string) => {
    const found = plans.get(hash);
    return found && { plan: found, hash, text: '', createdAt: 0, by: 'ann' };
  };
  const urls: Record<string, string> = {
    'secret:legacy': databases.urls.source,
    'secret:new': databases.urls.target,
  };
  const workers = await Promise.all([
    Worker.create({
      connection,
      namespace,
      dataConverter,
      taskQueue: `${name}-flow`,
      workflowBundle: await bundleWorkflows(),
      shutdownGraceTime: '1s',
    }),
    createCopyWorker(
      {
        connection,
        namespace,
        dataConverter,
        store: { ...store, migrations: { ...store.migrations, plan } },
        connectors: { resolveSecret: async (secret) => urls[secret] ?? '', commands: {}, siteAllow: [] },
      },
      `${name}-copy`,
    ),
  ]);
  const running = Promise.all(workers.map((worker) => worker.run()));
  return {
    databases,
    /** Begins to copy `table`, which is there on both sides, full and empty. */
    copy: async (table: string, rows: number, over: Partial<Plan> = {}) => {
      const no = freshName('M');
      for (const client of [databases.legacy, databases.target])
        await client.query(`CREATE TABLE IF NOT EXISTS ${table} (id int PRIMARY KEY, name text)`);
      await databases.legacy.query(
        `INSERT INTO ${table} SELECT i, 'n' || i FROM generate_series(1, ${rows}) i ON CONFLICT DO NOTHING`,
      );
      const columns = ['id', 'name'].map((to) => ({ to, value: { from: to } }));
      plans.set(no, aBarePlan({ tables: [{ name: table, from: table, to: table, columns }], ...over }));
      const input: CopyTableInput = {
        tenant: 'north',
        no,
        planHash: no,
        load: 'load',
        table,
        lanes: 4,
        attempt: 1,
        parent: { workflowId: `migration/north/${no}` },
      };
      const start = () =>
        temporal.client.workflow.start(copyTableWorkflow, {
          workflowId: `copy-table/north/${no}/load/${table}`,
          taskQueue: `${name}-flow`,
          args: [input],
        });
      const { record } = aMigration({ tenant: 'north', no });
      const run: TableRun = {
        name: table,
        wave: 0,
        rows,
        state: 'copying',
        attempt: 1,
        rate: 0,
        read: 0,
        written: 0,
        quarantined: 0,
        merged: 0,
      };
      /** As whoever follows the run is told. */
      const heldUp = () =>
        holdUpsOf({ ...record, tenant: 'north', no, state: 'running', phase: 'load', tables: [run] });
      return { run: runName({ tenant: 'north', no }), handle: await start(), again: start, heldUp };
    },
    stop: async (): Promise<void> => {
      for (const worker of workers) worker.shutdown();
      await running;
      await connection.close();
      await temporal.connection.close();
      await store.close();
      await databases.stop();
    },
  };
};

let world: Awaited<ReturnType<typeof startWorld>>;
beforeAll(async () => {
  world = await startWorld();
});
afterAll(() => world.stop());

const chunksOf = (run: string, state: string) =>
  textRows(
    world.databases.target,
    'SELECT read FROM perennial.chunk WHERE run = $1 AND state = $2 ORDER BY no',
    [run, state],
  );

test('given up while a chunk is being written, it ends at once; the ledger holds nothing half done', async () => {
  const { target } = world.databases;
  const other = await world.databases.connect();
  await target.query('CREATE TABLE given_up (id int PRIMARY KEY, name text)');
  await other.query('BEGIN; LOCK TABLE given_up IN SHARE MODE');
  const { run, handle, again } = await world.copy('given_up', 5_000);
  await waitFor('a lane to write', async () => {
    const [row] = await textRows(
      target,
      "SELECT count(*) FROM pg_locks WHERE NOT granted AND relation = 'public.given_up'::regclass",
    );
    return row?.[0] !== '0';
  });
  await handle.cancel();
  // Whoever holds the lock does so still: no chunk could have come to its end.
  await expect(handle.result()).rejects.toThrow('cancelled');
  expect(await chunksOf(run, 'done')).toEqual([]);
  expect(await chunksOf(run, 'claimed')).toEqual([]);
  await other.query('ROLLBACK');
  expect(await textRows(target, 'SELECT count(*) FROM given_up')).toEqual([['0']]);
  expect(await (await again()).result()).toEqual({ read: 5_000, written: 5_000, quarantined: 0, merged: 0 });
});

test('all lanes together keep to the rate that is set by hand, until it is lifted', async () => {
  const { target } = world.databases;
  const { run, handle, heldUp } = await world.copy('slowed', 30_000, { throttle: { rowsPerSecond: 10 } });
  await waitFor('a first chunk', async () => (await chunksOf(run, 'done')).length > 0);
  // At the plan's rate it would take an hour, and at this one five minutes.
  await setPace(target, run, { rowsPerSecond: 100, lanes: 1 });
  const before = (await chunksOf(run, 'done')).length;
  await waitFor('another chunk', async () => (await chunksOf(run, 'done')).length > before + 1);
  expect((await handle.describe()).status.name).toBe('RUNNING');
  const reason = 'Throttled manually to 100 rows per second.';
  await waitFor('its lanes to say so', async () => (await heldUp())[0]?.reason === reason);
  expect(await heldUp()).toMatchObject([{ reasonCode: 'throttle.manual' }]);
  for (const [read] of await chunksOf(run, 'done')) expect(Number(read)).toBeLessThanOrEqual(100);
  await setPace(target, run, { rowsPerSecond: 10_000_000 });
  expect(await handle.result()).toMatchObject({ read: 30_000, written: 30_000 });
});

test('lanes never have more sessions with the source than the plan allows', async () => {
  const { legacy, target } = world.databases;
  const sessions = async () => {
    const rows = await textRows(
      legacy,
      "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND application_name LIKE 'perennial%'",
    );
    return rows.map(([pid]) => pid);
  };
  const others = await sessions();
  // As long as nothing can be written no lane comes to its end before the others have begun.
  const holder = await world.databases.connect();
  await target.query('CREATE TABLE few_sessions (id int PRIMARY KEY, name text)');
  await holder.query('BEGIN; LOCK TABLE few_sessions IN SHARE MODE');
  const { handle } = await world.copy('few_sessions', 60_000, { throttle: { maxSourceSessions: 3 } });
  let most = 0;
  const look = async (): Promise<number> => {
    most = Math.max(most, (await sessions()).filter((pid) => !others.includes(pid)).length);
    return most;
  };
  await waitFor('all lanes to have a session', async () => (await look()) > 1);
  await holder.query('ROLLBACK');
  let ended = false;
  const result = handle.result().finally(() => {
    ended = true;
  });
  while (!ended) await look();
  expect(await result).toMatchObject({ read: 60_000, written: 60_000 });
  expect(most).toBe(2);
});
