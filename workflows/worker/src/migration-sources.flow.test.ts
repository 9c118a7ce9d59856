/** Full migrations from sources other than PostgreSQL: MariaDB and exported files. */
import { setTimeout as rest } from 'node:timers/promises';
import { toGbk } from '@perennial/connectors/database/gbk';
import { csvOf, FileWorld } from '@perennial/connectors/database/testing/file-world';
import {
  mariadbMissing,
  mariadbTitle,
  startMariadb,
  type TestMariadb,
} from '@perennial/connectors/testing/mariadb';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { type FlowWorld, startFlowWorld } from './testing/flow-world.ts';
import { createNew, createOld, type Erp } from './testing/migration/erps.ts';
import { columnsOf, planFor, smallErp, type Tables } from './testing/migration/small-erp.ts';
import { openWholeRun, type WholeRun } from './testing/migration/whole-run.ts';

vi.setConfig({ testTimeout: 170_000 });
const secrets = new Map<string, string>();
let world: FlowWorld;
let server: TestPostgres;
let maria: TestMariadb | undefined;
beforeAll(async () => {
  // First, because the store gives up connecting after 3 s, and two starting servers can starve it that long.
  world = await startFlowWorld('sources', { secrets });
  [server, maria] = await Promise.all([startPostgres(), mariadbMissing ? undefined : startMariadb()]);
}, 90_000);
afterAll(async () => {
  await world?.stop();
  await Promise.all([server?.stop(), maria?.stop()]);
});

const items = 200;
const erp = smallErp(items);
const first = erp.item[0]?.[0] ?? '';
/** No rule lets it through. */
const bad = [first, 'counted-twice', '-1.00'] as const;
const legacy: Tables = { ...erp, stock: [...erp.stock, [...bad]] };
const withoutBad = ({ stock, ...rest }: Tables): Tables => ({
  ...rest,
  stock: stock.filter(([, lot]) => lot !== bad[1]),
});

/** Runs up to the go/no-go, waiving the quarantined row. */
const untilGo = async (run: WholeRun): Promise<void> => {
  await run.until('the row to be held back', ({ blockers }) =>
    blockers.some(({ finding }) => finding === 'L0.held-back'),
  );
  const query = { state: 'open', limit: 10 } as const;
  const { rows } = await run.ask({ kind: 'list-held', asks: { ...run.of, load: 'load', query } });
  const [item_id, lot, quantity] = bad;
  expect(rows).toMatchObject([
    { table: 'stock', decoded: { item_id, lot, quantity }, reasons: [{ rule: 'stock.quantity.positive' }] },
  ]);
  const why = { by: 'lei', why: 'counted twice', approval: 'A-1' };
  await run.ask({ kind: 'waive-held', asks: { ...run.of, rows, ...why } });
  await run.say('retry', { table: 'stock' });
  await run.sign('go-no-go');
};

const cutOver = async (run: WholeRun): Promise<void> => {
  await run.say('cutover', { checklist: ['backup'] });
  await run.until('the new system in service', ({ phase }) => phase === 'hypercare');
};

/** Rows read, written, quarantined and merged, by table. */
const accountsOf = async ({ record }: WholeRun) =>
  Object.fromEntries(
    (await record()).tables.map((table) => [
      table.name,
      [table.read, table.written, table.quarantined, table.merged],
    ]),
  );

const finish = async (run: WholeRun): Promise<void> => {
  await run.say('finish-hypercare', {});
  await run.until('the end', ({ outcome }) => outcome === 'closed');
  expect(await run.prove()).toEqual({ verdict: 'passed', differences: [], faults: [] });
};

/** Rows that `work` touches. */
const writes = 6;

/** What users do, in either system: a new item in stock, another price, a lot that is used up, and one under another number. */
const work = async (of: Erp, nth: number): Promise<void> => {
  const id = (i: number): string => `${BigInt(first) + BigInt(i)}`;
  const fresh = id(10_000 + nth);
  await of.run(`INSERT INTO ${of.table('item')} VALUES (${fresh}, '新品 ${nth}', 1.5, 'box', '2026-11-02')`);
  await of.run(`INSERT INTO ${of.table('stock')} VALUES (${fresh}, '批-0', 3)`);
  await of.run(`UPDATE ${of.table('item')} SET price = price + 0.000001 WHERE id = ${id(nth)}`);
  await of.run(`DELETE FROM ${of.table('stock')} WHERE item_id = ${id(nth)} AND lot = '批-1'`);
  await of.run(`UPDATE ${of.table('stock')} SET lot = '批-9' WHERE item_id = ${id(nth)} AND lot = '批-0'`);
};

