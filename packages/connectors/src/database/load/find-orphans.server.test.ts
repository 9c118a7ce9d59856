import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Copy, CopyWorld, sameRow } from '../testing/copy-world.ts';

let world: CopyWorld;
beforeAll(async () => {
  world = await CopyWorld.start();
}, 60_000);
afterAll(() => world.stop());

const columns = ['id', 'parent', 'name'];
const copyOf = (table: string, mode: 'copy' | 'upsert'): Copy => ({
  spec: { table, columns, key: ['id'] },
  writes: [{ table, columns, upsertKey: ['id'], mode }],
  mapper: sameRow(columns),
  rows: 10_000,
});

test.each(['copy', 'upsert'] as const)(
  '%s: rows without a parent are held back, however many',
  async (mode) => {
    const table = `child_${mode}`;
    await world.legacy.query(`CREATE TABLE ${table} (id int PRIMARY KEY, parent int, name text)`);
    await world.target.query(`CREATE TABLE parent_${mode} (id int PRIMARY KEY)`);
    await world.target.query(
      `CREATE TABLE ${table} (id int PRIMARY KEY, parent int REFERENCES parent_${mode} ${mode === 'copy' ? 'DEFERRABLE INITIALLY DEFERRED' : ''}, name text)`,
    );
    await world.target.query(`INSERT INTO parent_${mode} SELECT generate_series(0, 9)`);
    await world.legacy.query(
      `INSERT INTO ${table} SELECT i, CASE WHEN i % 7 = 0 THEN NULL ELSE i % 20 END, 'x' FROM generate_series(1, 7000) i`,
    );
    const run = world.run();
    await world.plan(run, copyOf(table, mode));
    await world.lane(run, copyOf(table, mode));
    expect(await world.totals(run)).toEqual({
      read: '7000',
      written: '4000',
      quarantined: '3000',
      merged: '0',
    });
    expect(await world.differences(run, copyOf(table, mode))).toEqual({ [table]: [] });
    const [first] = await world.quarantine(run);
    expect(JSON.parse(first?.reasons ?? '')).toMatchObject([
      {
        rule: 'target.23503',
        messageParams: { cause: { messageCode: 'row.orphan' } },
        message: expect.stringContaining('Foreign key violation: parent = 10 does not exist in'),
      },
    ]);
  },
);

test('rows of a tree may refer to later ones; who hangs on a missing one is held back with it', async () => {
  await world.legacy.query('CREATE TABLE tree (id int PRIMARY KEY, parent int, name json)');
  await world.target.query('CREATE TABLE tree (id int PRIMARY KEY, parent int REFERENCES tree, name json)');
  await world.legacy.query(
    `INSERT INTO tree SELECT i, CASE WHEN i = 100 THEN NULL WHEN i = 50 THEN 999 ELSE i + 1 END, '"x"' FROM generate_series(1, 100) i`,
  );
  const run = world.run();
  await world.plan(run, copyOf('tree', 'upsert'));
  await world.lane(run, copyOf('tree', 'upsert'));
  expect(await world.totals(run)).toEqual({ read: '100', written: '50', quarantined: '50', merged: '0' });
  expect(await world.differences(run, copyOf('tree', 'upsert'))).toEqual({ tree: [] });
});
