import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { claimChunk, ownerOf, releaseEarlier } from '../ledger/claim.ts';
import { ruleTotals } from '../ledger/rule-totals.ts';
import { Fenced } from '../ledger/settle.ts';
import type { SourcePort, WriteSpec } from '../ports.ts';
import { literal } from '../postgres/identifier.ts';
import { type Copy, CopyWorld, sameRow } from '../testing/copy-world.ts';
import { loadChunk } from './load-chunk.ts';
import { StoppedByRule } from './map-chunk.ts';

let world: CopyWorld;
beforeAll(async () => {
  world = await CopyWorld.start();
}, 60_000);
afterAll(() => world.stop());

const both = async (sql: string) => {
  await world.legacy.query(sql);
  await world.target.query(sql);
};
const copyOf = (
  table: string,
  columns: string[],
  key: string[],
  mode: WriteSpec['mode'],
  over: Partial<Copy> = {},
): Copy => ({
  spec: { table, columns, key },
  writes: [{ table, columns, upsertKey: key, mode }],
  mapper: sameRow(columns),
  ...over,
});
const targetRows = async (sql: string): Promise<string[][]> => {
  const { rows } = await world.target.query<string[]>({ text: sql, rowMode: 'array' });
  return rows;
};
const reasons = async (run: string) =>
  (await world.quarantine(run)).map((q) => {
    const [first] = JSON.parse(q.reasons);
    return [first.rule, first.column];
  });

test.each(['copy', 'upsert'] as const)(
  'two lanes of a %s write every row once, and both sides have the same sums',
  async (mode) => {
    const table = `pair_${mode}`;
    await both(`CREATE TABLE ${table} (id int PRIMARY KEY, name text, price numeric(18,6))`);
    await world.legacy.query(
      `INSERT INTO ${table} SELECT i, CASE WHEN i % 7 = 0 THEN NULL ELSE 'n' || i END, i / 7.0 FROM generate_series(1, 4321) i`,
    );
    const copy = copyOf(table, ['id', 'name', 'price'], ['id'], mode);
    const run = world.run();
    expect(await world.plan(run, copy)).toBe(9);
    const lanes = await Promise.all([world.lane(run, copy), world.lane(run, copy)]);
    expect(lanes.reduce((sum, lane) => sum + lane.chunks, 0)).toBe(9);
    expect(await world.totals(run)).toEqual({ read: '4321', written: '4321', quarantined: '0', merged: '0' });
    expect(await world.differences(run, copy)).toEqual({ [table]: [] });
    expect(await targetRows(`SELECT count(*), count(DISTINCT id) FROM ${table}`)).toEqual([['4321', '4321']]);
  },
);

test('one changed digit in the target shows', async () => {
  await both('CREATE TABLE digit (id int PRIMARY KEY, price numeric(18,6))');
  await world.legacy.query('INSERT INTO digit SELECT i, i FROM generate_series(1, 100) i');
  const copy = copyOf('digit', ['id', 'price'], ['id'], 'copy');
  const run = world.run();
  await world.plan(run, copy);
  await world.lane(run, copy);
  await world.target.query('UPDATE digit SET price = price + 0.000001 WHERE id = 77');
  expect((await world.differences(run, copy)).digit).toHaveLength(1);
});

