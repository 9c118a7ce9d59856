/** Databases made at random, from draft to the last change: whatever is in the source has to be in the target. */

import { ident } from '@perennial/connectors/database/mysql/identifier';
import { qualified } from '@perennial/connectors/database/postgres/identifier';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { MysqlWorld } from '@perennial/connectors/database/testing/mysql-world';
import { mariadbMissing, mariadbTitle } from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { connections, createDatabase, draft } from './testing/drafted.ts';
import {
  createSource,
  createTarget,
  databases,
  type Engine,
  insertInto,
  type Table,
} from './testing/random-database.ts';
import { stepsOf } from './testing/run-steps.ts';
import { act, acts } from './testing/users.ts';

const seed = 20_261_218;
let server: TestPostgres;
let made = 0;
beforeAll(async () => {
  server = await startPostgres(['-c', 'wal_level=logical', '-c', 'max_replication_slots=60']);
}, 90_000);
afterAll(() => server?.stop());

type Legacy = { url: string; run: (sql: string) => Promise<unknown>; close: () => Promise<void> };

const postgresLegacy = async (): Promise<Legacy> => {
  const { url, client } = await createDatabase(server, `old_${made}`);
  return { url, run: (sql) => client.query(sql), close: () => client.end() };
};

const migrate = async (
  engine: Engine,
  open: () => Promise<Legacy>,
  tables: Table[],
  work: readonly (typeof acts extends fc.Arbitrary<infer A> ? A : never)[],
) => {
  made += 1;
  const legacy = await open();
  const fresh = await createDatabase(server, `new_${made}`);
  const nameOf = ({ name }: Table) => (engine === 'mysql' ? ident(name) : qualified('public', name));
  const users = async (round: number): Promise<void> => {
    for (const table of tables.filter(({ declared }) => declared))
      for (const one of work[round] ?? [])
        for (const sql of act(engine, nameOf(table), table, one)) await legacy.run(sql);
  };
  // Each table once more, without a key on either side and with every row twice.
  const twins = tables.map((table): Table => ({ ...table, name: `${table.name}_log`, declared: false }));
  const fillTwins = async (): Promise<void> => {
    for (const [i, twin] of twins.entries()) {
      twin.rows = tables[i]?.rows.flatMap((row) => [row, row]) ?? [];
      await legacy.run(`DELETE FROM ${nameOf(twin)}`);
      for (const sql of insertInto(engine, nameOf(twin), twin, twin.rows)) await legacy.run(sql);
    }
  };
  try {
    for (const table of tables) {
      await legacy.run(createSource(engine, table));
      for (const sql of insertInto(engine, nameOf(table), table, table.rows)) await legacy.run(sql);
      await fresh.client.query(createTarget(table, 'public'));
    }
    for (const twin of twins) {
      await legacy.run(createSource(engine, twin));
      await fresh.client.query(createTarget(twin, 'public', true));
    }
    await fillTwins();
    const urls = { [connections.source]: legacy.url, [connections.target]: fresh.url };
    const run = stepsOf(await draft(engine, urls), urls);
    expect(await run.load()).toEqual([]);
    await users(0);
    expect(await run.follow()).toEqual([]);
    await users(1);
    await fillTwins();
    expect(await run.last()).toEqual([]);
    await run.end();
    // Independent of the engine: the target must hold exactly the rows that the users left.
    await fresh.client.query('CREATE SCHEMA expected');
    for (const table of [...tables, ...twins]) {
      await fresh.client.query(createTarget(table, 'expected', true));
      const expected = qualified('expected', table.name);
      for (const sql of insertInto('postgres', expected, table, table.rows)) await fresh.client.query(sql);
      const [there, wanted] = [`TABLE ${qualified('public', table.name)}`, `TABLE ${expected}`];
      expect(
        await textRows(
          fresh.client,
          `(${there} EXCEPT ALL ${wanted}) UNION ALL (${wanted} EXCEPT ALL ${there})`,
        ),
      ).toEqual([]);
    }
  } finally {
    await Promise.all([legacy.close(), fresh.client.end()]);
  }
};

const property = (engine: Engine, open: () => Promise<Legacy>) =>
  fc.assert(
    fc.property(databases, fc.tuple(acts, acts), (tables, work) =>
      // Clone the tables, so that a failure report shows them before the users' changes.
      migrate(engine, open, structuredClone(tables), work),
    ),
    { seed, numRuns: 4, plugins: [fc.interruptAfterTimeLimit(60_000)], endOnFailure: true },
  );

test(
  `PostgreSQL: any tables arrive whole, and what users change follows (seed ${seed})`,
  () => property('postgres', postgresLegacy),
  120_000,
);

describe.skipIf(mariadbMissing)(mariadbTitle(`any tables (seed ${seed})`), () => {
  let world: MysqlWorld;
  beforeAll(async () => {
    world = await MysqlWorld.start();
  }, 90_000);
  afterAll(() => world?.stop());

  test(
    'they arrive whole, and what users change follows',
    () =>
      property('mysql', async () => {
        const name = `old_${made}`;
        await world.run(`CREATE DATABASE ${name}`);
        await world.run(`USE ${name}`);
        return { url: world.server.url(name), run: (sql) => world.run(sql), close: async () => undefined };
      }),
    120_000,
  );
});
