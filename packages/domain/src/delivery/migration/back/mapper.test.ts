import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Expression, TablePlan } from '../plan/rules.ts';
import type { Field, TargetRow } from '../row/rules.ts';
import { when } from '../testing/evaluate.ts';
import { col, table } from '../testing/schemas.ts';
import { reverseMapperOf } from './mapper.ts';
import type { NewRow } from './rules.ts';

/** An old system that keeps dates as text, flags as letters, and the lots of a line as lines of text. */
const old = table('stock', [
  col('no', 'character varying(20)'),
  col('name', 'character varying(40)'),
  col('kind', 'character(1)'),
  col('made', 'character varying(10)'),
  col('at', 'character varying(19)', { nullable: true }),
  col('kg', 'numeric(18,6)', { nullable: true }),
  col('place', 'character varying(20)', { nullable: true }),
  col('unit', 'character(8)'),
  col('lots', 'text'),
  col('note', 'text', { nullable: true }),
]);
const fresh = table('item', [
  col('no', 'character varying(20)'),
  col('name', 'text'),
  col('active', 'boolean'),
  col('made_on', 'date', { nullable: true }),
  col('changed_at', 'timestamp with time zone', { nullable: true }),
  col('grams', 'numeric(18,3)', { nullable: true }),
  col('hall', 'text', { nullable: true }),
  col('shelf', 'text', { nullable: true }),
  col('unit', 'character varying(8)'),
  col('unit_name', 'text', { nullable: true }),
  col('origin', 'text'),
]);
const lot = table(
  'item_lot',
  [col('item', 'text'), col('seq', 'integer'), col('lot', 'text'), col('qty', 'numeric(9,2)')],
  {
    primaryKey: ['item', 'seq'],
  },
);
const unit: Expression = { replace: { in: { from: 'unit' }, pattern: ' +$', with: '' } };
const part = (of: string, separator: string, index: number): Expression => ({
  part: { of: { from: of }, separator, index },
});
const plan: TablePlan = {
  name: 'items',
  from: 'stock',
  to: 'item',
  columns: [
    { to: 'no', value: { from: 'no' }, rules: [{ id: 'up', action: 'fix', fix: 'upper' }] },
    { to: 'name', value: { from: 'name' }, rules: [{ id: 'trim', action: 'fix', fix: 'trim' }] },
    { to: 'active', value: { codes: { of: { from: 'kind' }, map: { Y: 'true', N: 'f', X: 'f' } } } },
    {
      to: 'made_on',
      value: { from: 'made' },
      rules: [{ id: 'zero', action: 'fix', fix: 'null-if-zero-date' }],
    },
    {
      to: 'changed_at',
      value: { date: { of: { from: 'at' }, format: 'YYYY-MM-DD[ HH:mm:ss]', zone: 'Asia/Shanghai' } },
    },
    { to: 'grams', value: { convert: { of: { from: 'kg' }, factor: '1000', scale: 3 } } },
    { to: 'hall', value: part('place', '/', 1) },
    { to: 'shelf', value: part('place', '/', 2) },
    { to: 'unit', value: unit },
    { to: 'unit_name', value: { lookup: { table: 'units', key: [unit], value: 'name' } } },
    { to: 'origin', value: { constant: 'erp 2009' } },
  ],
  splits: [
    {
      into: 'item_lot',
      of: { from: 'lots' },
      separator: '\n',
      columns: [
        { to: 'item', value: { from: 'no' }, rules: [{ id: 'up', action: 'fix', fix: 'upper' }] },
        { to: 'seq', value: { from: '$index' } },
        { to: 'lot', value: part('$item', '=', 1) },
        { to: 'qty', value: part('$item', '=', 2) },
      ],
    },
  ],
};
const lookups = new Map([
  [
    '["units",null,"name"]',
    new Map([
      ['PCS', 'Piece'],
      ['BOX', 'Box'],
    ]),
  ],
]);
const spec = { table: plan, source: old, targets: [fresh, lot], lookups, timeZone: 'Asia/Shanghai' };
const mapper = reverseMapperOf(spec);

