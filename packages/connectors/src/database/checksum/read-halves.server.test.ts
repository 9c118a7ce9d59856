import { afterAll, expect, test, vi } from 'vitest';
import { startPostgres } from '../../testing/postgres.ts';
import { inSnapshot } from '../ledger/transaction.ts';
import { openSession } from '../postgres/session.ts';
import { readSumsInHalves } from './read-halves.ts';
import { readSums } from './read-sums.ts';

const server = await startPostgres(['-c', 'autovacuum=off']);
const open = () => openSession({ connectionString: server.url, name: 'test', schema: 'public' });
const [client, user] = [await open(), await open()];
afterAll(async () => {
  await Promise.all([client.end(), user.end()]);
  await server.stop();
});

// One row fills a block.
await user.query(`CREATE TABLE lot (id int PRIMARY KEY, note text) WITH (fillfactor = 10);
  INSERT INTO lot SELECT i, repeat('x', 800) FROM generate_series(1, 4200) i;
  CREATE VIEW lots AS SELECT * FROM lot; CREATE TABLE small AS SELECT * FROM lot LIMIT 9`);

const specOf = (table = 'lot') => ({
  schema: 'public',
  table,
  columns: ['id', 'note'],
  keyColumns: 1,
  buckets: 16,
  signal: new AbortController().signal,
});

test('the halves add up to the table as it was, although rows move between them meanwhile', async () => {
  const whole = await readSums(client, specOf());
  const connect = vi.fn(async () => {
    await user.query("UPDATE lot SET note = repeat('y', 1900) WHERE id < 9; DELETE FROM lot WHERE id = 4000");
    return open();
  });
  expect(await inSnapshot(client, () => readSumsInHalves(client, connect, specOf()))).toEqual(whole);
  expect(connect).toHaveBeenCalledOnce();
});

test.each([1, 2100, 2101, 4200])('a change of row %i is seen', async (id) => {
  const read = () => inSnapshot(client, () => readSumsInHalves(client, open, specOf()));
  const before = await read();
  await user.query("UPDATE lot SET note = 'changed' WHERE id = $1", [id]);
  expect((await read()).sums.differing(before.sums)).toHaveLength(1);
});

test('a view, a small table and a session without a snapshot are read in one piece', async () => {
  const connect = vi.fn(open);
  for (const spec of [specOf('lots'), specOf('small')])
    expect(await inSnapshot(client, () => readSumsInHalves(client, connect, spec))).toEqual(
      await readSums(client, spec),
    );
  await readSumsInHalves(client, connect, specOf());
  expect(connect).not.toHaveBeenCalled();
});

test('a lost second session fails the reading, and the first stays usable', async () => {
  const connect = async () => {
    const other = await open();
    await user.query('SELECT pg_terminate_backend($1, 30000)', [other.processID]);
    return other;
  };
  await expect(inSnapshot(client, () => readSumsInHalves(client, connect, specOf()))).rejects.toThrow(
    /connection/i,
  );
  expect((await client.query('SHOW transaction_isolation')).rows).toEqual([
    { transaction_isolation: 'read committed' },
  ]);
});
