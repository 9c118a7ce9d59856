/** "Proven" implies equal: random schemas are migrated while an application writes, then compared with plain SQL. */

import { setTimeout as wait } from 'node:timers/promises';
import {
  mariadbDatabase,
  postgresDatabase,
  type TestDatabase,
} from '@perennial/activities/delivery/migration/testing/least-privileged';
import { startMysqlSource } from '@perennial/activities/delivery/migration/testing/mysql-servers';
import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle } from '@perennial/connectors/testing/mariadb';
import { mysqlMissing, mysqlTitle } from '@perennial/connectors/testing/mysql';
import { pgbouncerMissing, pgbouncerTitle, startPgbouncer } from '@perennial/connectors/testing/pgbouncer';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { sized } from '@perennial/testkit/env';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { type FlowWorld, startFlowWorld } from './testing/flow-world.ts';
import { randomErp } from './testing/migration/random-erp.ts';
import { openDrafted } from './testing/migration/unedited.ts';

vi.setConfig({ testTimeout: 170_000 });
const secrets = new Map<string, string>();
let world: FlowWorld;
let plain: TestPostgres;
let logical: TestPostgres;
let maria: MysqlWorld;
let mysql: MysqlWorld;
beforeAll(async () => {
  world = await startFlowWorld('differential', { secrets });
});
beforeAll(async () => {
  [plain, logical] = await Promise.all([startPostgres(), startPostgres(['-c', 'wal_level=logical'])]);
  if (!mariadbMissing) maria = await MysqlWorld.start();
  if (!mysqlMissing) mysql = await MysqlWorld.start(startMysqlSource);
}, 90_000);
afterAll(async () => {
  await world?.stop();
  await Promise.all([plain?.stop(), logical?.stop(), maria?.stop(), mysql?.stop()]);
});

type Erp = ReturnType<typeof randomErp>;

/** Writes until the database refuses. Resolves with the number of writes and the refusal. */
const application = (old: TestDatabase, erp: Erp) => {
  const queued: string[] = [];
  let stopped = false;
  const ended = (async () => {
    for (let writes = 0; !stopped; writes++)
      try {
        await old.run(queued.shift() ?? erp.write());
        await wait(20);
      } catch (error) {
        // Creating a trigger may make a writer the victim of a deadlock; an application tries again.
        if (!/deadlock/i.test(String(error))) return { writes, refusal: String(error) };
      }
    return { writes: 0, refusal: 'none' };
  })();
  onTestFinished(async () => {
    stopped = true;
    await ended;
  });
  const send = async (statements: string[]) => {
    queued.push(...statements);
    await vi.waitFor(() => expect(queued).toEqual([]), 60_000);
  };
  return { ended, send };
};

const contents = async (database: TestDatabase, erp: Erp) => {
  const tables = [];
  for (const sql of erp.queries(database.engine))
    tables.push((await database.run(sql)).map((row) => JSON.stringify(row)).sort());
  return tables;
};

const migrate = async (erp: Erp, old: TestDatabase, fresh: TestDatabase, createTarget: boolean) => {
  await old.run(...erp.rows);
  const writer = application(old, erp);
  const run = await openDrafted(world, secrets, [old, fresh], { createTarget });
  await run.toGo();
  await writer.send(erp.unseenWrites());
  await run.cutOver();
  const { writes, refusal } = await writer.ended;
  expect(writes).toBeGreaterThan(20);
  expect(refusal).toMatch(/frozen|read-only|takes no writes/i);
  expect(await contents(fresh, erp)).toEqual(await contents(old, erp));
  expect(await run.disproofs()).toEqual([]);

  for (const { name } of erp.tables.filter(({ numbered }) => numbered))
    await fresh.run(`INSERT INTO ${name} (note) VALUES ('first')`);
  expect(await run.disproofs()).toEqual([]);

  const planting = "INSERT INTO history VALUES ('planted')";
  if (old.engine === 'mysql')
    await old.run('SET @perennial_writes = 1', planting, 'SET @perennial_writes = NULL');
  else
    await old.run(
      'SET default_transaction_read_only = off',
      'ALTER TABLE history DISABLE TRIGGER ALL',
      planting,
    );
  expect(await run.disproofs()).toEqual([expect.stringMatching(/^deep: .*planted of history is missing/s)]);
};

const seeds = (first: number) => Array.from({ length: sized(1, 12) }, (_, i) => first + i);

const fromPostgres = async (server: TestPostgres, seed: number, through = async (url: string) => url) => {
  const erp = randomErp('postgres', seed);
  const ddl = erp.ddl.join('; ');
  const createTarget = seed % 2 === 0;
  const old = await postgresDatabase(server, ddl, 'REPLICATION');
  const fresh = await postgresDatabase(plain, createTarget ? '' : ddl);
  await migrate(erp, { ...old, url: await through(old.url) }, fresh, createTarget);
};

test.each(seeds(101))('PostgreSQL, captured by triggers (seed %i)', (seed) => fromPostgres(plain, seed));

test.each(seeds(200))('PostgreSQL, captured from its log (seed %i)', (seed) => fromPostgres(logical, seed));

test.skipIf(pgbouncerMissing).each(seeds(301))(
  pgbouncerTitle('behind a pooler in session mode (seed %i)'),
  (seed) =>
    fromPostgres(plain, seed, async (url) => {
      const pooler = await startPgbouncer(url, 'session');
      onTestFinished(pooler.stop);
      return `${pooler.url}?pool_mode=session`;
    }),
);

test.skipIf(mariadbMissing).each(seeds(400))(
  mariadbTitle('into an empty database (seed %i)'),
  async (seed) => {
    const erp = randomErp('mysql', seed);
    await migrate(erp, await mariadbDatabase(maria, ...erp.ddl), await postgresDatabase(plain, ''), true);
  },
);

test.skipIf(mysqlMissing).each(sized([], seeds(500)))(
  mysqlTitle('MySQL into an empty database (seed %i)'),
  async (seed) => {
    const erp = randomErp('mysql', seed);
    await migrate(erp, await mariadbDatabase(mysql, ...erp.ddl), await postgresDatabase(plain, ''), true);
  },
);

test.skipIf(mysqlMissing)(
  mysqlTitle('MySQL: signers see another default, and a JSON number is rolled back'),
  async () => {
    const old = await mariadbDatabase(
      mysql,
      'CREATE TABLE quote (id int PRIMARY KEY, terms json, days int DEFAULT 30)',
      "INSERT INTO quote VALUES (1, '{}', 7)",
    );
    const fresh = await postgresDatabase(
      plain,
      'CREATE TABLE quote (id int PRIMARY KEY, terms jsonb, days int DEFAULT 60)',
    );
    const run = await openDrafted(world, secrets, [old, fresh]);
    await run.toGo();
    await run.cutOver();
    expect(await run.statement('load')).toContain('quote.days differs: the source gives 30, the target 60');
    expect(JSON.stringify((await run.report())?.scope)).toContain('quote.days');
    await fresh.run(`INSERT INTO quote VALUES (2, '{"price": 12.50}')`);
    await run.rollBack();
    expect(await old.run('SELECT terms FROM quote ORDER BY id')).toEqual([['{}'], ['{"price": 12.5}']]);
  },
);