test.each(['copy', 'upsert'] as const)(
  'what the target refuses is held back row by row in a %s, whatever the constraint',
  async (mode) => {
    const table = `strict_${mode}`;
    await world.legacy.query(`CREATE TABLE ${table} (id int PRIMARY KEY, code text, qty text, parent text)`);
    await world.target.query(`CREATE TABLE ${table}_parent (id int PRIMARY KEY)`);
    await world.target.query(`INSERT INTO ${table}_parent VALUES (1)`);
    await world.target.query(
      `CREATE TABLE ${table} (id int PRIMARY KEY, code varchar(5) NOT NULL, qty numeric CHECK (qty >= 0), parent int REFERENCES ${table}_parent)`,
    );
    await world.target.query(`CREATE FUNCTION ${table}() RETURNS trigger LANGUAGE plpgsql AS
      $$ BEGIN IF NEW.id = 45 THEN RAISE 'the period is closed'; END IF; RETURN NEW; END $$`);
    await world.target.query(
      `CREATE TRIGGER closed BEFORE INSERT ON ${table} FOR EACH ROW EXECUTE FUNCTION ${table}()`,
    );
    const faults: [number, string | null, string, string][] = [
      [10, 'toolong', '1', '1'],
      [20, 'ok', '-1', '1'],
      [30, 'ok', 'x', '1'],
      [40, 'ok', '1', '2'],
      [50, null, '1', '1'],
    ];
    const rows = Array.from(
      { length: 60 },
      (_, i) => faults.find(([id]) => id === i + 1) ?? [i + 1, 'ok', '1', '1'],
    );
    await world.legacy.query(
      `INSERT INTO ${table} VALUES ${rows.map((r) => `(${r.map((v) => (v === null ? 'NULL' : literal(String(v)))).join(',')})`).join(',')}`,
    );
    const copy = copyOf(table, ['id', 'code', 'qty', 'parent'], ['id'], mode);
    const run = world.run();
    await world.plan(run, copy);
    await world.lane(run, copy);
    expect(await world.totals(run)).toEqual({ read: '60', written: '54', quarantined: '6', merged: '0' });
    const found = Object.fromEntries(
      (await world.quarantine(run)).map((q) => [JSON.parse(q.decoded).id, JSON.parse(q.reasons)[0].rule]),
    );
    expect(found).toEqual({
      10: 'target.22001',
      20: 'target.23514',
      30: 'target.22P02',
      40: 'target.23503',
      45: 'target.P0001',
      50: 'target.23502',
    });
    expect(await world.differences(run, copy)).toEqual({ [table]: [] });
  },
);

test.each([
  ['merge', { read: '9', written: '6', quarantined: '0', merged: '3' }],
  ['quarantine', { read: '9', written: '6', quarantined: '3', merged: '0' }],
] as const)(
  'keys that collide, within a chunk and across chunks: the first is written, the others %s',
  async (collisions, totals) => {
    const table = `collide_${collisions}`;
    await world.legacy.query(`CREATE TABLE ${table} (id int PRIMARY KEY, code text, lots text)`);
    await world.target.query(`CREATE TABLE ${table} (code text PRIMARY KEY, id int)`);
    await world.target.query(`CREATE TABLE ${table}_lot (code text, lot text, PRIMARY KEY (code, lot))`);
    const codes = ['a', 'A', 'b', 'c', 'd', 'B', 'e', 'a ', 'f'];
    await world.legacy.query(
      `INSERT INTO ${table} VALUES ${codes.map((c, i) => `(${i}, '${c}', 'L${i}')`).join(',')}`,
    );
    const copy: Copy = {
      spec: { table, columns: ['id', 'code', 'lots'], key: ['id'] },
      writes: [
        { table, columns: ['code', 'id'], upsertKey: ['code'], mode: 'upsert' },
        { table: `${table}_lot`, columns: ['code', 'lot'], upsertKey: ['code', 'lot'], mode: 'upsert' },
      ],
      mapper: {
        sourceColumns: ['id', 'code', 'lots'],
        targetColumns: ['code', 'id'],
        map: ([id, code, lot]) => {
          const clean = String(code).trim().toLowerCase();
          return {
            kind: 'written',
            row: [clean, String(id)],
            splits: [{ into: `${table}_lot`, row: [clean, String(lot)] }],
            notices: [],
          };
        },
      },
      collisions,
      rows: 4,
    };
    const run = world.run();
    await world.plan(run, copy);
    await world.lane(run, copy);
    expect(await world.totals(run)).toEqual(totals);
    expect(await targetRows(`SELECT code, id::text FROM ${table} ORDER BY id`)).toEqual([
      ['a', '0'],
      ['b', '2'],
      ['c', '3'],
      ['d', '4'],
      ['e', '6'],
      ['f', '8'],
    ]);
    // The split rows of a duplicate row were dropped with it.
    expect((await targetRows(`SELECT lot FROM ${table}_lot ORDER BY lot`)).flat()).toEqual([
      'L0',
      'L2',
      'L3',
      'L4',
      'L6',
      'L8',
    ]);
    expect(await world.differences(run, copy)).toEqual({ [table]: [], [`${table}_lot`]: [] });
    if (collisions === 'quarantine')
      expect((await reasons(run)).map(([rule]) => rule)).toEqual([
        'key.collision',
        'key.collision',
        'key.collision',
      ]);
  },
);

