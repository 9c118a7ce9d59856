import { expect, test } from 'vitest';
import { inferRow } from './infer.ts';
import { surroundingsOf, tableModel, withMapping, withoutEntries } from './tables.ts';

const sheet = (name, ...columns) => ({ name, columns: columns.map((one) => ({ name: one, kind: 'text' })) });
const table = (name, columns, more = {}) => ({
  name,
  primaryKey: ['id'],
  uniques: [],
  foreignKeys: [],
  columns: ['id', ...columns].map((one) => ({
    name: one,
    kind: one.endsWith('id') ? 'integer' : one === 'owed' ? 'decimal' : 'text',
  })),
  ...more,
});
const sources = [
  sheet('物料', '物料编码', '物料名称', '类别'),
  sheet('导出', '物料编码', '物料名称'),
  sheet('库存', '仓库', '物料编码'),
  sheet('往来', '客户名称', '客户编码'),
  sheet('应收', '客户名称', '客户编码', '余额'),
  {
    ...sheet('欠款', '客户编码', '余额(万元)'),
    sheet: { units: [{ column: '余额(万元)', factor: '10000', isMoney: true }] },
  },
];
const filled = { existingKeys: ['1'] };
const targets = [
  table('t_item', ['name', 'category_id']),
  table('t_category', ['name'], filled),
  table('t_item_category', ['code', 'name'], filled),
  table('t_stock', ['item_id']),
  table('t_party', ['owed'], filled),
];
const named = (tables, name) => tables.find((one) => one.name === name);

/** Opens a sheet's form, picks `column: [sheet, heading]`, and applies it. */
const map = (plan, from, to, picks = {}) => {
  const entry = plan.tables?.find((one) => one.to === to);
  const pair = { plan, entry, sources, targets, from: named(sources, from), to: named(targets, to) };
  const model = tableModel(pair);
  const columns = model.columns.map((row) => {
    const [other, heading] = picks[row.to] ?? [];
    return other
      ? inferRow(surroundingsOf(pair), named(pair.to.columns, row.to), named(sources, other), heading)
      : row;
  });
  return withMapping(pair, { ...model, columns });
};
const empty = { source: { kind: 'files' } };

test('a name is paired, and a category is looked up in the table that belongs to the item', () => {
  expect(map(empty, '物料', 't_item').tables).toMatchObject([
    {
      columns: [
        { to: 'id', value: { newId: [{ from: '物料编码' }] } },
        { to: 'name', value: { from: '物料名称' } },
        {
          to: 'category_id',
          value: { targetLookup: { table: 't_item_category', by: ['name'], value: 'id' } },
        },
      ],
    },
  ]);
});

test('a table gets new ids once another refers to it', () => {
  const [items, stock] = map(map(empty, '导出', 't_item'), '库存', 't_stock', {
    item_id: ['库存', '物料编码'],
  }).tables;
  const key = [{ from: '物料编码' }];
  expect([items.upsertKey, items.columns[0]]).toEqual([undefined, { to: 'id', value: { newId: key } }]);
  expect(stock.columns).toMatchObject([{ value: { idOf: { table: 't_item', key } } }]);
});

test('an amount of another sheet is added up by the shared code, for as long as it is mapped', () => {
  const plan = map(empty, '往来', 't_party', { owed: ['应收', '余额'] });
  expect(plan).toMatchObject({
    existingRows: ['t_party'],
    queries: [{ name: '应收-余额', from: '应收', groupBy: ['客户编码'], sum: ['余额'] }],
    tables: [
      {
        columns: [
          { value: { newId: [{ from: '客户编码' }] } },
          { value: { lookup: { table: '应收-余额', by: ['客户编码'], else: 'null' } } },
        ],
      },
    ],
  });
  expect(map(plan, '往来', 't_party')).toEqual(plan);
  expect(map(plan, '往来', 't_party', { owed: ['往来', '客户编码'] }).queries).toBeUndefined();
  expect(withoutEntries(plan, plan.tables)).toEqual(empty);
});

test.each(['欠款', '往来'])(
  'a sum in 万元 is converted for %s, and stays so when the form is opened again',
  (from) => {
    const plan = map({ source: { kind: 'files' } }, from, 't_party', { owed: ['欠款', '余额(万元)'] });
    const owed = ({ tables }) => tables[0].columns.find(({ to }) => to === 'owed').value;
    expect(owed(plan)).toMatchObject({ convert: { factor: '10000', scale: 2 } });
    expect(owed(map(plan, from, 't_party'))).toEqual(owed(plan));
  },
);
