import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { mariadbMissing, mariadbTitle } from '../../../testing/mariadb.ts';
import { createLedger } from '../../ledger/tables.ts';
import { openSession, textRows } from '../../postgres/session.ts';
import { CopyWorld } from '../../testing/copy-world.ts';
import { MysqlWorld } from '../../testing/mysql-world.ts';
import { mysqlDialect } from '../source/mysql-key.ts';
import { type Legacy, plainColumns, WayBack } from '../testing/back-world.ts';
import { interrupted } from '../testing/delta-world.ts';
import { countLaterWrites, listLaterWrites } from './later-writes.ts';
import { mysqlWriter } from './mysql-session.ts';
import { openOldSystem, ReverseFenced } from './old-system.ts';
import { postgresWriter } from './postgres-session.ts';

let world: CopyWorld;
beforeAll(async () => {
  world = await CopyWorld.start(['-c', 'max_connections=200']);
}, 60_000);
afterAll(() => world.stop());

const planOf = (table: string, over: Partial<TablePlan> = {}): TablePlan => ({
  name: table,
  from: table,
  to: table,
  columns: plainColumns('id', 'code', 'qty'),
  ...over,
});
const held = (run: string) => listLaterWrites(world.target, { run, state: 'held', limit: 100 });
const application = () => openSession({ connectionString: world.urls.target, name: 'app', schema: 'public' });

