/** "Proven" implies that both databases hold the same rows and go on alike, for schemas from PostgreSQL's own grammar. */
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { sized } from '@perennial/testkit/env';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { asSuperuser, goLive } from './testing/go-live.ts';
import { postgresGrammar } from './testing/postgres-grammar.ts';
import { aPostgres, type Database, draftedRun } from './testing/target-world.ts';

vi.setConfig({ testTimeout: 170_000 });
let server: TestPostgres;
beforeAll(async () => {
  server = await startPostgres(['-c', 'wal_level=logical']);
}, 90_000);
afterAll(() => server?.stop());

const seeds = Array.from({ length: sized(2, 12) }, (_, i) => i + 1);

test.each(seeds)('an unedited draft gives an equal database (seed %i)', async (seed) => {
  const { ddl, each, moveSequences, tables, sequences } = postgresGrammar(seed);
  const old = await aPostgres(
    server,
    `${ddl}; ${each('INSERT INTO @ (id, n) VALUES (1, 1), (2, 2), (3, 3), (4, 4)')}`,
  );
  // Even seeds capture changes from the log, odd ones by triggers.
  if (seed % 2 === 0) await asSuperuser(server, old, `ALTER ROLE ${new URL(old.url).username} REPLICATION`);
  const fresh = await aPostgres(server);
  const run = await draftedRun(old, fresh);
  const writes = each(
    'UPDATE @ SET n = 9 WHERE id = 3; DELETE FROM @ WHERE id < 3; INSERT INTO @ (id, n) VALUES (1, 5), (5, 5)',
  );
  await goLive(run, () => old.sql(`${writes}; ${moveSequences()}`));

  const afterUse = async ({ sql }: Database) => ({
    rows: await sql(
      `${each('INSERT INTO @ (id, n) VALUES (6, 6), (7, 7); UPDATE @ SET n = 8 WHERE id = 4')};
       ${tables.map((name) => `SELECT '${name}', to_json(t)::text FROM ${name} t`).join(' UNION ALL ')} ORDER BY 1, 2`,
    ),
    numbers: await sql(
      `SELECT ${sequences.map((name) => `nextval('${name}')`).join(', ')} FROM generate_series(1, 9)`,
    ),
  });
  expect(await afterUse(fresh)).toEqual(await afterUse(old));
});
