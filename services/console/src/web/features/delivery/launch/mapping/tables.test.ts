import { expect, test } from 'vitest';
import { columnOf, rowOf } from './columns.ts';
import { columnsOf, entriesOf, tableModel, unusedColumns, withMapping, withoutTable } from './tables.ts';

const table = (name: string, ...columns: string[]) => ({
  name,
  primaryKey: [],
  columns: columns.map((one) => ({ name: one, kind: 'text' })),
});
const [from, to] = [table('item', 'id', 'name', 'memo'), table('item', 'id', 'name', 'note')];
const plain = { version: 2, plainTables: ['item', 'lot'] };
const pairOf = (plan) => ({
  plan,
  from,
  to,
  sources: [from],
  targets: [to],
  entry: entriesOf(plan).find((one) => one.from === 'item'),
});
const edit = (plan, rows, more = {}) => {
  const model = tableModel(pairOf(plan));
  return withMapping(pairOf(plan), {
    ...model,
    ...more,
    columns: model.columns.map((row) => ({ ...row, ...rows[row.to] })),
  });
};
const of = { from: 'name' };

test.each([
  ['from', of],
  ['constant', { constant: '' }],
  ['codes', { codes: { of, map: { from: 'A', '': 'B' }, else: 'keep' } }],
  ['date', { date: { of, format: 'YYYYMMDD', zone: 'UTC' } }],
  ['newId', { newId: [of] }],
  ['idOf', { idOf: { table: 'lot', key: [of] } }],
  ['newId', { newId: [of, { from: 'id' }] }],
  ['idOf', { idOf: { table: 'lot', key: [of, { from: 'id' }] } }],
  ['targetLookup', { targetLookup: { table: 'unit', by: ['code'], key: [of], value: 'id', else: 'null' } }],
  ['lookup', { lookup: { table: 'unit', by: ['code'], key: [of], value: 'name' } }],
  ['concat', { concat: [{ constant: 'QC' }, of], separator: '-' }],
  ['other', { concat: [of, { constant: 'QC' }] }],
  ['other', { constant: null }],
  ['other', { newId: [of, of] }],
  ['other', { date: { of: { concat: [of, of] }, format: 'YYYY' } }],
])('a column shown as %s is written back unchanged: %j', (how, value) => {
  const rules = [
    { id: 'set', action: 'reject', unless: { null: of } },
    { id: 'own', action: 'fix', fix: 'trim' },
  ];
  const column = { to: 'name', value, rules, lossy: 'rounded' };
  expect(rowOf(column).how).toBe(how);
  expect(columnOf(rowOf(column))).toEqual(column);
});

test('an untouched table keeps its shorthand, and no column is excluded without a reason', () => {
  expect(edit(plain, {})).toEqual(plain);
  expect(unusedColumns(pairOf(plain), columnsOf(pairOf(plain)))).toEqual(['memo']);
});

test('mapping an excluded column ends its exclusion, and writes out only that column', () => {
  const excluded = edit(plain, {}, { unusedReason: 'unused' });
  expect(excluded.exclude).toEqual([{ reason: 'unused', columns: ['item.memo'] }]);
  expect(edit(excluded, { note: { from: 'memo' } }, { lossy: ['note'], lossyReason: 'shortened' })).toEqual({
    version: 2,
    plainTables: ['lot'],
    irreversible: ['item.note'],
    tables: [
      {
        name: 'item',
        from: 'item',
        to: 'item',
        otherColumns: 'same-name',
        columns: [{ to: 'note', value: { from: 'memo' }, lossy: 'shortened' }],
      },
    ],
  });
});

test('a column that is cleared is no longer paired by its name', () => {
  expect(columnsOf(pairOf(edit(plain, { name: { from: undefined } }))).map((one) => one.to)).toEqual(['id']);
});

test('an excluded table can be mapped again', () => {
  const excluded = withoutTable({ ...plain, existingRows: ['item'] }, from, 'archived');
  expect(excluded).toEqual({
    version: 2,
    plainTables: ['lot'],
    exclude: [{ reason: 'archived', tables: ['item'] }],
  });
  expect(edit(excluded, {})).toMatchObject({
    exclude: undefined,
    tables: [{ columns: [{ to: 'id' }, { to: 'name' }] }],
  });
});

test('rows are summed until the merge is removed', () => {
  const merged = edit(plain, {}, { mergeOn: ['id'], summed: ['name'] });
  expect(merged.tables).toMatchObject([{ mergeOn: ['id'], columns: [{ to: 'name', onMerge: 'sum' }] }]);
  expect(edit(merged, {})).toEqual(merged);
  expect(JSON.stringify(edit(merged, {}, { mergeOn: undefined }))).not.toMatch(/merge/i);
});

test('a table is keyless until it is given a key', () => {
  const keyless = edit(plain, {}, { keyless: true });
  expect(edit(keyless, {}).tables[0].upsertKey).toEqual([]);
  expect(edit(keyless, {}, { keyless: false }).tables[0].upsertKey).toBeUndefined();
  expect(edit(keyless, {}, { keyless: false, upsertKey: ['name'] }).tables[0].upsertKey).toEqual(['name']);
});

test('choosing stored codes keeps the other settings of the sheets', () => {
  const sheets = { item: { skip: 2, codes: { id: 'displayed', name: 'stored' } }, lot: { skip: 1 } };
  const plan = { ...plain, source: { kind: 'files', sheets } };
  expect(edit(plan, {})).toEqual(plan);
  expect(edit(plan, {}, { storedCodes: ['id'] }).source.sheets).toEqual({
    ...sheets,
    item: { skip: 2, codes: { id: 'stored', name: 'displayed' } },
  });
});