test('a row that a trigger of the target leaves out is not counted as written', async () => {
  await both('CREATE TABLE picky (id int PRIMARY KEY)');
  await world.target.query(
    `CREATE FUNCTION leave_out() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN CASE WHEN NEW.id = 7 THEN NULL ELSE NEW END; END'`,
  );
  await world.target.query(
    'CREATE TRIGGER leave_out BEFORE INSERT ON picky FOR EACH ROW EXECUTE FUNCTION leave_out()',
  );
  await world.legacy.query('INSERT INTO picky SELECT generate_series(1, 30)');
  const copy = copyOf('picky', ['id'], ['id'], 'upsert', { rows: 20 });
  const run = world.run();
  await world.plan(run, copy);
  await world.lane(run, copy);
  expect(await world.totals(run)).toEqual({ read: '30', written: '29', quarantined: '1', merged: '0' });
  expect(await world.differences(run, copy)).toEqual({ picky: [] });
});

test('a rule holds rows back with their bytes; one that stops writes nothing of the chunk and gives it back', async () => {
  await both('CREATE TABLE ruled (id int PRIMARY KEY, name text)');
  await world.legacy.query(`INSERT INTO ruled VALUES (1, 'a'), (2, E'x\\ty'), (3, 'c')`);
  const base = copyOf('ruled', ['id', 'name'], ['id'], 'copy');
  const rejecting: Copy = {
    ...base,
    mapper: {
      ...base.mapper,
      map: (row) =>
        row[0] === '2'
          ? { kind: 'rejected', rejections: [{ rule: 'R7', column: 'name', value: 'x', message: 'no' }] }
          : base.mapper.map(row),
    },
  };
  const run = world.run();
  await world.plan(run, rejecting);
  await world.lane(run, rejecting);
  expect(await world.totals(run)).toEqual({ read: '3', written: '2', quarantined: '1', merged: '0' });
  const kept = await targetRows(
    `SELECT convert_from(raw, 'UTF8'), decoded->>'name', reasons->0->>'rule' FROM perennial.quarantine WHERE run = '${run}'`,
  );
  expect(kept).toEqual([['2\tx\\ty', 'x\ty', 'R7']]);
  expect(await ruleTotals(world.target, run)).toEqual([
    { name: 'ruled', rule: 'R7', column: 'name', fixed: 0, warned: 0, rejected: 1 },
  ]);
  const stopping: Copy = {
    ...base,
    mapper: {
      ...base.mapper,
      map: () => ({ kind: 'stopped', rejection: { rule: 'R9', message: 'no serials' } }),
    },
  };
  const stopped = world.run();
  await world.plan(stopped, stopping);
  await expect(world.lane(stopped, stopping)).rejects.toThrow(StoppedByRule);
  expect(await targetRows(`SELECT state FROM perennial.chunk WHERE run = '${stopped}'`)).toEqual([['open']]);
});

test('a zombie cannot commit what another lane has taken over; the rows are there once', async () => {
  await both('CREATE TABLE zombie (id int PRIMARY KEY)');
  await world.legacy.query('INSERT INTO zombie SELECT generate_series(1, 50)');
  const copy = copyOf('zombie', ['id'], ['id'], 'copy');
  const run = world.run();
  await world.plan(run, copy);
  const holder = { run, name: 'zombie', owner: 'zombie', leaseMs: -1 };
  const claim = await claimChunk(world.target, holder);
  expect(claim?.epoch).toBe(1);
  if (claim === undefined) return;
  await world.lane(run, copy);
  await world.target.query('CREATE TABLE zombie_free (id int)');
  const late = loadChunk({
    source: world.source,
    spec: copy.spec,
    target: await world.connect(),
    schema: 'public',
    // Use a table without a key, so that only the fence can reject the rows.
    writes: [{ table: 'zombie_free', columns: ['id'], upsertKey: ['id'], mode: 'copy' }],
    mapper: copy.mapper,
    buckets: 1,
    collisions: 'quarantine',
    claim,
    signal: new AbortController().signal,
  });
  await expect(late).rejects.toThrow(Fenced);
  expect(
    await targetRows('SELECT (SELECT count(*) FROM zombie), (SELECT count(*) FROM zombie_free)'),
  ).toEqual([['50', '0']]);
});

