/** Rows that are quarantined while the old system is in use: none is left out unsigned, and none stops a run without cause. */

import { setTimeout as wait } from 'node:timers/promises';
import {
  mariadbDatabase,
  postgresDatabase,
} from '@perennial/activities/delivery/migration/testing/least-privileged';
import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { type FlowWorld, startFlowWorld } from './testing/flow-world.ts';
import { openDrafted } from './testing/migration/unedited.ts';

vi.setConfig({ testTimeout: 170_000 });
const secrets = new Map<string, string>();
let world: FlowWorld;
let server: TestPostgres;
beforeAll(async () => {
  [world, server] = await Promise.all([startFlowWorld('late-quarantine', { secrets }), startPostgres()]);
});
afterAll(async () => {
  await world?.stop();
  await server?.stop();
});

const lots = (length) => `CREATE TABLE lot (id int PRIMARY KEY, code varchar(${length}))`;
const tooLong = (id) => `INSERT INTO lot VALUES (${id}, 'far too long')`;

const openLots = async (rows = "INSERT INTO lot VALUES (1, 'a')") => {
  const old = await postgresDatabase(server, `${lots(20)}; ${rows}`);
  const fresh = await postgresDatabase(server, lots(5));
  const edit = (plan) => ({ ...plan, quarantine: { maxPercent: 100, maxTablePercent: 100 } });
  const run = await openDrafted(world, secrets, [old, fresh], { edit });
  const stopsAt = (step, rows) =>
    expect
      .poll(async () => (await run.record()).blockers)
      .toContainEqual(
        expect.objectContaining({
          step,
          table: 'lot',
          finding: 'L0.held-back',
          reason: expect.stringContaining(`${rows} by the rule value.length`),
        }),
      );
  return { old, fresh, run, stopsAt };
};

test('a row that a rule rejects after the go/no-go undoes the cutover, until it is corrected', async () => {
  const { old, fresh, run, stopsAt } = await openLots();
  await run.toGo();
  await old.run(tooLong(2));
  await expect(run.cutOver()).rejects.toThrow(/is held up/);
  await stopsAt('verifyTouched', 1);
  await expect.poll(async () => (await run.record()).phase).toBe('go-no-go');
  await run.say('retry', { table: 'lot' });
  await run.say('retry', {});
  await stopsAt('compareAll', 1);
  await old.run("UPDATE lot SET code = 'b' WHERE id = 2");
  await run.say('retry', { table: 'lot' });
  await expect.poll(async () => (await run.record()).blockers).toEqual([]);
  await run.cutOver();
  expect(await fresh.run('SELECT code FROM lot ORDER BY id')).toEqual([['a'], ['b']]);
});

test.each([
  ['covers the same rows up to the cutover', false],
  ['does not cover a later row', true],
])('an accepted finding %s', async (_, hasLaterRow) => {
  const { old, run, stopsAt } = await openLots(tooLong(1));
  await run.say('start', {});
  await run.sign('load');
  await stopsAt('verifyTable', 1);
  if (hasLaterRow) await old.run(tooLong(2));
  await run.accept('lot', 'L0.held-back');
  if (hasLaterRow) await stopsAt('compareAll', 2);
  else await run.cutOver();
});

const stock =
  'CREATE TABLE stock (id int PRIMARY KEY, last_movement int, FOREIGN KEY (last_movement) REFERENCES movement (id))';
const tables = ['CREATE TABLE movement (id int PRIMARY KEY)', stock, 'INSERT INTO stock VALUES (1, NULL)'];

const migrateWhileStockMoves = async (old) => {
  const fresh = await postgresDatabase(server, tables.slice(0, 2).join('; '));
  const run = await openDrafted(world, secrets, [old, fresh]);
  const stopped = new AbortController();
  const move = async () => {
    for (let id = 1; ; id++) {
      await old.run(`INSERT INTO movement VALUES (${id})`, `UPDATE stock SET last_movement = ${id}`);
      await wait(20, undefined, stopped);
    }
  };
  const refusal = move().catch(String);
  onTestFinished(() => stopped.abort());
  await run.toGo();
  await run.cutOver();
  expect(await refusal).toMatch(/frozen|read-only|takes no writes/i);
  const all = 'SELECT last_movement, (SELECT count(*) FROM movement) FROM stock';
  expect(await fresh.run(all)).toEqual(await old.run(all));
};

test('a row that keeps referring to the newest row of another table stops nothing', async () => {
  await migrateWhileStockMoves(await postgresDatabase(server, tables.join('; ')));
});

test('nor does it when changes are read from the log', async () => {
  const logical = await startPostgres(['-c', 'wal_level=logical']);
  onTestFinished(() => logical.stop());
  await migrateWhileStockMoves(await postgresDatabase(logical, tables.join('; '), 'REPLICATION'));
});

test.skipIf(mariadbMissing)(mariadbTitle('nor does it in MariaDB'), async () => {
  const maria = await MysqlWorld.start();
  onTestFinished(() => maria.stop());
  await migrateWhileStockMoves(await mariadbDatabase(maria, ...tables));
});
