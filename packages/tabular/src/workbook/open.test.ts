import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { TableError } from '../error.ts';
import { type Parts, sheetOf, xlsxOf } from '../testing/workbook.ts';
import { type ArchiveLimits, uploadLimits } from './archive.ts';
import { storedText } from './cell.ts';
import { openWorkbook } from './open.ts';

const read = async (bytes: Uint8Array, limits?: ArchiveLimits) => {
  const sheets = await openWorkbook(bytes, limits);
  return Promise.all(
    sheets.map(async (sheet) =>
      (await Array.fromAsync(sheet.rows()))
        .flat()
        .map(({ cells }) => Array.from(cells, (cell) => (cell ? storedText(cell) : null))),
    ),
  );
};
const cellsOf = (parts: Parts) => read(xlsxOf(parts));

test('shared, rich, phonetic and escaped texts, truth, dates, cells left out, rows left out', async () => {
  const [rows] = await cellsOf({
    strings:
      '<si><t>无菌 &amp; 包</t></si><si><r><t>ri</t></r><r><t>ch</t></r><rPh><t>x</t></rPh></si><si><t>a_x000D_b</t></si>',
    styles:
      '<numFmts><numFmt numFmtId="164" formatCode="yyyy-mm-dd"/></numFmts><cellStyleXfs><xf numFmtId="14"/></cellStyleXfs><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="22"/></cellXfs>',
    sheets: {
      s: `<row r="2"><c r="A2" t="s"><v>0</v></c><c r="B2" t="s"><v>1</v></c><c r="D2" t="s"><v>2</v></c></row>
        <row r="3"/><row r="5"><c r="A5" t="b"><v>1</v></c><c r="B5" s="1"><v>46110</v></c><c r="C5" s="2"><v>46110.5</v></c>
        <c r="D5" s="0"><v>46110</v></c><c r="AA5" t="str"><f>1+1</f><v>two</v></c><c r="AB5" s="1"/></row>`,
    },
  });
  expect(rows?.[0]).toEqual(['无菌 & 包', 'rich', null, 'a\rb']);
  expect(rows?.[1]?.filter((cell) => cell !== null)).toEqual([
    'TRUE',
    '2026-03-29',
    '2026-03-29 12:00:00',
    '46110',
    'two',
  ]);
  expect(rows?.[1]?.[26]).toBe('two');
});

test('old files of the Mac count from 1904', async () => {
  const styles = '<cellXfs><xf numFmtId="14"/></cellXfs>';
  const sheets = { s: '<row r="1"><c r="A1" s="0"><v>1</v></c></row>' };
  expect(await cellsOf({ styles, sheets, properties: '<workbookPr date1904="1"/>' })).toEqual([
    [['1904-01-02']],
  ]);
});

test.each([
  ['yyyy&quot;年&quot;m&quot;月&quot;d&quot;日&quot;', '1900-01-01 12:00:00'],
  ['[h]:mm', '36:00:00'],
  ['#,##0 &quot;days&quot;', '1.5'],
  ['[Red]0.00', '1.5'],
  ['[$-804]@', '1.5'],
  ['G/通用格式', '1.5'],
])('1.5 in the format %s is stored as %s', async (code, expected) => {
  const styles = `<numFmts><numFmt numFmtId="164" formatCode="${code}"/></numFmts><cellXfs><xf numFmtId="164"/></cellXfs>`;
  expect(await cellsOf({ styles, sheets: { s: '<row><c><v>1.5</v></c></row>' } })).toEqual([[[expected]]]);
});

const good = xlsxOf({ sheets: { s: sheetOf([['x'.repeat(2_000)]]) } });

test.each<[string, Uint8Array, Partial<ArchiveLimits>]>([
  ['not an .xlsx', Buffer.from('a,b\n'), {}],
  ['not an .xlsx', zipSync({ 'a.xml': Buffer.from('<a/>') }), {}],
  ['old .xls', Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0), {}],
  ['damaged', good.subarray(0, 200), {}],
  ['is cut off', zipSync({ 'xl/workbook.xml': Buffer.from('<workbook><sheets>') }), {}],
  ['nested too deeply', xlsxOf({ sheets: { s: '<a>'.repeat(200) } }), {}],
  ['missing shared string 7', xlsxOf({ sheets: { s: '<row><c t="s"><v>7</v></c></row>' } }), {}],
  ['unpacks to more than', good, { totalBytes: 2_000 }],
  ['10 times its packed size', good, { ratio: 10, ratioFromBytes: 1_000 }],
  ['the limit is 4', good, { entries: 4 }],
])('a workbook is refused: %s', (message, bytes, limits) =>
  expect(read(bytes, { ...uploadLimits, ...limits })).rejects.toThrow(message),
);

test('a workbook with any one byte changed is read or refused, and never fails otherwise', async () => {
  for (let at = 0; at < good.length; at += 3) {
    const outcome = await read(good.with(at, (good[at] ?? 0) ^ 0xff)).catch((error: unknown) => error);
    expect(Array.isArray(outcome) || outcome instanceof TableError, `${at}: ${outcome}`).toBe(true);
  }
});

test('formatted cells without a value hardly count towards the limit of a sheet’s size', async () => {
  const limits = { ...uploadLimits, totalBytes: 100_000 };
  const count = async (cell) => {
    const rows = Array.from(
      { length: 5_000 },
      (_, i) => `<row r="${i + 2}"><c r="A${i + 2}" s="1"${cell}</row>`,
    );
    const [sheet] = await openWorkbook(xlsxOf({ sheets: { s: sheetOf([['id']]) + rows.join('') } }), limits);
    return (await Array.fromAsync(sheet.rows())).flat().length;
  };
  expect(await count('/>')).toBe(1);
  await expect(count('><v>1</v></c>')).rejects.toThrow('unpacks to more than');
});