type Old = Record<string, Field>;
const before: Old = {
  no: 'a-1',
  name: ' Gauze ',
  kind: 'X',
  made: '0000-00-00',
  at: '2020-05-01',
  kg: '0.250000',
  place: 'H1/S2/top',
  unit: 'PCS     ',
  lots: 'L1=1.00\n\nL2=2.50',
  note: 'kept',
};
const rowOf = (values: Old): Field[] => mapper.forward.sourceColumns.map((name) => values[name] ?? null);
const brought = (values: Old): NewRow => {
  const outcome = mapper.forward.map(rowOf(values));
  if (outcome.kind !== 'written') throw new Error(JSON.stringify(outcome));
  return {
    row: [...outcome.row],
    splits: new Map([['item_lot', outcome.splits.map(({ row }) => [...row])]]),
  };
};
const changed = (now: NewRow, values: Record<string, string | null>): NewRow => ({
  ...now,
  row: mapper.forward.targetColumns.map((name, i) =>
    name in values ? (values[name] ?? null) : (now.row[i] ?? null),
  ),
});
const written = (now: NewRow, from: Old | null = before, by = mapper) => {
  const outcome = by.put(from === null ? undefined : rowOf(from), now);
  return outcome.kind === 'write' ? Object.fromEntries(outcome.values) : outcome;
};

test('a row nobody changed stays as it is, whatever the plan mended on its way', () => {
  expect(mapper.put(rowOf(before), brought(before))).toEqual({ kind: 'same', left: [] });
});

test.each<[string, Record<string, string | null>, Record<string, string | null>]>([
  ['a mended text', { name: 'Gauze 5 cm' }, { name: 'Gauze 5 cm' }],
  ['a code: the first that means it', { active: 't' }, { kind: 'Y' }],
  ['a date kept as text', { made_on: '2026-02-03' }, { made: '2026-02-03' }],
  ['an instant, by the old clock', { changed_at: '2026-01-01 00:00:00+00' }, { at: '2026-01-01 08:00:00' }],
  ['NULL', { changed_at: null }, { at: null }],
  ['another unit of measure', { grams: '1.500' }, { kg: '0.001500' }],
  ['one part of a text', { shelf: 'S9' }, { place: 'H1/S9/top' }],
  ['what others follow from', { unit: 'BOX', unit_name: 'Box' }, { unit: 'BOX' }],
])('%s goes back alone', (_, change, expected) => {
  expect(written(changed(brought(before), change))).toEqual(expected);
});

test.each<[string, Record<string, string | null>, string]>([
  ['a name that belongs to another unit', { unit_name: 'Box' }, 'unit_name'],
  ['a constant', { origin: 'here' }, 'origin'],
  ['a part with the separator in it', { hall: 'H/1' }, 'hall'],
  ['more digits than the old column reads', { name: ' padded' }, 'name'],
])('%s is refused, by its column', (_, change, column) => {
  expect(written(changed(brought(before), change))).toMatchObject({
    kind: 'refused',
    rejections: [{ rule: 'back.differs', column }],
  });
});

test('what the plan names irreversible is left behind, and said; the rest of the row goes back', () => {
  const loose = reverseMapperOf({ ...spec, irreversible: ['item.origin'] });
  const now = changed(brought(before), { origin: 'here' });
  expect(written(now, before, loose)).toEqual({ kind: 'same', left: ['item.origin'] });
  const both = changed(now, { name: 'New' });
  expect(loose.put(rowOf(before), both)).toEqual({
    kind: 'write',
    values: new Map([['name', 'New']]),
    left: ['item.origin'],
  });
});

test('rows that were one text become one again, in their order, whatever their numbers', () => {
  const now = brought(before);
  const lots = (...rows: string[][]): NewRow => ({ ...now, splits: new Map([['item_lot', rows]]) });
  expect(written(lots(['A-1', '2', 'L2', '2.50'], ['A-1', '1', 'L1', '4.00']))).toEqual({
    lots: 'L1=4.00\nL2=2.50',
  });
  expect(written(lots(['A-1', '2', 'L2', '2.50']))).toEqual({ lots: 'L2=2.50' });
  expect(written(lots())).toEqual({ lots: '' });
  expect(written(lots(['A-1', '1', 'L\n1', '4.00']))).toMatchObject({ kind: 'refused' });
});

