/** The byte-level fast path must give each row the same outcome as the full mapper. */
import { fixes } from '@perennial/domain/delivery/migration/plan/column/rules';
import type {
  ColumnPlan,
  Expression,
  Rule,
  TablePlan,
} from '@perennial/domain/delivery/migration/plan/rules';
import { mapperOf } from '@perennial/domain/delivery/migration/row/mapper';
import { aColumn, aTable } from '@perennial/domain/delivery/migration/testing/columns';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RowBatch, SourcePort } from '../ports.ts';
import { decodeCopy } from '../postgres/copy-text/decode.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import type { Lines } from '../postgres/copy-text/row-reader.ts';
import { mapChunk } from './map-chunk.ts';

const text = (name: string, over = {}) => aColumn('text', 'text', { name, ...over });
const varchar = (name: string, length: number) =>
  aColumn(`character varying(${length})`, 'text', { name, length });
const numeric = (name: string, precision: number, scale: number) =>
  aColumn(`numeric(${precision},${scale})`, 'decimal', { name, precision, scale });
const stamp = 'timestamp without time zone';

const source = aTable(
  'legacy',
  [
    aColumn('integer', 'integer', { name: 'id', nullable: false }),
    text('code', { nullable: false }),
    text('name'),
    varchar('unit', 6),
    numeric('price', 18, 6),
    aColumn(stamp, 'timestamp', { name: 'at' }),
    text('lots'),
  ],
  ['id'],
);
const target = aTable(
  'item',
  [
    aColumn('bigint', 'integer', { name: 'id', nullable: false }),
    text('code'),
    varchar('name', 5),
    text('unit', { nullable: false }),
    numeric('price', 18, 6),
    numeric('cheap', 9, 2),
    aColumn(stamp, 'timestamp', { name: 'at' }),
    aColumn('date', 'date', { name: 'day' }),
    text('note'),
  ],
  ['id'],
);
const lot = aTable('lot', [text('item'), text('no')], ['item', 'no']);

const from = (column: string): Expression => ({ from: column });
const pattern: Rule = {
  id: 'form',
  action: 'reject',
  unless: { matches: { value: from('$value'), pattern: '^[^Z]*$' } },
};
const warning: Rule = { id: 'there', action: 'warn', unless: { not: { null: from('$value') } } };
const rule = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom(...fixes).map((fix): Rule => ({ id: fix, action: 'fix', fix })) },
  { weight: 1, arbitrary: fc.constantFrom<Rule>(pattern, warning, { id: 'd', action: 'fix', default: '-' }) },
);
const rules = fc.array(rule, { maxLength: 2 });
const column = (to: string, ...values: Expression[]): fc.Arbitrary<ColumnPlan> =>
  fc.record({ to: fc.constant(to), value: fc.constantFrom(...values), rules });

const plan: fc.Arbitrary<TablePlan> = fc
  .record({
    columns: fc.shuffledSubarray([
      column('code', from('code'), from('name'), from('at')),
      column('name', from('name'), from('code'), { constant: 'x' }),
      column('unit', from('unit'), from('code')),
      column('price', from('price')),
      column('cheap', from('price')),
      column('at', from('at')),
      column('day', from('at')),
      column('note', { concat: [from('code'), from('unit')] }, from('price'), from('lots')),
    ]),
    rules: fc.array(
      fc.constantFrom<Rule>(
        { id: 'all', action: 'fix', fix: 'half-width' },
        { id: 'row', action: 'reject', unless: { not: { equals: [from('code'), from('name')] } } },
      ),
      { maxLength: 1 },
    ),
    split: fc.boolean(),
  })
  .chain(({ columns, rules: own, split }) =>
    fc.tuple(...columns).map(
      (made): TablePlan => ({
        name: 'items',
        from: 'legacy',
        to: 'item',
        columns: [...made, { to: 'id', value: from('id') }],
        rules: own,
        ...(split
          ? {
              splits: [
                {
                  into: 'lot',
                  of: from('lots'),
                  separator: '\n',
                  columns: [
                    { to: 'item', value: from('id') },
                    { to: 'no', value: from('$item') },
                  ],
                },
              ],
            }
          : {}),
      }),
    ),
  );

const words = fc.option(
  fc.string({
    unit: fc.constantFrom(...' \t\n\\NtaZ0,', '导', '，', '１', '\u3000', 'é', '𠂇'),
    maxLength: 7,
  }),
  { freq: 8 },
);
const row = fc.tuple(
  fc.integer().map(String),
  words.map((word) => word ?? ''),
  words,
  words,
  fc.option(fc.integer({ min: -999_999_999, max: 999_999_999 }).map((n) => (n / 1000).toFixed(6))),
  fc.option(
    fc
      .date({ min: new Date('1900-01-01'), max: new Date('2100-01-01'), noInvalidDate: true })
      .map((at) => at.toISOString().slice(0, 19).replace('T', ' ')),
  ),
  words,
);

const linesOf = (rows: readonly (readonly (string | null)[])[]): Lines => {
  const lines = rows.map((values) => Buffer.from(encodeLine(values)));
  let end = 0;
  return { bytes: Buffer.concat(lines), ends: lines.map((line) => (end += line.length)) };
};

