import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkPlan } from '../check/check.ts';
import type { Finding } from '../check/rules.ts';
import { methodOf } from '../plan/delta-method.ts';
import { expandPlan } from '../plan/expand.ts';
import { parsePlan } from '../plan/read.ts';
import type { Plan } from '../plan/rules.ts';
import { mapperOf } from '../row/mapper.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { fresh, legacy } from '../testing/a-migration.ts';
import { type PairedColumn, type SchemaPair, schemaPairs } from '../testing/schema-pairs.ts';
import { col, schema, table } from '../testing/schemas.ts';
import { draftPlan } from './draft.ts';

const read = (text: string) => {
  const parsed = parsePlan(text);
  if ('faults' in parsed) throw new Error(`${JSON.stringify(parsed.faults)}\n${text}`);
  return parsed;
};

const errorsOf = (plan: Plan, { source, target }: Pick<SchemaPair, 'source' | 'target'>): Finding[] =>
  checkPlan(plan, source, target, {}).filter((one) => one.level === 'error');

/** Up to the order of tables and columns, and the capture method where it is the default. */
const meaning = (plan: Plan, source: SchemaInfo) => ({
  ...plan,
  tables: plan.tables
    .map((one) => ({
      ...one,
      delta: methodOf(plan, one, source),
      columns: one.columns.toSorted((a, b) => a.to.localeCompare(b.to)),
    }))
    .toSorted((a, b) => a.name.localeCompare(b.name)),
});

test('the short text of a draft expands to the whole plan', async () =>
  await fc.assert(
    fc.property(schemaPairs(), (pair) => {
      const { plan, text } = draftPlan(pair.source, pair.target);
      const expanded = expandPlan(read(text).plan, pair.source, pair.target);
      expect(meaning(expanded, pair.source)).toEqual(meaning(plan, pair.source));
    }),
    { seed: 6, numRuns: 60 },
  ));

test('whatever the tables and columns are called, each finds its own', async () =>
  await fc.assert(
    fc.property(schemaPairs(), (pair) => {
      const { plan } = draftPlan(pair.source, pair.target);
      for (const { source, target, columns } of pair.tables) {
        const found = plan.tables.find((one) => one.to === target.name);
        expect(found?.from).toBe(source.name);
        const kept = columns.filter((one) => one.source && one.change !== 'foreign');
        const text = JSON.stringify(found?.columns);
        for (const one of kept) expect(text).toContain(`"from":"${one.source?.name}"`);
        expect(found?.columns.map((one) => one.to)).toEqual(kept.map((one) => one.target.name));
      }
    }),
    { seed: 7, numRuns: 60 },
  ));

/** The findings expected for a column of an unedited draft. */
const due = ({ target, change }: PairedColumn): string[] => {
  const empty = !target.nullable && !target.hasDefault && !target.generated;
  if (change === 'narrower') return ['narrow'];
  return (change === 'new' || change === 'foreign') && empty ? ['unmapped'] : [];
};

test('tables whose names say nothing are drafted once they are named; until then the draft says how', () => {
  const id = col('id', 'integer', { nullable: false });
  const from = schema([table('kh01', [id, col('name', 'text')], { primaryKey: ['id'] })]);
  const to = schema([table('customer', [id, col('name', 'text')], { primaryKey: ['id'] })]);
  const alone = draftPlan(from, to);
  expect([alone.plan.tables, alone.text.includes('--pair OLD=NEW')]).toEqual([[], true]);
  const { plan, text } = draftPlan(from, to, { pairs: new Map([['customer', 'kh01']]) });
  expect(plan.tables).toMatchObject([
    { from: 'kh01', to: 'customer', columns: [{ to: 'id' }, { to: 'name' }] },
  ]);
  expect(text).not.toContain('is it this one?');
});

test('a sheet of a workbook is known by its own name', () => {
  const columns = [col('code', 'text', { nullable: false })];
  const sheets = schema(['stock.物料', 'stock.仓库'].map((name) => table(name, columns)));
  const to = schema(['物料', '仓库'].map((name) => table(name, columns, { primaryKey: ['code'] })));
  const { plan } = draftPlan({ ...sheets, engine: 'files' }, to);
  expect(plan.tables.map((one) => `${one.from} ${one.to}`).toSorted()).toEqual([
    'stock.仓库 仓库',
    'stock.物料 物料',
  ]);
});