test('a new row gets every column the plan reads, and a zero date where the old column takes no NULL', () => {
  const now = changed(brought({ ...before, no: 'B-2', at: null }), { made_on: null });
  expect(written(now, null)).toEqual({
    no: 'B-2',
    name: 'Gauze',
    kind: 'N',
    made: '0000-00-00',
    at: null,
    kg: '0.250000',
    place: 'H1/S2',
    unit: 'PCS',
    lots: 'L1=1.00\nL2=2.50',
  });
});

test('columns that follow from nothing are made by the plan’s author, for new rows and with what they read', () => {
  const back = [{ to: 'note', value: { concat: [{ constant: 'by ' }, { from: 'name' }] } }];
  const own = reverseMapperOf({ ...spec, table: { ...plan, back } });
  const now = brought(before);
  expect(own.put(rowOf(before), now)).toEqual({ kind: 'same', left: [] });
  expect(written(changed(now, { grams: '1.000' }), before, own)).toEqual({ kg: '0.001000' });
  expect(written(changed(now, { name: 'New' }), before, own)).toEqual({ name: 'New', note: 'by New' });
  expect(() =>
    reverseMapperOf({ ...spec, table: { ...plan, back: [{ to: 'note', value: { from: 'x' } }] } }),
  ).toThrow('The plan does not write the column item.x.');
});

test('a branch is written the way the row is in, and the other where that one cannot say it', () => {
  const value = when({ equals: [{ from: 'kind' }, { constant: 'Y' }] }, { from: 'name' }, { constant: '-' });
  const one = reverseMapperOf({
    ...spec,
    table: {
      ...plan,
      columns: [
        { to: 'no', value: { from: 'no' } },
        { to: 'name', value },
      ],
      splits: [],
    },
    targets: [fresh],
  });
  const columns = one.forward.sourceColumns;
  const put = (kind: string, name: string) =>
    one.put(
      columns.map((column) => ({ ...before, kind })[column] ?? null),
      { row: ['a-1', name], splits: new Map() },
    );
  expect(put('Y', 'New')).toMatchObject({ kind: 'write', values: new Map([['name', 'New']]) });
  expect(put('N', '-')).toMatchObject({ kind: 'same' });
  expect(put('N', 'New')).toMatchObject({ kind: 'refused' });
});

describe('whatever the new system holds', () => {
  const text = fc.stringMatching(/^[a-zA-Z0-9 .]{0,12}$/);
  const digits = (places: number) =>
    fc.integer({ min: 0, max: 999_999 }).map((n) => (n / 10 ** places).toFixed(places));
  const day = fc
    .integer({ min: 0, max: 40_000 })
    .map((n) => new Date(n * 86_400_000).toISOString().slice(0, 10));
  const instant = fc
    .integer({ min: 0, max: 2_000_000_000 })
    .map((s) => `${new Date(s * 1000).toISOString().slice(0, 19).replace('T', ' ')}+00`);
  const values = fc.record({
    name: text,
    active: fc.constantFrom('t', 'f'),
    made_on: fc.option(day),
    changed_at: fc.option(instant),
    grams: fc.option(digits(3)),
    hall: fc.option(text),
    shelf: fc.option(text),
    unit: fc.constantFrom('PCS', 'BOX'),
    unit_name: fc.constantFrom('Piece', 'Box'),
  });
  const apply = (from: Old, now: NewRow): { refused: boolean; again?: TargetRow; row: TargetRow } => {
    const outcome = mapper.put(rowOf(from), now);
    if (outcome.kind === 'refused') return { refused: true, row: now.row };
    const after = outcome.kind === 'same' ? from : { ...from, ...Object.fromEntries(outcome.values) };
    return { refused: false, again: brought(after).row, row: now.row };
  };

  test('is either refused, or brought here again as it is; and put back twice changes nothing more', async () => {
    let taken = 0;
    await fc.assert(
      fc.property(values, (change) => {
        const now = changed(brought(before), change);
        const { refused, again, row } = apply(before, now);
        if (refused) return;
        taken += 1;
        expect(again).toEqual(row);
      }),
      { seed: 7, numRuns: 500 },
    );
    expect(taken).toBeGreaterThan(100);
  });
});
