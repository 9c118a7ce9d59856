import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Copy, CopyWorld, sameRow } from '../testing/copy-world.ts';
import { writeLateRows } from './late-rows.ts';

let world: CopyWorld;
beforeAll(async () => {
  world = await CopyWorld.start();
}, 60_000);
afterAll(() => world.stop());

const { signal } = new AbortController();
const columns = ['id', 'parent', 'name'];
const copyOf = (table: string, mode: 'copy' | 'upsert', rows: number): Copy => ({
  spec: { table, columns, key: ['id'] },
  writes: [{ table, columns, upsertKey: ['id'], mode }],
  mapper: sameRow(columns),
  rows,
});

const loaded = async (copy: Copy, rowsAtOnce?: number): Promise<string> => {
  const run = world.run();
  await world.plan(run, copy);
  await world.lane(run, copy);
  const job = {
    ...copy,
    run,
    name: copy.spec.table,
    schema: 'public',
    collisions: 'quarantine' as const,
    signal,
    ...(rowsAtOnce === undefined ? {} : { rowsAtOnce }),
  };
  // Two lanes find the last chunk done at the same time.
  await Promise.all([
    writeLateRows({ ...job, target: await world.connect() }),
    writeLateRows({ ...job, target: await world.connect() }),
  ]);
  return run;
};
const verdicts = async (run: string, copy: Copy): Promise<string[]> => {
  const checks = await world.verify(run, copy);
  return checks.map(({ id, verdict, evidence }) => (verdict === 'passed' ? id : `${id}: ${evidence}`));
};
const tree = async (table: string, sql: string): Promise<void> => {
  await world.legacy.query(`CREATE TABLE ${table} (id int PRIMARY KEY, parent int, name text)`);
  await world.target.query(
    `CREATE TABLE ${table} (id int PRIMARY KEY, parent int REFERENCES ${table}, name text)`,
  );
  await world.legacy.query(`INSERT INTO ${table} ${sql}`);
};

test.each(['copy', 'upsert'] as const)(
  '%s: every parent comes in a later chunk, and every row arrives',
  async (mode) => {
    const table = `ladder_${mode}`;
    await tree(table, "SELECT i, nullif(i + 1, 3001), 'n' || i FROM generate_series(1, 3000) i");
    const copy = copyOf(table, mode, 100);
    const run = await loaded(copy);
    expect(await world.totals(run)).toEqual({ read: '3000', written: '3000', quarantined: '0', merged: '0' });
    expect(await world.quarantine(run)).toEqual([]);
    expect(await verdicts(run, copy)).toEqual(['counts', 'checksum', 'rows']);
  },
);

test('whoever hangs on a row that there is not stays held back, and is told by what', async () => {
  await tree(
    'broken',
    "SELECT i, CASE WHEN i = 70 THEN 999 ELSE nullif(i + 1, 101) END, 'x' FROM generate_series(1, 100) i",
  );
  const copy = copyOf('broken', 'upsert', 10);
  const run = await loaded(copy, 7);
  expect(await world.totals(run)).toEqual({ read: '100', written: '30', quarantined: '70', merged: '0' });
  expect(await verdicts(run, copy)).toEqual(['counts', 'checksum', 'rows']);
  const [first] = await world.quarantine(run);
  expect(first?.reasons).toContain('target.23503');
});

test('orphans are tried all at once, however few chunks the lane takes in a turn', async () => {
  await tree('orphans', "SELECT i, i + 1000, 'x' FROM generate_series(1, 300) i");
  const copy = copyOf('orphans', 'copy', 100);
  const run = world.run();
  await world.plan(run, copy);
  await world.lane(run, copy);
  let transactions = 0;
  const lane = { target: await world.connect(), signal, most: 10, beat: () => void transactions++ };
  await writeLateRows({
    ...copy,
    ...lane,
    run,
    name: 'orphans',
    schema: 'public',
    collisions: 'quarantine',
  });
  expect(transactions).toBe(1);
});

test('whatever rows refer to, in circles too, all with a parent are there and the accounts are exact', async () => {
  let made = 0;
  await fc.assert(
    fc.property(
      fc.array(fc.option(fc.nat({ max: 60 })), { minLength: 1, maxLength: 50 }),
      fc.integer({ min: 1, max: 20 }),
      async (parents, rows) => {
        made += 1;
        const table = `web_${made}`;
        const values = parents.map((parent, i) => `(${i}, ${parent ?? 'NULL'}, 'x')`);
        await tree(table, `VALUES ${values.join(', ')}`);
        const copy = copyOf(table, 'upsert', rows);
        const run = await loaded(copy);
        const hangs = (i: number, seen: ReadonlySet<number>): boolean => {
          const parent = parents[i];
          if (parent === undefined) return true;
          return parent !== null && !seen.has(parent) && hangs(parent, new Set([...seen, parent]));
        };
        const good = parents.flatMap((_, i) => (hangs(i, new Set([i])) ? [] : [`${i}`]));
        const { rows: there } = await world.target.query<{ id: string }>(
          `SELECT id::text FROM ${table} ORDER BY ${table}.id`,
        );
        expect(there.map(({ id }) => id)).toEqual(good);
        expect(await verdicts(run, copy)).toEqual(['counts', 'checksum', 'rows']);
      },
    ),
    { seed: 71, numRuns: 15 },
  );
}, 60_000);
