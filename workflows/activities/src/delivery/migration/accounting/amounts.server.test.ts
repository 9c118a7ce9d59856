/** The list of amounts: lookups, views, crossed fields, breakdowns, and runs of earlier releases. */
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, expect, test } from 'vitest';
import { aPostgres } from '../testing/target-world.ts';
import { accountedRun } from './testing/accounted-run.ts';

const postgres = await startPostgres();
afterAll(() => postgres.stop());

const source = await aPostgres(
  postgres,
  `create table customer (code text primary key, region text not null);
  insert into customer values ('K1', 'north'), ('K2', 'south'), ('K3', 'south');
  create table open_item (invoice text primary key, customer text not null, owed numeric(12,2) not null);
  insert into open_item values ('F1', 'K1', 9000), ('F2', 'K2', 700), ('F3', 'K9', 15600);
  create table settled (like open_item including all);
  insert into settled values ('F1', 'K1', 9000), ('F2', 'K2', 350), ('F3', 'K2', 350);
  create function owed_by(text) returns numeric language sql as 'select sum(owed) from settled where customer = $1';
  create view by_function as select code, owed_by(code) as owed from customer;
  create table 仓库20270104 (编码 text primary key, 名称 text);
  insert into 仓库20270104 values ('01', '成品库'), ('02', '待检库'), ('03', '退货库');
  create table 期初库存 (id int primary key, 仓库编码 text, 物料编码 text, 物料名称 text, 批号 text, 数量 int);
  insert into 期初库存 values (1, '01', '01001', '导管', 'L1', 100), (2, '02', '01001', '导管', 'L1', 30), (3, '03', '01001', '导管', 'L1', 4);
  create table lots (id int primary key, item_code text, lot_no text, qty int);
  insert into lots values (1, 'A', 'L1', 5), (2, 'A', 'L1', 2), (3, 'B', 'L1', 4)`,
);
const target = await aPostgres(postgres);
const load = async (mapping) => {
  await target.sql(`drop schema if exists perennial, public cascade; create schema public;
    create table party (code text primary key, owed numeric check (owed <> 350));
    create table stock (id int primary key, item int, lot text, qty int, store int);
    create table store (id int primary key, code text); insert into store values (7, '01'), (8, '02'), (9, '03');
    create table place (code text primary key, name text)`);
  const result = await accountedRun(source, target, mapping);
  expect(result.stops[0], result.stops.join()).not.toBe('probe failed');
  return result;
};
const code = { to: 'code', value: { from: 'code' } };
const lookedUp = (table) => ({
  to: 'owed',
  value: { lookup: { table, by: ['customer'], key: [{ from: 'code' }], value: 'owed', else: 'null' } },
});
const summing = (from, ...entries) => ({
  queries: [{ name: 'owed', from, groupBy: ['customer'], sum: ['owed'] }],
  tables: entries.map((entry) => ({
    name: 'party',
    from: 'customer',
    to: 'party',
    columns: [code, lookedUp('owed')],
    ...entry,
  })),
});
const limitsOf = async (run, inService) =>
  (await run.prove(inService)).coverage.limits.map(({ evidence }) => evidence);

test('a balance that no customer looks up stops the run, and is named', async () => {
  const { stops, leading, reconciliation } = await load(summing('open_item', {}));
  expect(stops).toEqual(['verifyInvariants failed', expect.stringContaining('(K9: 15600.00)')]);
  expect(leading[0]).toContain('(K9: 15600.00)');
  expect(leading[1]).toContain('old system 25,300.00, new system 9,700.00 (no matching row -15,600.00)');
  expect(reconciliation.amounts).toEqual({ confirmed: 0, excluded: 0, unconfirmed: 1 });
});

test('the plan can give a reason for it', async () => {
  const { stops, run } = await load(summing('open_item', { allow: { dropped: 'Written off' } }));
  expect([stops, await limitsOf(run)]).toEqual([[], []]);
});

test('a customer without a balance is no difference, and the balances are listed by customer', async () => {
  const { stops, leading, reconciliation } = await load(summing('settled', {}));
  expect([stops, leading]).toEqual([[], []]);
  expect(reconciliation.amounts).toEqual({ confirmed: 1, excluded: 0, unconfirmed: 0 });
  expect(reconciliation.totals[0].rows.map(({ group, target }) => [...group, target])).toEqual([
    ['K1', '9000.00'],
    ['K2', '700.00'],
  ]);
});

test('balances under the wrong customers limit the proof, although their sum is equal', async () => {
  const { run } = await load(summing('settled', {}));
  await target.sql('update party set owed = 9700 - owed');
  expect(await limitsOf(run)).toEqual([expect.stringContaining('party.owed is not confirmed')]);
});

test('entries that divide the customers share one lookup', async () => {
  const parts = ['north', 'south'].map((name) => ({ name, where: `region = '${name}'` }));
  const { stops, run } = await load(summing('settled', ...parts));
  expect([stops, await limitsOf(run)]).toEqual([[], []]);
});

test('a lookup that takes one of two equal invoices loses the other, and a held row is no loss', async () => {
  const { stops, reconciliation } = await load({
    queries: [{ name: 'invoices', sql: 'SELECT customer, owed FROM settled' }],
    tables: [{ name: 'party', from: 'customer', to: 'party', columns: [code, lookedUp('invoices')] }],
  });
  expect(stops.at(-1)).toContain('(K2: 350.00)');
  expect(reconciliation.totals[0].explained).toEqual([
    { cause: 'dropped', amount: '-350.00' },
    { cause: 'held', amount: '-350.00' },
  ]);
});

