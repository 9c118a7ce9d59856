import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { sheetOf, xlsxOf } from '../testing/workbook.ts';
import { csvSplitter } from './csv-records.ts';
import { openTableFile } from './table-file.ts';

const dir = await mkdtemp(join(tmpdir(), 'table-file-'));
afterAll(() => rm(dir, { recursive: true }));

const read = async (content: string | Uint8Array, encoding?: string) => {
  const path = join(dir, 'file');
  await writeFile(path, content);
  const score = (headings: string[]): number =>
    headings.filter((one) => ['id', 'title'].includes(one)).length;
  const table = await openTableFile(path, { score, encoding });
  const rows = await Array.fromAsync(table.rows());
  return rows.map(({ line, cells, fault }) => [line, fault?.messageCode ?? cells.join('|')]);
};

test('the records do not depend on where the pieces end', async () => {
  const cell = fc.string({ unit: fc.constantFrom('a', '库', ',', '"', '\n', '\r\n', ' ') });
  const rows = fc.array(
    fc.tuple(
      cell.map((text) => `x${text}`),
      cell,
    ),
    { minLength: 1 },
  );
  await fc.assert(
    fc.property(
      rows,
      fc.constantFrom('\n', '\r\n', '\r'),
      fc.integer({ min: 1, max: 9 }),
      (expected, end, size) => {
        const text = expected
          .map((cells) => cells.map((one) => `"${one.replaceAll('"', '""')}"`).join(','))
          .join(end);
        const split = csvSplitter([',']);
        const pieces = Array.from({ length: Math.ceil(text.length / size) }, (_, i) =>
          text.slice(i * size, (i + 1) * size),
        );
        const records = [...pieces.flatMap((piece) => split(piece, false)), ...split('', true)];
        expect(records).toEqual(csvSplitter([','])(text, true));
        expect(records.map(({ cells }) => cells)).toEqual(expected);
      },
    ),
  );
});

test('a bad row fails alone, at its line', async () => {
  const rows = [
    'Report',
    'id;title',
    '1;"two\nlines"',
    '2;"never closed',
    '3;"ok"',
    '4;a;b',
    '5',
    '6;"Urgent" jam',
    'Total;5',
    '7;"end',
  ];
  expect(await read(rows.join('\r\n'))).toEqual([
    [3, '1|two\nlines'],
    [5, 'table.unbalancedQuotes'],
    [6, '3|ok'],
    [7, 'table.cellCount'],
    [8, 'table.cellCount'],
    [9, '6|"Urgent" jam'],
    [11, 'table.unbalancedQuotes'],
  ]);
});

test('GBK is detected after a long stretch of ASCII', async () => {
  const gbk = Buffer.from([0xbf, 0xe2, 0xb4, 0xe6, 0xb2, 0xee, 0xd2, 0xec]);
  const rows = await read(Buffer.concat([Buffer.from(`id,title\n1,${'x'.repeat(600_000)}\n2,`), gbk]));
  expect(rows[1]).toEqual([3, '2|库存差异']);
});

test('a damaged byte fails its row only', async () => {
  const bytes = Buffer.concat([
    Buffer.from('id,title\n1,库存\n2,'),
    Buffer.from([0xff]),
    Buffer.from('\n3,批号'),
  ]);
  await expect(read(bytes)).rejects.toThrow('--encoding');
  expect(await read(bytes, 'utf-8')).toEqual([
    [2, '1|库存'],
    [3, 'table.damagedRow'],
    [4, '3|批号'],
  ]);
});

test('of a workbook, the sheet with the header is read', async () => {
  const sheets = {
    Cover: sheetOf([['2025']]),
    Tickets: sheetOf([
      ['id', 'title'],
      ['1', null],
      ['2', 'b'],
    ]),
  };
  expect(await read(xlsxOf({ sheets }))).toEqual([
    [2, '1'],
    [3, '2|b'],
  ]);
});
