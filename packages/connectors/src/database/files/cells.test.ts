/** An exported sheet's cells are migrated as their author saw them, or a doubt names them. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { randomSheets, styledWorkbook } from '@perennial/tabular/testing/random-sheet';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { openFile } from './open-file.ts';

const folder = await mkdtemp(join(tmpdir(), 'cells-'));
afterAll(() => rm(folder, { recursive: true }));

let files = 0;
const read = async (bytes, settings = {}, extension = '.xlsx') => {
  const name = `stock${files++}`;
  await writeFile(join(folder, name + extension), bytes);
  const entry = { table: name, file: name + extension, extension };
  const table = (await openFile(folder, entry, { drafting: true, sheets: { [name]: settings } })).get(name);
  const rows = [];
  for await (const batch of table.read([...table.columns.keys()], {}, new AbortController().signal))
    batch.each((row) => void rows.push([...row]));
  const { doubts = [], units = [], summaryRows } = table.sheet ?? {};
  return {
    rows,
    units,
    summaryRows,
    doubts: doubts.map(({ kind, letter, rows: at }) => `${kind} ${letter}${at}`),
  };
};

test('a sheet gives exactly its amounts, or a doubt at the right cell', async () =>
  await fc.assert(
    fc.property(randomSheets(['客户', '日期', '金额'], { foreign: false }), async (sheet) => {
      const { rows, units, doubts } = await read(sheet.bytes);
      if (sheet.doubtful && !sheet.isMerged) return void expect(doubts.join()).toContain(sheet.doubtful);
      expect([doubts, Number(units[0]?.factor ?? 1)]).toEqual([[], sheet.factor]);
      expect(rows.map(([, date, amount]) => [date, Math.round(amount * sheet.factor)])).toEqual(
        sheet.rows.map(({ date, sum }, i) => [date, sheet.isMerged && i === 1 ? 0 : sum]),
      );
    }),
    { seed: 96, numRuns: 150 },
  ));

test('struck rows are named, and left out when the plan says so', async () => {
  const struck = (text) => ({ text, font: 'struck' });
  const file = styledWorkbook([
    ['序号', '编码', '数量'],
    ['1', 'A', '5'],
    ['2', struck('B'), struck('7')],
  ]);
  expect(await read(file)).toMatchObject({ rows: { length: 2 }, doubts: ['struck A3'] });
  expect((await read(file, { struck: 'omit' })).rows).toEqual([['1', 'A', '5']]);
});

test('a title’s unit is not that of quantities, and 千克 is no multiple', async () => {
  const cells = ['A', { number: 3, format: '0"千克"' }, { number: 2, format: '0"万支"' }, { number: 5 }];
  const { rows, units } = await read(
    styledWorkbook([['单位：万元'], ['编码', '重量', '数量', '金额'], cells]),
  );
  expect([rows, units]).toEqual([
    [['A', '3', '20000', '5']],
    [{ column: '金额', factor: '10000', isMoney: true }],
  ]);
});

test('amounts in several currencies are doubtful', async () => {
  const file = styledWorkbook([
    ['客户', '金额'],
    ['甲', { number: 5 }],
    ['乙', { number: 5, format: '[$USD] 0' }],
  ]);
  expect((await read(file)).doubts).toEqual(['currency B3']);
});

test('a large text file is searched for subtotals and cut numbers', async () => {
  const lines = (count) => 'A1,100,5\n'.repeat(count);
  const text = `编码,账号,金额\n${lines(3)}小计,,15\nA2,6.22E+18,5\n${lines(240_000)}`;
  expect(await read(text, {}, '.csv')).toMatchObject({ summaryRows: [{ row: 5 }], doubts: ['cut B6'] });
});

test.each(['.xlsx', '.csv'])(
  'a sum with its own unit is read in its column’s, and a code without its spaces: %s',
  async (extension) => {
    const lines = [
      ['编码', '额度（万元）'],
      ['A ', '5000元'],
      ['B', '1.5万'],
      ['C', '2'],
      ['D', '3千元'],
    ];
    const file = extension === '.csv' ? lines.join('\n') : styledWorkbook(lines);
    expect((await read(file, {}, extension)).rows).toEqual([
      ['A', '0.5'],
      ['B', '1.5'],
      ['C', '2'],
      ['D', '0.3'],
    ]);
  },
);