test('the check of a draft finds what only its author can decide, all of it and nothing else', async () =>
  await fc.assert(
    fc.property(schemaPairs(), (pair) => {
      const { plan } = draftPlan(pair.source, pair.target);
      const found = checkPlan(plan, pair.source, pair.target, {}).filter(
        (one) =>
          one.code === 'narrow' || (one.level === 'error' && one.code !== 'delta' && one.code !== 'unread'),
      );
      const expected = plan.tables.flatMap((one) => {
        const paired = pair.tables.find(({ target }) => target.name === one.to);
        return paired?.columns.flatMap(due) ?? [];
      });
      expect(found.map((one) => one.code).toSorted()).toEqual(expected.toSorted());
    }),
    { seed: 8, numRuns: 100 },
  ));

test('what the check has nothing against can be carried out', async () =>
  await fc.assert(
    fc.property(schemaPairs(), ({ source, target }) => {
      const { plan } = draftPlan(source, target);
      const broken = errorsOf(plan, { source, target }).map((one) => one.path);
      const targets = target.tables;
      for (const [i, table] of plan.tables.entries()) {
        const from = source.tables.find((one) => one.name === table.from);
        if (from === undefined || broken.some((path) => path.startsWith(`/tables/${i}/`))) continue;
        const mapper = mapperOf({ table, source: from, targets, timeZone: plan.source.timeZone });
        expect(mapper.targetColumns).toHaveLength(table.columns.length);
      }
    }),
    { seed: 10, numRuns: 50 },
  ));

test('tables are listed in an order in which they can be loaded', async () =>
  await fc.assert(
    fc.property(schemaPairs(), (pair) => {
      const { plan } = draftPlan(pair.source, pair.target);
      const places = new Map(plan.tables.map(({ to }, i) => [to, i]));
      for (const [to, at] of places)
        for (const { table } of pair.target.tables.find(({ name }) => name === to)?.foreignKeys ?? [])
          if (table !== to) expect(places.get(table) ?? -1).toBeLessThan(at);
    }),
    { seed: 9, numRuns: 40 },
  ));

test('a draft can be cut over and taken back as it is; what cannot go back is listed, and said', () => {
  const { plan, text } = draftPlan(legacy(), fresh());
  expect(plan).toMatchObject({
    cutover: { smoke: [{ id: 'rows', sql: expect.stringMatching(/^SELECT count\(\*\) FROM .*"\w+"/) }] },
    rollback: { strategy: 'reverse-delta' },
  });
  expect(text).toContain('freezeMs: 2h');
  const id = col('id', 'integer', { nullable: false });
  const demanding = schema([table('item', [id, col('warehouse', 'integer', { nullable: false })])]);
  const listed = draftPlan(demanding, schema([table('item', [id])]));
  expect(listed.plan.tables[0]?.back).toBe('listed');
  expect(listed.text).toContain('"item" requires warehouse');
});

test('what is not sure stands in comments', () => {
  const { text } = draftPlan(legacy(), fresh());
  expect(text).toContain('# table of the target without a source: lot');
  expect(text).toContain('# open: created (timestamp with time zone)');
  expect(text).toContain('# not read of t_item: flots');
  expect(text).toContain('- { to: id, value: { from: fid } }');
  expect(text).toContain('load: { plannedMs: 8h }');
});

test('rules are proposed by what the types say', () => {
  const source = schema(
    [
      table('Item', [
        col('ID', 'bigint(20) unsigned'),
        col('Code', 'char(12)'),
        col('Made', 'datetime', { nullable: true }),
        col('Qty', 'varchar(20)', { nullable: true }),
      ]),
    ],
    { engine: 'mysql', encoding: 'utf8mb4' },
  );
  const target = schema([
    table('items', [
      col('id', 'bigint'),
      col('code', 'character varying(12)'),
      col('made', 'timestamp without time zone', { nullable: true }),
      col('qty', 'numeric(18,6)'),
    ]),
  ]);
  const { plan, text } = draftPlan(source, target);
  const rules = plan.tables[0]?.columns.map((one) => one.rules?.map((rule) => rule.id) ?? []);
  expect(rules).toEqual([[], ['padding'], ['zero-date'], ['not-null', 'read-decimal']]);
  expect(text).toContain('# unsigned: numeric(20,0) takes every value');
});

test('a name that only ends alike is a guess, and is called one', () => {
  const source = schema([
    table('base_wh', [col('wh_code', 'integer')]),
    table('stk_lot', [col('lot_no', 'integer')]),
  ]);
  const target = schema([table('lot', [col('no', 'integer')]), table('wh', [col('code', 'integer')])]);
  const { plan, text } = draftPlan(source, target);
  expect(plan.tables.map((one) => [one.from, one.to])).toEqual([
    ['stk_lot', 'lot'],
    ['base_wh', 'wh'],
  ]);
  expect(text.match(/matched by the end of its name alone/g)).toHaveLength(4);
});