test('stock is listed by item and lot, with the old codes for new ids', async () => {
  const { reconciliation } = await load({
    tables: [
      {
        name: 'stock',
        from: 'lots',
        to: 'stock',
        columns: [
          { to: 'id', value: { from: 'id' } },
          { to: 'item', value: { newId: [{ from: 'item_code' }] } },
          { to: 'lot', value: { from: 'lot_no' } },
          { to: 'qty', value: { from: 'qty' } },
        ],
      },
    ],
  });
  expect(
    reconciliation.totals[0].rows.map(({ group, source, target }) => [...group, source, target]),
  ).toEqual([
    ['A', 'L1', '7', '7'],
    ['B', 'L1', '4', '4'],
  ]);
});

test.each([
  [
    { targetLookup: { table: 'store', by: ['code'], key: [{ from: '仓库编码' }], value: 'id' } },
    ['01 成品库 / 01001 导管 / L1: 100', '02 待检库 / 01001 导管 / L1: 30', '03 退货库 / 01001 导管 / L1: 4'],
  ],
  [
    { codes: { of: { from: '仓库编码' }, map: { '01': '7', '02': '8', '03': '8' } } },
    ['01 成品库 / 01001 导管 / L1: 100', '02 待检库, 03 退货库 / 01001 导管 / L1: 34'],
  ],
])('stock is listed by warehouse, item and lot, with their names: %j', async (value, lines) => {
  const copied = (columns) => Object.entries(columns).map(([to, from]) => ({ to, value: { from } }));
  const stock = [...copied({ id: 'id', item: '物料编码', lot: '批号', qty: '数量' }), { to: 'store', value }];
  const { run, reconciliation } = await load({
    tables: [
      { name: 'place', from: '仓库20270104', to: 'place', columns: copied({ code: '编码', name: '名称' }) },
      { name: 'stock', from: '期初库存', to: 'stock', columns: stock },
    ],
  });
  expect(reconciliation.totals[0].rows.map(({ group, target }) => `${group.join(' / ')}: ${target}`)).toEqual(
    lines,
  );
  await target.sql('update stock set store = 15 - store where id < 3');
  expect(await limitsOf(run)).toEqual([expect.stringContaining('stock.qty is not confirmed')]);
});

test('a quantity that only goes into a text limits the proof', async () => {
  const lot = { to: 'lot', value: { concat: [{ from: 'lot_no' }, { from: 'qty' }], separator: ' × ' } };
  const { run } = await load({
    tables: [
      { name: 'stock', from: 'lots', to: 'stock', columns: [{ to: 'id', value: { from: 'id' } }, lot] },
    ],
  });
  expect(await limitsOf(run)).toEqual(['No total confirms 1 of the quantities and amounts: lots.qty.']);
});

const given = { id: 'given', action: 'reject', unless: { not: { null: { from: '$value' } } } };
const fromView = (more = {}) => ({
  tables: [
    {
      name: 'party',
      from: 'by_function',
      key: ['code'],
      to: 'party',
      columns: [
        { ...code, rules: [given] },
        { to: 'owed', value: { from: 'owed' } },
      ],
    },
  ],
  ...more,
});

test('an amount that a view gets from a function limits the proof, until a total from a table confirms it', async () => {
  expect(await limitsOf((await load(fromView())).run)).toEqual([expect.stringContaining('party.owed')]);
  const total = { id: 'owed', title: { zh: '应收', en: 'Owed' }, source: 'SELECT sum(owed) FROM settled' };
  const verify = { totals: [{ ...total, target: 'SELECT sum(owed) FROM party' }] };
  expect(await limitsOf((await load(fromView({ verify }))).run)).toEqual([]);
});

test('a run of an earlier release is not stopped, and its stored figures limit its proof', async () => {
  const { run } = await load(summing('open_item', {}));
  for (const one of run.measured) delete one.listsAmounts;
  expect(await run.step('reconcile')).toEqual([]);
  expect(await limitsOf(run)).toEqual([expect.stringContaining('(K9: 15600.00)')]);

  // As that release stored them.
  const { accounting } = run.measured.findLast((one) => one.accounting);
  const [total] = run.measured.findLast((one) => one.totals).totals;
  Object.assign(accounting, {
    amounts: undefined,
    limits: [],
    rows: accounting.rows.filter(({ keys }) => !keys),
  });
  Object.assign(total, { verdict: 'inconclusive', explained: [{ cause: 'computed', amount: '-15600.00' }] });
  expect(await limitsOf(run, true)).toEqual([
    'party.owed is not confirmed: its total is 9700.00, and that of open_item.owed is 25300.00.',
  ]);
});

test('inside a freeze, only a large table that is copied as it is goes without its total', {
  timeout: 120_000,
}, async () => {
  const ddl = 'create table big (id int primary key, qty int); create table small (like big including all)';
  const old = await aPostgres(
    postgres,
    `${ddl}; insert into big select i, 2 from generate_series(0, 250000) i; insert into small values (1, 5)`,
  );
  const { run, reconciliation } = await accountedRun(old, await aPostgres(postgres, ddl), {
    plainTables: ['big', 'small'],
  });
  expect(reconciliation.totals.map(({ sum }) => sum.target)).toEqual(['500002', '5']);
  expect(await run.stepWith('verifyInvariants', { frozen: true })).toEqual([]);
  const [{ totals }, { accounting }] = ['totals', 'accounting'].map((name) =>
    run.measured.findLast(({ part }) => part === name),
  );
  expect([totals.map(({ id }) => id), accounting.amounts]).toMatchObject([
    ['small-qty'],
    { confirmed: 2, unconfirmed: 0 },
  ]);
});