test('a lane that is begun anew takes its own chunk back at once, and only from an earlier attempt', async () => {
  await both('CREATE TABLE heir (id int PRIMARY KEY)');
  await world.legacy.query('INSERT INTO heir SELECT generate_series(1, 50)');
  const copy = copyOf('heir', ['id'], ['id'], 'copy');
  const run = world.run();
  await world.plan(run, copy);
  // The lease is a day: nobody else would get the chunk today.
  const held = { run, name: 'heir', leaseMs: 86_400_000 };
  const states = () => targetRows(`SELECT state, epoch::text FROM perennial.chunk WHERE run = '${run}'`);
  expect(await claimChunk(world.target, { ...held, owner: ownerOf('lane 0', 2_000) })).toBeDefined();
  for (const owner of [ownerOf('lane 0', 1_000), ownerOf('lane 1', 3_000), 'somebody']) {
    expect(await world.lane(run, copy, { owner })).toMatchObject({ chunks: 0 });
    expect(await states()).toEqual([['claimed', '1']]);
  }
  expect(await world.lane(run, copy, { owner: ownerOf('lane 0', 10_000) })).toMatchObject({ chunks: 1 });
  expect(await states()).toEqual([['done', '2']]);
  expect(await targetRows('SELECT count(*) FROM heir')).toEqual([['50']]);
});

test('a lane that loses its chunk midway writes nothing of it and takes no other', async () => {
  await both('CREATE TABLE fenced (id int PRIMARY KEY)');
  await world.legacy.query('INSERT INTO fenced SELECT generate_series(1, 100)');
  const base = copyOf('fenced', ['id'], ['id'], 'copy', { rows: 50 });
  const run = world.run();
  await world.plan(run, base);
  const heir = { run, name: 'fenced', owner: ownerOf('lane 0', 2) };
  let taken: Promise<void> | undefined;
  const losing: Copy = {
    ...base,
    mapper: {
      ...base.mapper,
      map: (row) => {
        taken ??= releaseEarlier(world.target, heir);
        return base.mapper.map(row);
      },
    },
  };
  expect(await world.lane(run, losing, { owner: ownerOf('lane 0', 1) })).toMatchObject({
    chunks: 0,
    fenced: true,
  });
  await taken;
  expect(await targetRows('SELECT count(*) FROM fenced')).toEqual([['0']]);
  expect(await world.lane(run, base)).toMatchObject({ chunks: 2, read: 100, fenced: false });
});

test('a connection that dies midway leaves nothing of its chunk; another lane ends the work', async () => {
  await both('CREATE TABLE broken (id int PRIMARY KEY, name text)');
  await world.legacy.query(`INSERT INTO broken SELECT i, repeat('x', 50) FROM generate_series(1, 2000) i`);
  const base = copyOf('broken', ['id', 'name'], ['id'], 'copy');
  const run = world.run();
  await world.plan(run, base);
  const target = await world.connect();
  const { rows } = await target.query<{ pid: string }>('SELECT pg_backend_pid() AS pid');
  let reads = 0;
  const source: SourcePort = {
    ...world.source,
    read: async function* (...asked) {
      reads += 1;
      yield* world.source.read(...asked);
      if (reads === 2) await world.target.query('SELECT pg_terminate_backend($1)', [rows[0]?.pid]);
    },
  };
  await expect(world.lane(run, base, { target, source })).rejects.toThrow();
  await world.lane(run, base);
  expect(await world.totals(run)).toEqual({ read: '2000', written: '2000', quarantined: '0', merged: '0' });
  expect(await world.differences(run, base)).toEqual({ broken: [] });
});

