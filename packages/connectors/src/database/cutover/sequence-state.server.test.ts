import type pg from 'pg';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  startPostgres,
  startSystemPostgres,
  systemPostgres,
  type TestPostgres,
} from '../../testing/postgres.ts';
import { openSession } from '../postgres/session.ts';
import { readStates } from './sequence-state.ts';
import { usesIn } from './sequences.ts';

/** PostgreSQL 18 has a function for reading sequences, which the system's version may lack. */
const servers = [['the bundled PostgreSQL', startPostgres]];
if (systemPostgres) servers.push(['the system’s PostgreSQL', startSystemPostgres]);

describe.each(servers)('%s', (_name, start) => {
  let server: TestPostgres;
  let client: pg.Client;
  beforeAll(async () => {
    server = await start();
    client = await openSession({ connectionString: server.url, name: 'test', schema: 'public' });
  });
  afterAll(async () => {
    await client.end();
    await server.stop();
  });

  test.each([
    ['unused', 'START 7', '', 7n],
    ['used', '', "SELECT setval('used', 41)", 42n],
    ['restarted', '', 'ALTER SEQUENCE restarted RESTART 900', 900n],
    ['"单号 \'x"', 'INCREMENT -2', `SELECT setval('"单号 ''x"', -5)`, -7n],
  ])('the next number of %s is read', async (name, options, change, next) => {
    await client.query(`CREATE SEQUENCE ${name} ${options}; ${change}`);
    const { last, step } = (await readStates(client, [name])).get(name);
    expect(last + step).toBe(next);
  });

  test('a sequence that the user may not read is an error, not a position', async () => {
    await client.query('CREATE SEQUENCE private; CREATE ROLE reader; SET ROLE reader');
    await expect(readStates(client, ['private'])).rejects.toThrow(/permission denied/);
    await client.query('RESET ROLE');
  });

  test('only a column whose default is the sequence’s number uses it directly', async () => {
    await client.query(`CREATE SEQUENCE numbers;
      CREATE TABLE orders (id serial, no int DEFAULT nextval('numbers') * 10, twice int GENERATED ALWAYS AS (id * 2) STORED);
      CREATE SEQUENCE attached OWNED BY orders.twice`);
    const uses = await usesIn(client, 'public', ['orders']);
    expect(uses.map(({ column, direct }) => [column, direct])).toEqual([
      ['id', true],
      ['no', false],
      ['twice', false],
    ]);
  });
});
