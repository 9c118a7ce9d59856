import { awkwardTexts, controlsIn, squeezed } from '@perennial/testkit/awkward-text';
import { parse } from 'csv-parse/sync';
import readWorkbook from 'read-excel-file/node';
import { expect, test } from 'vitest';
import { text } from './cells.ts';
import { csvOf, xlsxOf } from './tables.ts';

test.each(awkwardTexts)('$name stays one text cell in CSV', ({ text: value, shown }) => {
  const csv = csvOf([[value, 'next']]);
  const rows: string[][] = parse(csv, { bom: true, delimiter: [',', ';'] });
  expect(controlsIn(csv)).toEqual([]);
  expect(rows.map((row) => row.map(squeezed))).toEqual([[shown.replace(/^[=+@-]/, "'$&"), 'next']]);
});

test('every awkward text stays a text cell in Excel', async () => {
  const file = await xlsxOf([{ sheet: 'Texts', data: awkwardTexts.map((row) => [text(row.text)]) }]);
  const [sheet] = await readWorkbook(Buffer.from(file));
  // A formula has no cached value here, so it would be read as an empty cell.
  const cells = sheet?.data.map(([cell]) => String(cell)) ?? [];
  expect(controlsIn(cells.join(''))).toEqual([]);
  // The writer drops U+FFFD.
  expect(cells.map(squeezed)).toEqual(awkwardTexts.map(({ shown }) => shown.replace('\ufffd', '')));
});