test('random tables, chunk sizes and faults: nothing is lost or doubled, and the sums agree', async () => {
  let n = 0;
  const value = fc.option(
    fc.string({ unit: 'binary', maxLength: 8 }).filter((s) => s.isWellFormed() && !s.includes('\0')),
  );
  await fc.assert(
    fc.property(
      fc.uniqueArray(fc.tuple(fc.integer({ min: -9, max: 9 }), fc.integer({ min: 0, max: 30 }), value), {
        selector: ([a, b]) => `${a}/${b}`,
        maxLength: 60,
      }),
      fc.integer({ min: 1, max: 30 }),
      fc.constantFrom('copy' as const, 'upsert' as const),
      async (rows, size, mode) => {
        n += 1;
        const table = `random_${n}`;
        await world.legacy.query(`CREATE TABLE ${table} (a int, b int, v text, PRIMARY KEY (a, b))`);
        await world.target.query(`CREATE TABLE ${table} (a int, b int, v varchar(5), PRIMARY KEY (b, a))`);
        if (rows.length > 0)
          await world.legacy.query(
            `INSERT INTO ${table} VALUES ${rows.map(([a, b, v]) => `(${a}, ${b}, ${v === null ? 'NULL' : literal(v)})`).join(', ')}`,
          );
        const copy: Copy = { ...copyOf(table, ['a', 'b', 'v'], ['a', 'b'], mode), rows: size };
        const run = world.run();
        await world.plan(run, copy);
        await Promise.all([world.lane(run, copy), world.lane(run, copy)]);
        const bad = rows.filter(([, , v]) => v !== null && [...v].length > 5).length;
        expect(await world.totals(run)).toEqual({
          read: `${rows.length}`,
          written: `${rows.length - bad}`,
          quarantined: `${bad}`,
          merged: '0',
        });
        expect(await world.differences(run, copy)).toEqual({ [table]: [] });
      },
    ),
    { seed: 17, numRuns: 25 },
  );
}, 60_000);

test.each([
  ['early', 'CHECK (id <> 1)', 1, 4],
  ['last', 'CHECK (id <> 2000)', 1, 4],
  ['everywhere', 'CHECK (id % 2000 <> 7)', 3, 4],
  ['nowhere', '', 0, 3],
])(
  'a chunk is read twice only at the first refusal in a series: %s',
  async (table, check, refused, reads) => {
    await world.legacy.query(`CREATE TABLE ${table} (id int PRIMARY KEY, note text);
    INSERT INTO ${table} SELECT i, repeat('合格', 500) FROM generate_series(1, 6000) i`);
    await world.target.query(`CREATE TABLE ${table} (id int PRIMARY KEY ${check}, note text)`);
    const copy = copyOf(table, ['id', 'note'], ['id'], 'copy', { rows: 2_000 });
    const run = world.run();
    expect(await world.plan(run, copy)).toBe(3);
    const read = vi.fn(world.source.read);
    const count = await world.lane(run, copy, { source: { ...world.source, read } });
    expect(count).toMatchObject({ read: 6_000, quarantined: refused });
    expect(read).toHaveBeenCalledTimes(reads);
    expect(await targetRows(`SELECT count(*) FROM ${table}`)).toEqual([[`${6_000 - refused}`]]);
    expect(await world.differences(run, copy)).toEqual({ [table]: [] });
  },
);

test('a source that fails after its rows were sent leaves none of them behind', async () => {
  await both('CREATE TABLE torn (id int, note text)');
  await world.legacy.query("INSERT INTO torn SELECT i, repeat('x', 1000) FROM generate_series(1, 500) i");
  const copy = copyOf('torn', ['id', 'note'], ['id'], 'copy');
  const run = world.run();
  await world.plan(run, copy);
  const read = async function* (...args) {
    yield* world.source.read(...args);
    throw new Error('the source is gone');
  };
  const target = await world.connect();
  await expect(world.lane(run, copy, { target, source: { ...world.source, read } })).rejects.toThrow(
    'is gone',
  );
  await world.lane(run, copy, { target });
  expect(await targetRows('SELECT count(*) FROM torn')).toEqual([['500']]);
});

test('a source that is slower than the statement timeout of the target is still copied', async () => {
  await both('CREATE TABLE tardy (id int PRIMARY KEY)');
  await world.legacy.query('INSERT INTO tardy SELECT generate_series(1, 50)');
  const copy = copyOf('tardy', ['id'], ['id'], 'copy');
  const run = world.run();
  await world.plan(run, copy);
  const target = await world.connect();
  await target.query('SET statement_timeout = 1000');
  const read = vi.fn(async function* (...args) {
    if (read.mock.calls.length === 1) await world.legacy.query('SELECT pg_sleep(1.2)');
    else await target.query('RESET statement_timeout');
    yield* world.source.read(...args);
  });
  await world.lane(run, copy, { target, source: { ...world.source, read } });
  expect(await targetRows('SELECT count(*) FROM tardy')).toEqual([['50']]);
});
