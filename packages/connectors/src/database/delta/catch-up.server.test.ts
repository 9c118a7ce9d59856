/** Copy and change sync together: concurrent writers, worker crashes and verification. */
import { verdictOf } from '@perennial/domain/delivery/migration/verdict/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { textRows } from '../postgres/session.ts';
import type { CopyWorld } from '../testing/copy-world.ts';
import { verifyTouched } from '../verify/verify-touched.ts';
import { DeltaFenced, NotCopied } from './claim.ts';
import {
  columns,
  copyOf,
  Following,
  interrupted,
  rowsOf,
  seedBoth,
  startWorld,
  writer,
} from './testing/delta-world.ts';

let world: CopyWorld;
beforeAll(async () => {
  world = await startWorld();
}, 60_000);
afterAll(() => world.stop());

const seeded = (table: string, rows: number, target?: string) => seedBoth(world, table, rows, target);

test('a table is copied by two lanes while three writers change it; after the barrier both sides are the same', async () => {
  const table = 'busy';
  await seeded(table, 3_000);
  const copy = copyOf(table, { rows: 100 });
  const following = await Following.begin(world, [copy]);
  const stop = new AbortController();
  let changed = 0;
  const busy = new Set<number>();
  const { promise: allAreBusy, resolve: tellAllAreBusy } = Promise.withResolvers<void>();
  // New keys come from one counter, so that the writers never collide, however long the copy takes.
  let next = 10_000;
  const write = async (seed: number) => {
    const client = await writer(world);
    let state = seed;
    const random = (below: number) => {
      state = (Math.imul(state, 1_103_515_245) + 12_345) >>> 0;
      return (state >>> 8) % below;
    };
    while (!stop.signal.aborted) {
      const id = random(3_200) + 1;
      const statements = [
        `INSERT INTO ${table} VALUES (${next++}, 'new', ${random(999)})`,
        `UPDATE ${table} SET qty = qty + 1, code = repeat('t', ${random(4_000)}) WHERE id = ${id}`,
        `DELETE FROM ${table} WHERE id = ${id}`,
        `UPDATE ${table} SET id = ${next++} WHERE id = ${id}`,
        `BEGIN; DELETE FROM ${table} WHERE id = ${id}; ROLLBACK`,
      ];
      await client.query(statements[random(statements.length)] ?? '');
      changed += 1;
      if (busy.add(seed).size === 3) tellAllAreBusy();
    }
    await client.end();
  };
  const writers = [1, 2, 3].map(write);
  await allAreBusy;
  const before = changed;
  await following.copy(2);
  expect(changed).toBeGreaterThan(before);
  await following.catchUp();
  stop.abort();
  await Promise.all(writers);
  await following.catchUp();
  await following.settled();
  expect(await rowsOf(world.target, table)).toEqual(await rowsOf(world.legacy, table));
  const verdicts = await world.verify(following.run, copy);
  expect(verdicts.map((v) => [v.level, v.verdict])).toEqual([
    ['L0', 'passed'],
    ['L1', 'passed'],
    ['L2', 'passed'],
  ]);
}, 60_000);

test('behind the freeze only what was written since the whole verification is read, and whoever wrote it is found out', async () => {
  const table = 'corrupted';
  await seeded(table, 3_000);
  const copy = copyOf(table);
  const following = await Following.begin(world, [copy]);
  await following.copy();
  await world.legacy.query(`INSERT INTO ${table} VALUES (3001, 'later', 1), (3002, 'later', 1)`);
  await world.legacy.query(`UPDATE ${table} SET qty = 0 WHERE id = 7`);
  await world.legacy.query(`DELETE FROM ${table} WHERE id = 8`);
  await following.catchUp();
  await following.settled();
  let most = 0;
  const gate = {
    ...world.gate(following.run, copy),
    beat: (rows: number) => {
      most = Math.max(most, rows);
    },
  };
  const touched = () => verifyTouched(gate);
  expect((await touched()).at(-1)?.evidence).toMatch(
    /^3 rows were written after the full verification and were read again\./,
  );
  expect(most).toBe(3);
  // One corruption at a time: in a synced row, in an unchanged row, a lost row, and a replaced row.
  for (const [hurt, found, mend] of [
    [
      'SET qty = 2 WHERE id = 3001',
      `3001 of ${table}, qty is "2.00" but should be "1.00"`,
      'SET qty = 1 WHERE id = 3001',
    ],
    [
      'SET qty = 2 WHERE id = 9',
      `9 of ${table}, qty is "2.00" but should be "9.00"`,
      'SET qty = 9 WHERE id = 9',
    ],
    ['SET id = 4000 WHERE id = 10', `10 of ${table} is missing in the target`, 'SET id = 10 WHERE id = 4000'],
  ] as const) {
    await world.target.query(`UPDATE ${table} ${hurt}`);
    expect((await touched()).find(({ id }) => id === 'rows')?.evidence).toContain(found);
    // After a failure the table is read in full, even though it has been repaired.
    await world.target.query(`UPDATE ${table} ${mend}`);
    expect((await touched()).map(({ id }) => id)).toEqual(['counts', 'checksum', 'rows']);
    expect((await touched()).at(-1)).toMatchObject({ id: 'touched', verdict: 'passed' });
  }
  await world.target.query(`DELETE FROM ${table} WHERE id = 11`);
  expect(verdictOf(await touched())).toBe('failed');
});