const notAsked = () => Promise.reject(new Error('not asked'));
const sourceOf = (batches: () => AsyncIterable<RowBatch>): SourcePort => ({
  introspect: notAsked,
  upperBound: notAsked,
  cut: notAsked,
  count: notAsked,
  close: notAsked,
  read: batches,
});

const mapped = async (table: TablePlan, blocks: readonly Lines[], whole: boolean) => {
  const mapper = mapperOf({ table, source, targets: [target, lot], engine: 'postgres' });
  const [main, ...parts] = mapper.writes;
  // Key columns follow the columns that the mapper reads.
  const names = source.columns.map(({ name }) => name);
  const columns = [...mapper.sourceColumns, ...names.filter((name) => !mapper.sourceColumns.includes(name))];
  const places = columns.map((name) => names.indexOf(name));
  const sent = blocks.map(({ bytes }) => {
    const fields = bytes
      .toString()
      .split('\n')
      .slice(0, -1)
      .map((line) => line.split('\t'));
    const lines = fields.map((line) => Buffer.from(`${places.map((at) => line[at]).join('\t')}\n`));
    let end = 0;
    return { bytes: Buffer.concat(lines), ends: lines.map((line) => (end += line.length)) };
  });
  const stream = async function* () {
    yield* sent;
  };
  const chunk = await mapChunk({
    source: sourceOf(async function* () {
      for await (const { lines, ...batch } of decodeCopy(stream(), 'utf-8'))
        yield whole || lines === undefined ? batch : { ...batch, lines };
    }),
    spec: { table: 'legacy', columns, key: ['id'] },
    range: {},
    mapper,
    writes: [{ ...main, mode: 'copy' }, ...parts.map((part) => ({ ...part, mode: 'copy' as const }))],
    buckets: 8,
    signal: new AbortController().signal,
  });
  const tables = [...chunk.stores].map(([name, store]) => {
    const lines = Buffer.concat([...store.slice(0, store.length)]).toString();
    const rows = Array.from({ length: store.length }, (_, i) => store.rowOf(i));
    return { name, lines, rows, sums: store.without([], []).sums.toBase64() };
  });
  return { read: chunk.read, heldBack: chunk.heldBack, rules: chunk.rules.list(), tables };
};

test('any plan makes of any rows the same by their bytes as row by row', async () => {
  let written = 0;
  let held = 0;
  await fc.assert(
    fc.property(
      plan,
      fc.array(fc.array(row, { minLength: 1, maxLength: 6 }), { maxLength: 3 }),
      async (table, blocks) => {
        const sent = blocks.map(linesOf);
        const byBytes = await mapped(table, sent, false);
        expect(byBytes).toEqual(await mapped(table, sent, true));
        written += byBytes.tables[0]?.rows.length ?? 0;
        held += byBytes.heldBack.length;
      },
    ),
    { seed: 21, numRuns: 500 },
  );
  // Both outcomes were exercised.
  expect(Math.min(written, held)).toBeGreaterThan(150);
}, 60_000);

test('a block with bytes that are no UTF-8 goes row by row, and only the row with them is held back', async () => {
  const good = linesOf([['1', 'a', 'b', 'c', '1.000000', null, null]]);
  const bytes = Buffer.concat([
    good.bytes,
    Buffer.from('2\t'),
    Buffer.of(0xce, 0xde),
    Buffer.from('\tb\tc\t\\N\t\\N\t\\N\n'),
  ]);
  const table: TablePlan = {
    name: 'items',
    from: 'legacy',
    to: 'item',
    columns: [
      { to: 'id', value: from('id') },
      { to: 'code', value: from('code') },
      { to: 'unit', value: from('unit') },
    ],
  };
  const mapper = mapperOf({ table, source, targets: [target], engine: 'postgres' });
  const blocks = async function* () {
    yield { bytes, ends: [good.bytes.length, bytes.length] };
  };
  const { heldBack, stores } = await mapChunk({
    source: sourceOf(() => decodeCopy(blocks(), 'utf-8')),
    spec: { table: 'legacy', columns: ['id', 'code', 'name', 'unit', 'price', 'at', 'lots'], key: ['id'] },
    range: {},
    mapper: {
      ...mapper,
      map: ([id, code, , unit], only) => mapper.map([id ?? null, code ?? null, unit ?? null], only),
    },
    writes: [{ ...mapper.writes[0], mode: 'copy' }],
    buckets: 1,
    signal: new AbortController().signal,
  });
  expect(heldBack.map(({ ordinal, reasons }) => [ordinal, reasons[0]?.rule])).toEqual([[1, 'encoding']]);
  expect(Buffer.concat([...(stores.get('item')?.slice(0, 9) ?? [])]).toString()).toBe('1\ta\tc\n');
});

test.each([
  ['a correction is counted each time', { id: 'r', action: 'fix', fix: 'upper' }],
  [
    'a rule on another column is applied each time',
    { id: 'r', action: 'reject', unless: { null: from('name') } },
  ],
])('for a repeated one-byte value, %s', async (_, rule) => {
  const columns = [
    { to: 'id', value: from('id') },
    { to: 'code', value: from('code'), rules: [rule] },
  ];
  const table = { name: 'items', from: 'legacy', to: 'item', columns };
  const sent = [linesOf([null, 'n', null].map((name, i) => [`${i}`, 'a', name, null, null, null, null]))];
  expect(await mapped(table, sent, false)).toEqual(await mapped(table, sent, true));
});