/** Changes to units are synced only during the freeze. */
const unfollowed = (plan: Plan): Plan => ({
  ...plan,
  tables: plan.tables.map((table) => (table.name === 'unit' ? { ...table, delta: { by: 'none' } } : table)),
});

/** A new unit, an item that has to wait for it, and stock that has to wait for the item. */
const sellBags = async (of: Erp): Promise<void> => {
  const id = `${BigInt(first) + 20_000n}`;
  await of.run(`UPDATE ${of.table('unit')} SET name = '箱' WHERE code = 'box'`);
  await of.run(`INSERT INTO ${of.table('unit')} VALUES ('bag', '袋')`);
  await of.run(`INSERT INTO ${of.table('item')} VALUES (${id}, '袋装', 1.5, 'bag', NULL)`);
  await of.run(`INSERT INTO ${of.table('stock')} VALUES (${id}, '批-0', 3)`);
};

/** Users work in the old system all the time, and go on in the new one. */
const intoService = async (name: string, rehearsals: number, of = (plan: Plan): Plan => plan) => {
  if (maria === undefined) throw new Error('there is no MariaDB');
  const old = await createOld(maria, name, legacy);
  const fresh = await createNew(server, name);
  secrets.set(`env:OLD_${name}`, old.url);
  secrets.set(`env:NEW_${name}`, fresh.url);
  const run = await openWholeRun(world, {
    ...of(planFor({ kind: 'mysql', connection: `env:OLD_${name}` }, `env:NEW_${name}`)),
    rehearsals: { count: rehearsals },
    rollback: { strategy: 'reverse-delta' },
    throttle: { maxActiveSessions: 100, maxLagMs: 60_000 },
  });
  await run.say('start', {});
  await run.sign('load');
  let nth = 0;
  let isOver = false;
  const users = (async () => {
    for (; !isOver && nth < items - 5; await rest(100)) await work(old, nth++);
  })();
  try {
    await untilGo(run);
  } finally {
    isOver = true;
    await users;
  }
  await work(old, nth++);
  await sellBags(old);
  await cutOver(run);
  await expect(work(old, nth)).rejects.toThrow('this system has moved');
  expect(await fresh.all()).toEqual(withoutBad(await old.all()));
  expect((await fresh.all()).item).toHaveLength(items + nth + 1);
  await work(fresh, nth++);
  return { old, fresh, run, work: (of: Erp) => work(of, nth++) };
};

const fromMariadb = test.skipIf(mariadbMissing);
const concurrent = { concurrent: true };

fromMariadb(
  mariadbTitle('from MariaDB, while people work in it: closed and proven'),
  concurrent,
  async () => {
    const { old, fresh, run } = await intoService('closing', 1);
    await run.until('writes to be carried back', ({ reverse }) => reverse?.carried === writes);
    expect(withoutBad(await old.all())).toEqual(await fresh.all());
    await finish(run);
    await Promise.all([old.close(), fresh.close()]);
  },
);

fromMariadb(
  mariadbTitle('taken back to MariaDB, which has every write of the new system, and takes others again'),
  concurrent,
  async () => {
    const { old, fresh, run, work } = await intoService('going_back', 0, unfollowed);
    await run.say('rollback', { reason: 'labels are not printed' });
    await run.until('the old system in service', ({ outcome }) => outcome === 'rolled-back');
    expect(withoutBad(await old.all())).toEqual(await fresh.all());
    await work(old);
    await Promise.all([old.close(), fresh.close()]);
  },
);

