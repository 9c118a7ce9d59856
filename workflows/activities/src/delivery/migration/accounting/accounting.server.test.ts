import { mariadbMissing, startMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, describe, expect, test } from 'vitest';
import { aMariadb, aPostgres, draftedRun } from '../testing/target-world.ts';
import { accountedRun } from './testing/accounted-run.ts';

const [postgres, mariadb] = await Promise.all([startPostgres(), mariadbMissing ? undefined : startMariadb()]);
afterAll(() => Promise.all([postgres.stop(), mariadb?.stop()]));

// t_move has no key, and two equal rows. Bill 9 does not exist, and item 2 has no barcode.
const old = `
create table t_bill (fid int primary key, fstate char(1));
insert into t_bill values (1,'A'),(2,'X'),(3,null);
create table t_barcode (fbar varchar(9) primary key, fitem int);
insert into t_barcode values ('B1',1),('B1-BOX',1);
create table t_move (fbill int, fitem int, fqty decimal(12,2));
insert into t_move values (1,1,50),(1,1,50),(2,1,-30),(3,2,40),(9,2,-47)`;
const target = await aPostgres(postgres);
const emptied = async (ddl = 'create table stock (item int, qty numeric(14,2))') => {
  await target.sql(`drop schema if exists perennial, public cascade; create schema public; ${ddl}`);
  return target;
};
const columns = [
  { to: 'item', value: { from: 'fitem' } },
  { to: 'qty', value: { from: 'fqty' } },
];
const stock = { name: 'stock', from: 'stock', to: 'stock', upsertKey: [], columns };
const exclude = [{ reason: 'Not needed', tables: ['t_bill', 't_barcode'], columns: ['t_move.fbill'] }];
const querying = (sql, more = {}) => ({
  queries: [{ name: 'stock', sql }],
  tables: [{ ...stock, ...more }],
  exclude,
});
const summed = (from, having = '') =>
  `SELECT m.fitem, sum(m.fqty) AS fqty FROM ${from} GROUP BY m.fitem ${having}`;
const doubling = summed('t_move m JOIN t_barcode b ON b.fitem = m.fitem');
const causesOf = ({ totals }) =>
  Object.fromEntries(totals.at(-1).explained.map(({ cause, amount }) => [cause, Number(amount)]));
const sources = {
  postgres: await aPostgres(postgres, old),
  ...(mariadb && { mariadb: await aMariadb(mariadb, old) }),
};

describe.each(Object.entries(sources))('from %s', (_, from) => {
  test.each([
    [summed('t_move m'), { summed: 5 }, {}],
    [doubling, { summed: 3, dropped: 2, repeated: 3 }, { dropped: 7, repeated: 70 }],
    ...[
      "t_bill h JOIN t_move m ON h.fid = m.fbill AND h.fstate = 'A'",
      "t_move AS m, t_bill WHERE (fid = fbill AND fstate BETWEEN 'A' AND 'B')",
    ].map((joins) => [
      summed(joins),
      { summed: 2, filtered: 2, filteredNull: 1, dropped: 1 },
      { filtered: 30, filteredNull: -40, dropped: 47 },
    ]),
    [
      summed('t_move m JOIN t_bill h ON h.fid = m.fbill WHERE m.fbill < 9'),
      { summed: 4, filtered: 1 },
      { filtered: 47 },
    ],
    [summed('t_move m', 'HAVING sum(m.fqty) > 0'), { summed: 3, filtered: 2 }, { filtered: 7 }],
    [
      'SELECT fitem, fqty FROM t_move WHERE fbill IN (SELECT fid FROM t_bill) -- posted',
      { moved: 4, filtered: 1 },
      { filtered: 47 },
    ],
    ['SELECT DISTINCT fitem, fqty FROM t_move', { summed: 5 }, { computed: -50 }],
  ])('%s', async (sql, counts, causes) => {
    const { stops, reconciliation } = await accountedRun(from, await emptied(), querying(sql));
    const { table, entry, role, filter, ...account } = reconciliation.rows.find(
      (one) => one.table === 't_move',
    );
    expect(account).toEqual({ rows: 5, ...counts });
    expect(causesOf(reconciliation)).toEqual(causes);
    expect(stops.slice(0, 1)).toEqual(counts.dropped ? ['verifyInvariants failed'] : []);
  });

  test('a filter that is NULL and a held row are accounted for', async () => {
    const where = 'fitem <> nullif(fbill, 3) + 100 AND fbill <> 2';
    const { leading } = await accountedRun(
      from,
      await emptied('create table stock (item int, qty numeric(14,2) check (qty > 0))'),
      {
        tables: [{ ...stock, from: 't_move', where }],
        exclude,
      },
    );
    expect(leading).toEqual([
      'The total of t_move.fqty changes by -40.00, because a filter is NULL for some rows and leaves them out.',
      't_move fqty → stock.qty: old system 63.00, new system 100.00 (filtered out +30.00; filtered out for an empty value -40.00; in quarantined rows +47.00).',
      't_move has 5 rows: 2 moved, 2 filtered, 1 of them because the condition is NULL, 1 held.',
    ]);
  });
});

const load = async (mapping, edit) => accountedRun(sources.postgres, await emptied(), mapping, edit);
const limitsOf = async (run) => (await run.prove()).coverage.limits.map(({ evidence }) => evidence);

test('a join that the plan allows passes, and leads the summary', async () => {
  const { stops, leading } = await load(
    querying(doubling, { allow: { dropped: 'No barcode', repeated: 'Per barcode' } }),
  );
  expect(stops).toEqual([]);
  expect(leading[0]).toContain('old system 63.00, new system 140.00');
});