test('marks that say nothing of the rows lead to a look at the whole table', async () => {
  const table = 'renamed';
  await seeded(table, 10, 'id int PRIMARY KEY, code text, qty text');
  const copy = copyOf(table);
  const following = await Following.begin(world, [copy]);
  await following.copy();
  // Renaming columns changes every row without writing any.
  await world.target.query(`ALTER TABLE ${table} RENAME code TO was`);
  await world.target.query(`ALTER TABLE ${table} RENAME qty TO code`);
  await world.target.query(`ALTER TABLE ${table} RENAME was TO qty`);
  expect(verdictOf(await verifyTouched(world.gate(following.run, copy)))).toBe('failed');
});

test('changes wait until the table is copied to its end', async () => {
  await seeded('early', 10);
  const following = await Following.begin(world, [copyOf('early', { rows: 5 })]);
  await expect(following.open()).rejects.toThrow(NotCopied);
  await world.plan(following.run, copyOf('early', { rows: 5 }));
  await expect(following.open()).rejects.toThrow('early is not copied to its end yet');
  await following.copy();
  await following.open();
});

test('rows deleted before they were copied, moved while it ran, and made again under an old key', async () => {
  const table = 'moved';
  await seeded(table, 20);
  const following = await Following.begin(world, [copyOf(table)]);
  await world.plan(following.run, copyOf(table));
  await world.legacy.query(`DELETE FROM ${table} WHERE id = 3`);
  await world.legacy.query(`UPDATE ${table} SET id = 100 WHERE id = 4`);
  await following.copy();
  await world.legacy.query(`UPDATE ${table} SET id = 4, code = 'back' WHERE id = 100`);
  await world.legacy.query(`UPDATE ${table} SET id = id + 1000 WHERE id > 15`);
  await world.legacy.query(`INSERT INTO ${table} VALUES (3, 'again', 0)`);
  await following.catchUp();
  await following.settled();
  expect(await rowsOf(world.target, table)).toEqual(await rowsOf(world.legacy, table));
});

test.each(['peek', 'apply', 'commit', 'confirm'] as const)(
  'a worker that dies at its %s is followed by another, and nothing is lost or counted twice',
  async (where) => {
    const table = `killed_${where}`;
    await seeded(table, 300);
    const following = await Following.begin(world, [copyOf(table)]);
    await following.copy();
    await world.legacy.query(`UPDATE ${table} SET qty = qty + 1 WHERE id % 3 = 0`);
    await world.legacy.query(`DELETE FROM ${table} WHERE id % 7 = 0`);
    await world.legacy.query(`INSERT INTO ${table} SELECT i, 'n', i FROM generate_series(400, 450) i`);
    const changes = await following.changes();
    const delta = await following.open();
    let turns = 0;
    const dies = (when: typeof where) => {
      turns += when === where ? 1 : 0;
      return when === where && turns === 2;
    };
    const killTarget = async () => {
      const [row] = await textRows(delta.target, 'SELECT pg_backend_pid()');
      await world.target.query('SELECT pg_terminate_backend($1)', [row?.[0]]);
    };
    if (where === 'commit') {
      // Kill the server session just before the commit.
      await world.target.query(
        `CREATE FUNCTION die_${table}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); RETURN NULL; END $$`,
      );
      await world.target.query(
        `CREATE CONSTRAINT TRIGGER die AFTER INSERT ON ${table} DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION die_${table}()`,
      );
    }
    const killed = following.catchUp({
      delta,
      changes: {
        ...changes,
        changes: async (limit) => {
          if (dies('peek')) throw new Error('killed');
          return changes.changes(limit);
        },
        confirm: async (cursor) => {
          if (dies('confirm')) throw new Error('killed');
          await changes.confirm(cursor);
        },
      },
      source: interrupted(world.source, async () => {
        if (dies('apply')) await killTarget();
      }),
    });
    await expect(killed).rejects.toThrow();
    await changes.close();
    if (where === 'commit') await world.target.query(`DROP TRIGGER die ON ${table}`);
    await following.catchUp();
    await following.settled();
    expect(await rowsOf(world.target, table)).toEqual(await rowsOf(world.legacy, table));
  },
);

test('a worker that slept while another took over cannot write any more', async () => {
  const table = 'zombie';
  await seeded(table, 10);
  const following = await Following.begin(world, [copyOf(table)]);
  await following.copy();
  await world.legacy.query(`UPDATE ${table} SET qty = 1`);
  const old = await following.open();
  const changes = await following.changes();
  const slept = following.catchUp({
    delta: old,
    changes,
    source: interrupted(world.source, async () => {
      if (await world.source.count({ table, columns, key: ['id'], where: 'qty = 2' })) return;
      await world.legacy.query(`UPDATE ${table} SET qty = 2`);
      await following.catchUp();
    }),
  });
  await expect(slept).rejects.toThrow(DeltaFenced);
  await following.settled();
  expect(await rowsOf(world.target, table)).toEqual(await rowsOf(world.legacy, table));
});