test('what would lose something holds the row back, or is called lossy where no look at the text tells', () => {
  const source = schema([
    table('item', [
      col('id', 'integer'),
      col('price', 'numeric'),
      col('weight', 'double precision', { nullable: true }),
      col('seen', 'timestamp with time zone'),
    ]),
  ]);
  const target = schema([
    table('item', [
      col('id', 'integer'),
      col('price', 'numeric(12,2)'),
      col('weight', 'real', { nullable: true }),
      col('seen', 'timestamp without time zone'),
    ]),
  ]);
  const { plan } = draftPlan(source, target);
  const [from] = source.tables;
  const [items] = plan.tables;
  if (from === undefined || items === undefined) throw new Error('nothing was drafted');
  const mapper = mapperOf({ table: items, source: from, targets: target.tables, timeZone: 'Asia/Shanghai' });
  expect(mapper.map(['1', '2.5000', '0.1', '2026-01-01 00:00:00+00'])).toMatchObject({
    kind: 'written',
    row: ['1', '2.50', '0.1', '2026-01-01 08:00:00'],
  });
  expect(mapper.map(['1', '2.501', null, '2026-01-01 00:00:00+00'])).toMatchObject({
    kind: 'rejected',
    rejections: [{ rule: 'fits' }, { rule: 'value.precision' }],
  });
  expect(plan.irreversible).toEqual(['item.weight', 'item.seen']);
  expect(errorsOf(plan, { source, target })).toEqual([]);
});

test('names are matched by what they mean, in Chinese, in one word or in several', () => {
  const columns = (...names: string[]) => names.map((name) => col(name, 'integer'));
  const source = schema([
    table('订单', columns('订单号', '客户', '日期', '备注')),
    table('订单明细', columns('订单号', '行', '物料', '数量')),
    table('供应商档案', columns('编码', '名称')),
    table('CustomerMaster', columns('CustomerID', 'CustomerName')),
    table('T_Material', columns('FItemID', 'FName', 'FQty')),
  ]);
  const target = schema([
    table('orders', columns('order_no', 'customer_id', 'order_date', 'remark')),
    table('order_lines', columns('order_no', 'line', 'item_id', 'qty')),
    table('customers', columns('id', 'name')),
    table('items', columns('id', 'name', 'quantity')),
    table('suppliers', columns('code', 'name')),
  ]);
  const { plan, text } = draftPlan(source, target);
  const pairs = plan.tables.map(({ from, to, columns: all }) => [
    `${from} ${to}`,
    ...all.map(({ value, to: name }) => ('from' in value ? `${value.from} ${name}` : name)),
  ]);
  expect(pairs.toSorted()).toEqual([
    ['CustomerMaster customers', 'CustomerID id', 'CustomerName name'],
    ['T_Material items', 'FItemID id', 'FName name', 'FQty quantity'],
    ['供应商档案 suppliers', '编码 code', '名称 name'],
    ['订单 orders', '订单号 order_no', '客户 customer_id', '日期 order_date', '备注 remark'],
    ['订单明细 order_lines', '订单号 order_no', '行 line', '物料 item_id', '数量 qty'],
  ]);
  expect(text).toContain('matched by what its name means');
  expect(text).toContain('matched because each is the key of its table');
});

test('what refers to the same table belongs together, whatever it is called; two of a kind are left open', () => {
  const to = (name: string, other: string) => ({ columns: [name], table: other, references: ['id'] });
  const key = (name: string) => col(name, 'integer', { nullable: false });
  const source = schema([
    table('hospital', [key('hid')]),
    table('device', [key('serial'), key('hid'), key('sold'), key('leased')], {
      foreignKeys: [to('hid', 'hospital'), to('sold', 'device'), to('leased', 'device')],
    }),
  ]);
  const target = schema([
    table('client', [key('id')]),
    table('equipment', [key('serial'), key('client_id'), key('parent')], {
      foreignKeys: [to('client_id', 'client'), to('parent', 'equipment')],
    }),
  ]);
  const pairs = new Map([
    ['client', 'hospital'],
    ['equipment', 'device'],
  ]);
  const { plan, text } = draftPlan(source, target, { pairs });
  const equipment = plan.tables.find((one) => one.to === 'equipment');
  expect(equipment?.columns.map(({ to: name, value }) => [name, value])).toEqual([
    ['serial', { from: 'serial' }],
    ['client_id', { from: 'hid' }],
  ]);
  expect(text).toContain('matched because both refer to the same table');
  expect(text).toContain('open: parent');
});