fromMariadb(
  mariadbTitle('a later write to a table without a key stops the way back, until it is signed for'),
  concurrent,
  async () => {
    if (maria === undefined) throw new Error('there is no MariaDB');
    const old = await createOld(maria, 'keyless', erp);
    const fresh = await createNew(server, 'keyless');
    await old.run('ALTER TABLE t_stock DROP PRIMARY KEY');
    await fresh.run('ALTER TABLE stock DROP CONSTRAINT stock_pkey');
    secrets.set('env:OLD_keyless', old.url).set('env:NEW_keyless', fresh.url);
    const plan = planFor({ kind: 'mysql', connection: 'env:OLD_keyless' }, 'env:NEW_keyless');
    const run = await openWholeRun(world, {
      ...plan,
      tables: plan.tables.map((table) =>
        table.name === 'stock' ? { ...table, upsertKey: [], back: 'listed', delta: { by: 'none' } } : table,
      ),
      rehearsals: { count: 0 },
      rollback: { strategy: 'reverse-delta' },
    });
    await run.say('start', {});
    await run.sign('load');
    await run.sign('go-no-go');
    await cutOver(run);
    await sellBags(fresh);
    await run.say('rollback', { reason: 'labels are not printed' });
    await run.until(
      'the way back to be called off',
      ({ blockers, rollback }) => blockers.length > 0 && rollback === undefined,
    );
    await expect(work(old, 0)).rejects.toThrow('this system has moved');
    await run.accept('stock', 'L0.back.listed');
    await fresh.run("UPDATE stock SET quantity = 2 WHERE lot = '批-0' AND quantity = 0.5");
    await run.say('rollback', { reason: 'the bags are entered by hand' });
    await run.until('the old system in service', ({ outcome }) => outcome === 'rolled-back');
    expect(await old.all()).toEqual({ ...(await fresh.all()), stock: erp.stock });
    const listed = await run.ask({
      kind: 'list-later-writes',
      asks: { ...run.of, query: { table: 'stock', limit: 10 } },
    });
    expect(listed.writes).toMatchObject([
      { row: { lot: '批-0', quantity: '3.00' } },
      // Without a key, an update is the removal of one row and the addition of another.
      { key: { quantity: '0.50' }, row: null },
      { row: { quantity: '2.00' } },
    ]);
    await work(old, 0);
    await Promise.all([old.close(), fresh.close()]);
  },
);

test.concurrent('from files in GBK, of bcp and of Excel: closed and proven, with a list of what was written since', async () => {
  const folder = await FileWorld.start();
  const gbk = (text: string): Uint8Array => toGbk(text);
  await folder.put('t_unit.csv', gbk(csvOf([columnsOf.unit, ...legacy.unit])));
  await folder.put(
    't_item.txt',
    gbk(legacy.item.map((row) => `${row.map((v) => v ?? '').join('|')}\r\n`).join('')),
  );
  const bcp = { columns: columnsOf.item, separator: '|', terminator: '\r\n', quote: null };
  await folder.put('t_item.columns', JSON.stringify(bcp));
  await folder.put(
    't_stock.xlsx',
    xlsxOf({ sheets: { t_stock: sheetOf([columnsOf.stock, ...legacy.stock]) } }),
  );
  const fresh = await createNew(server, 'filed');
  secrets.set('env:FOLDER', folder.folder);
  secrets.set('env:NEW_filed', fresh.url);
  const run = await openWholeRun(world, {
    ...planFor({ kind: 'files', connection: 'env:FOLDER', encoding: 'gb18030' }, 'env:NEW_filed'),
    rollback: { strategy: 'restore' },
  });
  await run.say('start', {});
  await run.sign('load');
  await untilGo(run);
  await cutOver(run);
  expect(await fresh.all()).toEqual(erp);
  expect(await accountsOf(run)).toEqual({
    unit: [2, 2, 0, 0],
    item: [items, items, 0, 0],
    stock: [2 * items + 1, 2 * items, 1, 0],
  });
  await work(fresh, 0);
  await run.until('writes to be listed', ({ reverse }) => reverse?.listed === writes);
  const query = { limit: 10 };
  const listed = await run.ask({ kind: 'list-later-writes', asks: { ...run.of, query } });
  const now = listed.writes.map(({ table, key, row }) => [
    [table, ...Object.values(key)].join(' '),
    row && Object.values(row).join(' '),
  ]);
  const added = `${BigInt(first) + 10_000n}`;
  expect(Object.fromEntries(now)).toEqual({
    [`item ${first}`]: `${first} 无菌手术包 0 0.000001 box `,
    [`item ${added}`]: `${added} 新品 0 1.500000 box 2026-11-02`,
    [`stock ${first} 批-0`]: null,
    [`stock ${first} 批-1`]: null,
    [`stock ${first} 批-9`]: `${first} 批-9 0.50`,
    [`stock ${added} 批-0`]: `${added} 批-0 3.00`,
  });
  await finish(run);
  await Promise.all([folder.stop(), fresh.close()]);
});
