import { expect, test } from 'vitest';
import { mapperOf } from '../row/mapper.ts';
import { aColumn, aTable } from '../testing/columns.ts';

const cell = { from: 'cell' };

const mapped = (column, text, value = cell) => {
  const { map } = mapperOf({
    table: { name: 't', from: 's', to: 't', columns: [{ to: 'value', value }] },
    source: aTable('s', [aColumn('text', 'text', { name: 'cell' })], []),
    targets: [aTable('t', [column], [])],
    engine: 'files',
    isVersion3: true,
  });
  const outcome = map([text]);
  return outcome.kind === 'written' ? outcome.row[0] : 'quarantined';
};

const money = aColumn('numeric(18,2)', 'decimal', { name: 'value', precision: 18, scale: 2 });
const date = aColumn('date', 'date', { name: 'value' });

test.each([
  ['3920.0000000000005', '3920.00'],
  ['-13.799999999999999', '-13.80'],
  ['0.30000000000000004', '0.30'],
  ['3933.800000000000499', '3933.80'],
  ['88259496234518.57', '88259496234518.57'],
  ['¥1,200.50', '1200.50'],
  ['3.3333333333333335', 'quarantined'],
  ['1.005', 'quarantined'],
  ['88259496234518.571', 'quarantined'],
])('the amount %s is %s', (text, expected) => expect(mapped(money, text)).toBe(expected));

test.each([
  ['2028-07-31', '2028-07-31'],
  ['2028/8/9', '2028-08-09'],
  ['2028.09.10', '2028-09-10'],
  ['2028年8月9日 ', '2028-08-09'],
  ['2028/2/30', 'quarantined'],
  ['03/04/2028', 'quarantined'],
  ['28-07-31', 'quarantined'],
])('the date %s is %s', (text, expected) => expect(mapped(date, text)).toBe(expected));

test('a format for typed dates also lets date cells through', () => {
  const formatted = { date: { of: cell, format: 'DD/MM/YYYY' } };
  expect(['03/04/2028', '2028-07-31'].map((text) => mapped(date, text, formatted))).toEqual([
    '2028-04-03',
    '2028-07-31',
  ]);
});