const suite = (engine: string, start: () => Promise<Legacy>): void => {
  let legacy: Legacy;
  const begun: WayBack[] = [];
  beforeAll(async () => {
    legacy = await start();
  }, 60_000);
  afterAll(async () => {
    for (const way of begun) await way.end();
    await legacy.stop();
  });

  /** Equal rows on both sides, as after switchover. The old system has one extra column. */
  const create = async (name: string, more = '') => {
    const table = `${name}_${engine.toLowerCase()}`;
    await legacy.run(
      `CREATE TABLE ${table} (id int PRIMARY KEY, code varchar(8), qty decimal(12,2), kept varchar(20)${more})`,
    );
    await world.target.query(
      `CREATE TABLE ${table} (id int PRIMARY KEY, code text, qty numeric(12,2)${more})`,
    );
    const rows = Array.from({ length: 30 }, (_, i) => `(${i + 1}, 'c${i + 1}', ${i + 1}`);
    await legacy.run(
      `INSERT INTO ${table} (id, code, qty, kept) VALUES ${rows.map((row, i) => `${row}, 'old ${i + 1}')`).join(', ')}`,
    );
    await world.target.query(
      `INSERT INTO ${table} (id, code, qty) VALUES ${rows.map((row) => `${row})`).join(', ')}`,
    );
    return table;
  };
  const begin = async (run: string, ...plans: TablePlan[]): Promise<WayBack> => {
    const specs = plans.map((table) => ({ table }));
    const way = await WayBack.begin(world, legacy, run, specs);
    begun.push(way);
    return way;
  };
  const flipped = async (name: string, over: Partial<TablePlan> = {}) => {
    const table = await create(name);
    return { table, way: await begin(table, planOf(table, over)) };
  };
  const both = async (table: string) => [
    await legacy.run(`SELECT id, code, qty FROM ${table} ORDER BY id`),
    await textRows(world.target, `SELECT id, code, qty FROM ${table} ORDER BY id`),
  ];
  const same = async (way: WayBack, table = way.run) => {
    const [old, now] = await both(table);
    expect(old).toEqual(now);
    expect([await way.faults(), await way.faults('L0')]).toEqual([[], []]);
  };

  test('writes of three clients go back while they write; what the new system does not know is kept', async () => {
    const { table, way } = await flipped('busy');
    const write = async (seed: number) => {
      const client = await application();
      for (let i = 0; i < 60; i++) {
        const id = ((seed * 7 + i * 11) % 40) + 1;
        const statements = [
          `INSERT INTO ${table} VALUES (${seed * 1000 + i}, 'n${i}', ${i})`,
          `UPDATE ${table} SET qty = qty + 1 WHERE id = ${id}`,
          `DELETE FROM ${table} WHERE id = ${id} AND id % 5 = 0`,
          `UPDATE ${table} SET id = ${seed * 1000 + 500 + i} WHERE id = ${id} AND id % 7 = 0`,
        ];
        await client.query(statements[(seed + i) % statements.length] ?? '');
      }
      await client.end();
    };
    const writers = [1, 2, 3].map(write);
    await way.carry();
    await Promise.all(writers);
    await way.carry();
    await same(way);
    expect(await legacy.run(`SELECT kept FROM ${table} WHERE id = 1`)).toEqual([['old 1']]);
    expect(await countLaterWrites(world.target, table)).toMatchObject([{ name: table, state: 'carried' }]);
  });

  test.each(['peek', 'apply', 'confirm'] as const)(
    'a worker that dies at its %s loses no write',
    async (where) => {
      const { table, way } = await flipped(`dies_${where}`);
      await world.target.query(`UPDATE ${table} SET qty = qty + 100`);
      await world.target.query(`DELETE FROM ${table} WHERE id > 25`);
      let turns = 0;
      const dies = () => {
        turns += 1;
        // Opening takes one write; the next ones are rows of one transaction.
        if (turns === (where === 'apply' ? 4 : 2))
          throw Object.assign(new Error('killed'), { code: 'ECONNRESET' });
      };
      const writer = await legacy.writer();
      const run = async (sql: string) => {
        if (where === 'apply' && /^(UPDATE|INSERT|DELETE)/.test(sql)) dies();
        return writer.run(sql);
      };
      const old = await openOldSystem({ ...writer, run }, table);
      const killed = way.carry({
        old,
        limit: 5,
        changes: (changes) => ({
          ...changes,
          changes: async (limit) => {
            if (where === 'peek') dies();
            return changes.changes(limit);
          },
          confirm: async (cursor) => {
            if (where === 'confirm') dies();
            await changes.confirm(cursor);
          },
        }),
      });
      await expect(killed).rejects.toThrow('killed');
      await old.close();
      await way.carry({ limit: 5 });
      await same(way);
    },
  );

  test('what the old system refuses is listed until it takes it, and what it had stays', async () => {
    const codes = { codes: { of: { from: 'code' }, map: { 'c-2': 'second' }, else: 'keep' } } as const;
    const [id, , qty] = plainColumns('id', 'code', 'qty');
    if (!id || !qty) throw new Error('no columns');
    const { table, way } = await flipped('refused', { columns: [id, { to: 'code', value: codes }, qty] });
    await world.target.query(`UPDATE ${table} SET code = 'far too long' WHERE id = 1`);
    // This value does not survive the round trip through the old system.
    await world.target.query(`UPDATE ${table} SET code = 'c-2' WHERE id = 2`);
    await world.target.query(`UPDATE ${table} SET code = 'fits' WHERE id = 3`);
    await way.carry();
    expect((await held(table)).map(({ key, reasons }) => [key, reasons[0]?.rule])).toEqual([
      [['1'], engine === 'MariaDB' ? 'source.ER_DATA_TOO_LONG' : 'source.22001'],
      [['2'], 'back.differs'],
    ]);
    const codesThere = await legacy.run(`SELECT code FROM ${table} WHERE id < 4 ORDER BY id`);
    expect(codesThere).toEqual([['c1'], ['c2'], ['fits']]);
    await world.target.query(`UPDATE ${table} SET code = 'short' WHERE id = 1`);
    await world.target.query(`DELETE FROM ${table} WHERE id = 2`);
    await way.carry();
    expect(await held(table)).toEqual([]);
    await same(way);
  });

  test('a value that the old system rounds is found by reading it back, and held', async () => {
    const table = await create('rounds');
    await world.target.query(`ALTER TABLE ${table} ALTER qty TYPE numeric(12,4)`);
    await world.target.query(`UPDATE ${table} SET qty = qty`);
    const way = await begin(table, planOf(table));
    await world.target.query(`UPDATE ${table} SET qty = 1.2345 WHERE id = 1`);
    await world.target.query(`UPDATE ${table} SET qty = 1.2500 WHERE id = 2`);
    await way.carry();
    expect(await held(table)).toMatchObject([{ key: ['1'], reasons: [{ rule: 'back.changed' }] }]);
  });

  test('a row others refer to in the old system is not deleted with them; parents come before children', async () => {
    const parent = await create('parent');
    const child = await create('child', ', parent int');
    await legacy.run(
      `ALTER TABLE ${child} ADD FOREIGN KEY (parent) REFERENCES ${parent} (id) ON DELETE CASCADE`,
    );
    await legacy.run(`UPDATE ${child} SET parent = id`);
    await world.target.query(`UPDATE ${child} SET parent = id`);
    const way = await begin(
      parent,
      planOf(parent),
      planOf(child, { columns: plainColumns('id', 'code', 'qty', 'parent') }),
    );
    await world.target.query(`INSERT INTO ${child} VALUES (100, 'x', 1, 200)`);
    await world.target.query(`INSERT INTO ${parent} VALUES (200, 'y', 1)`);
    await world.target.query(`DELETE FROM ${parent} WHERE id IN (1, 2)`);
    await world.target.query(`UPDATE ${child} SET parent = 3 WHERE id = 1`);
    await way.carry({ limit: 1 });
    const children = `SELECT id, parent, kept FROM ${child} WHERE id IN (1, 2, 100) ORDER BY id`;
    expect(await legacy.run(children)).toEqual([
      ['1', '3', 'old 1'],
      ['2', '2', 'old 2'],
      ['100', '200', null],
    ]);
    expect(await held(parent)).toMatchObject([
      { name: parent, key: ['2'], reasons: [{ message: `${parent}: Rows of ${child} reference this row.` }] },
    ]);
    await world.target.query(`DELETE FROM ${child} WHERE id = 2`);
    await way.carry();
    expect(await held(parent)).toEqual([]);
    await same(way);
  });

  test('a table that was emptied and filled again in the new system is so in the old one, too', async () => {
    const table = await create('emptied');
    // An identity column must keep the new system's values.
    if (engine === 'PostgreSQL')
      await legacy.run(`ALTER TABLE ${table} ALTER id ADD GENERATED ALWAYS AS IDENTITY`);
    const way = await begin(table, planOf(table));
    await world.target.query(`TRUNCATE ${table}`);
    await world.target.query(`INSERT INTO ${table} VALUES (3, 'new', 3), (99, 'more', 9)`);
    await way.carry();
    await same(way);
    expect(await legacy.run(`SELECT kept FROM ${table} WHERE id = 3`)).toEqual([['old 3']]);
  });

  test('what is not the same on both sides is named by its key, touched or not, and no other row', async () => {
    const { table, way } = await flipped('tampered');
    await world.target.query(`UPDATE ${table} SET qty = 7 WHERE id < 4`);
    await way.carry();
    expect(await way.faults()).toEqual([]);
    await legacy.run(`UPDATE ${table} SET qty = 8 WHERE id IN (2, 20)`);
    await legacy.run(`DELETE FROM ${table} WHERE id = 21`);
    const touched = `${table}: 1 of 3 rows written since the cutover differ between the two systems: ["2"]`;
    expect(await way.faults('L1')).toEqual([
      touched,
      `${table}: 2 rows not written since the cutover differ between the two systems: ["20"], ["21"]`,
    ]);
    expect(await way.faults('L0')).toEqual([
      touched,
      `${table}: Of the rows not written since the cutover, the old system has 26 and the new one 27.`,
    ]);
  });

  test('a row that was corrected on its way here is no difference, until the old system changes it', async () => {
    const table = await create('corrected');
    const row = { id: '20', code: 'c20', qty: '20.00' };
    await createLedger(world.target);
    await world.target.query(
      `INSERT INTO perennial.quarantine (run, name, chunk, ordinal, raw, decoded, reasons, state) VALUES ($1, $1, 1, 1, '', $2, '[]', 'fixed')`,
      [table, JSON.stringify(row)],
    );
    await world.target.query('INSERT INTO perennial.correction VALUES ($1, $1, 1, 1, $2)', [
      table,
      JSON.stringify({ ...row, code: 'right' }),
    ]);
    await world.target.query(`UPDATE ${table} SET code = 'right' WHERE id = 20`);
    const way = await begin(table, planOf(table));
    expect(await way.faults()).toEqual([]);
    await legacy.run(`UPDATE ${table} SET qty = 21 WHERE id = 20`);
    expect(await way.faults()).toEqual([expect.stringContaining('["20"]')]);
  });

  test('a worker that slept while another took over writes nothing any more, and the end leaves nothing behind', async () => {
    const { table, way } = await flipped('slept');
    await world.target.query(`UPDATE ${table} SET qty = 1000`);
    let slept = false;
    const old = await way.old();
    const late = way.carry({
      old,
      source: interrupted(legacy.source, async () => {
        if (slept) return;
        slept = true;
        await world.target.query(`UPDATE ${table} SET qty = 2000`);
        await way.carry();
      }),
    });
    await expect(late).rejects.toThrow(ReverseFenced);
    await same(way);
    await old.close();
    for (const one of begun.splice(0)) await one.end();
    await expect(legacy.run('SELECT * FROM perennial_reverse')).rejects.toThrow('perennial_reverse');
  });
};

describe('the way back into PostgreSQL', () => {
  suite('PostgreSQL', async () => ({
    run: (sql) => textRows(world.legacy, sql),
    writer: () => postgresWriter({ connectionString: world.urls.source }),
    source: world.source,
    stop: async () => undefined,
  }));
});

describe.skipIf(mariadbMissing)(mariadbTitle('the way back into MariaDB'), () => {
  suite('MariaDB', async () => {
    const mysql = await MysqlWorld.start();
    const connectionString = mysql.server.url();
    const source = await mysql.connect();
    return {
      run: (sql) => mysql.run(sql),
      writer: () => mysqlWriter({ connectionString }),
      source,
      dialect: () => mysqlDialect(connectionString),
      stop: () => mysql.stop(),
    };
  });
});