test('a released plan runs on, with a limited proof', async () => {
  const { stops, run } = await load(querying(doubling), { version: 2, verify: { level: 'L2' } });
  expect(stops).toEqual([]);
  expect(await limitsOf(run)).toEqual([
    expect.stringContaining('drops 2 of the 5 rows'),
    expect.stringContaining('more than once'),
    'No total confirms 1 of the quantities and amounts: stock.qty.',
  ]);
});

test('a query that cannot be traced needs a total from its table alone', async () => {
  const nested = (sql) => querying(`WITH s AS (${sql}) SELECT * FROM s`);
  expect(await limitsOf((await load(nested(summed('t_move m')))).run)).toEqual([]);
  const total = {
    id: 'same',
    title: { zh: '库存', en: 'Stock' },
    source: doubling,
    target: 'SELECT item, qty FROM stock',
  };
  const { run, leading } = await load({ ...nested(doubling), verify: { totals: [total] } });
  expect(leading[0]).toContain('The rows of t_move could not be traced');
  expect((await limitsOf(run))[0]).toBe(leading[0]);
});

test('a total of nothing is inconclusive', async () => {
  const total = {
    id: 'none',
    title: { zh: '无', en: 'None' },
    source: 'SELECT sum(fqty) FROM t_move WHERE fitem = 7',
    target: 'SELECT qty FROM stock WHERE item = 7',
  };
  const { stops } = await load({ ...querying(summed('t_move m')), verify: { totals: [total] } });
  expect(stops).toEqual([
    'verifyInvariants inconclusive',
    expect.stringContaining('no value on either side'),
  ]);
});

test('an amount that changes before the sign-off is unexplained', async () => {
  const { run } = await load(querying(summed('t_move m')));
  expect(await run.step('reconcile')).toEqual([]);
  await target.sql('update stock set qty = qty + 0.01 where item = 1');
  expect(await run.step('reconcile')).toEqual([
    'reconcile failed',
    expect.stringContaining('0.01 is unexplained'),
  ]);
});

test('an amount that the mapping forgets leads the summary, although the draft excludes it', async () => {
  const { leading } = await load({ tables: [{ ...stock, from: 't_move', columns: columns.slice(0, 1) }] });
  expect(leading).toEqual(['These quantities or amounts are not migrated: t_move fqty 63.00.']);
});

test('one that a query only tests also limits the proof', async () => {
  const { leading } = await load(
    querying('SELECT fitem FROM t_move WHERE fqty <> 0', { columns: columns.slice(0, 1) }),
  );
  expect(leading).toEqual([
    '1 of the quantities and amounts are neither migrated nor excluded: t_move.fqty.',
    'These quantities or amounts are not migrated: t_move fqty 63.00.',
  ]);
});

test.each([
  ['fid > 1', undefined],
  ['fid > 2', 'old system 700.00, new system 500.00 (filtered out -200.00)'],
  ['fid > 0', 'old system 700.00, new system 800.00 (counted more than once +100.00)'],
])('a table is divided between fid = 1 and %s', async (where, difference) => {
  const from = await aPostgres(
    postgres,
    'create table t (fid int primary key, fqty int); insert into t values (1,100),(2,200),(3,400)',
  );
  const part = {
    from: 't',
    to: 'stock',
    columns: [{ to: 'id', value: { newId: [{ from: 'fid' }] } }, columns[1]],
  };
  const { stops, leading } = await accountedRun(
    from,
    await emptied('create table stock (id int primary key, qty int)'),
    {
      tables: [
        { ...part, name: 'a', where: 'fid = 1' },
        { ...part, name: 'b', where },
      ],
    },
  );
  expect(stops.length > 0).toBe(where === 'fid > 0');
  expect(leading.join()).toEqual(difference ? expect.stringContaining(difference) : '');
});

test('a computed amount is named until a total in SQL covers it', async () => {
  const from = await aPostgres(
    postgres,
    'create table t (fitem int, debit int, credit int); insert into t values (1,5,2)',
  );
  const mapping = querying('SELECT fitem, debit - credit AS fqty FROM t');
  const total = {
    id: 'net',
    title: { zh: '净额', en: 'Net' },
    source: 'SELECT sum(debit) - sum(credit) FROM t',
    target: 'SELECT sum(qty) FROM stock',
  };
  expect((await accountedRun(from, await emptied(), mapping)).leading).toEqual([
    'No total confirms 1 of the quantities and amounts: stock.qty.',
    expect.stringContaining('stock qty 3.00'),
  ]);
  expect(
    (await accountedRun(from, await emptied(), { ...mapping, verify: { totals: [total] } })).leading,
  ).toEqual([]);
});

test('a correction counts until the source replaces it, and only the freeze decides about a source in use', async () => {
  const from = await aPostgres(
    postgres,
    'create table stock (id int primary key, qty int); insert into stock values (1,10),(2,-5)',
  );
  const run = await draftedRun(
    from,
    await emptied('create table stock (id int primary key, qty int check (qty > 0))'),
  );
  const { jobs, of, job } = run.asking;
  const causes = async () => {
    expect(await run.step('verifyInvariants')).toEqual([]);
    return causesOf(run.measured.findLast(({ totals }) => totals));
  };
  await run.rehearse();
  expect(
    (await jobs['list-held']({ ...of, load: 'rehearsal-1', query: { limit: 9 } }, job)).rows,
  ).toHaveLength(1);
  await run.load();
  const { rows } = await jobs['list-held']({ ...of, load: 'load', query: { limit: 1 } }, job);
  await jobs['fix-held']({ ...of, row: rows[0], values: { qty: '5' }, by: 'ada', why: 'Wrong sign' }, job);
  expect(await causes()).toEqual({ corrected: 10 });
  await from.sql('update stock set qty = 7 where id = 2');
  expect(await causes()).toEqual({ live: -2 });
  expect(await run.cutOver()).toEqual([]);
});