test('two that could be meant are a question, not a guess', () => {
  const source = schema([table('t_item', [col('id', 'integer')]), table('tbl_item', [col('id', 'integer')])]);
  const target = schema([table('item', [col('id', 'integer')])]);
  const { plan, text } = draftPlan(source, target);
  expect(plan.tables).toEqual([]);
  expect(text).toContain('without a source: item (is it t_item or tbl_item?)');
  expect(parsePlan(text)).toMatchObject({ faults: [{ path: '/tables', code: 'too_small' }] });
});

test('a table without key is copied without a delta, or by a unique key it has', () => {
  const columns = [col('code', 'integer'), col('name', 'text')];
  const target = schema([table('item', columns)]);
  const keyless = draftPlan(schema([table('item', columns, { primaryKey: [] })]), target);
  expect(keyless.plan.tables[0]).toMatchObject({ delta: { by: 'none' } });
  const unique = draftPlan(schema([table('item', columns, { primaryKey: [], uniques: [['code']] })]), target);
  expect(unique.plan.tables[0]).toMatchObject({ key: ['code'], delta: { by: 'log' } });
});

test('rows go without a key where the target has none, or numbers rows that had none', () => {
  const columns = [col('said', 'text')];
  const bare = table('log', columns, { primaryKey: [] });
  const numbered = (hasDefault: boolean) =>
    table('log', [{ ...col('id', 'integer'), hasDefault }, ...columns]);
  const drafted = (from: typeof bare, to: typeof bare) => draftPlan(schema([from]), schema([to]));
  for (const { text } of [drafted(bare, bare), drafted(bare, numbered(true)), drafted(numbered(false), bare)])
    expect(parsePlan(text)).toMatchObject({
      plan: { tables: [{ upsertKey: [], delta: { by: 'none' }, back: 'listed' }] },
    });
  // The author must choose its key.
  expect(drafted(bare, numbered(false)).plan.tables[0]).not.toHaveProperty('upsertKey');
});

test('names no plan could hold are replaced, and stay different', () => {
  const tables = ['库存 表', '库存/表'].map((name) => table(name, [col('id', 'integer')]));
  const { plan } = draftPlan(schema(tables), schema(tables));
  expect(plan.tables.map((one) => one.name)).toEqual(['库存-表', '库存-表-2']);
});

test('a key that the target numbers itself takes the old numbers, or another key recognises the rows', () => {
  const [id, code] = [
    col('id', 'bigint', { generated: true, numbered: true, hasDefault: true }),
    col('code', 'character varying(20)'),
  ];
  const target = schema([table('item', [id, code], { uniques: [['code']] })]);
  const numbered = schema([table('item', [col('id', 'integer'), code])]);
  const kept = draftPlan(numbered, target);
  expect(kept.plan.tables[0]?.columns.map(({ to }) => to)).toEqual(['id', 'code']);
  expect(kept.plan.tables[0]?.upsertKey).toBeUndefined();
  expect(errorsOf(kept.plan, { source: numbered, target })).toEqual([]);
  const coded = schema([table('item', [code])]);
  const other = draftPlan(coded, target);
  expect(other.plan.tables[0]).toMatchObject({ upsertKey: ['code'], columns: [{ to: 'code' }] });
  expect(errorsOf(other.plan, { source: coded, target })).toEqual([]);
  const both = { ...kept.plan, tables: kept.plan.tables.map((one) => ({ ...one, upsertKey: ['code'] })) };
  expect(errorsOf(both, { source: numbered, target })).toEqual([]);
});

test('a given pair is drafted even if no column is alike, and a name is not guessed for an id', () => {
  const sheet = (name, ...columns) =>
    table(
      name,
      columns.map((one) => col(one, 'text')),
      { primaryKey: [] },
    );
  const from = { ...legacy, tables: [sheet('物料', '物料名称', '物料类别'), sheet('批次库存', '批号')] };
  const material = table('erp_material', [col('name', 'text'), col('category_id', 'bigint')]);
  const to = { ...fresh, tables: [material, table('erp_depot_item', [col('oper_number', 'bigint')])] };
  const pairs = new Map([
    ['erp_material', '物料'],
    ['erp_depot_item', '批次库存'],
  ]);
  const { plan, text } = draftPlan(from, to, { pairs });
  expect(
    Object.fromEntries(plan.tables.map(({ from, columns }) => [from, columns.map(({ to }) => to)])),
  ).toEqual({
    物料: ['name'],
    批次库存: [],
  });
  expect(text).toContain('open: category_id (bigint, must be given): is it a lookup of 物料类别?');
  expect(text).toContain('open: oper_number');
});
