import { localize } from '@perennial/messages/localize';
import { evidenceIn, matchesCode } from '@perennial/messages/message';
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareResults } from './compare.ts';
import { readResultFile } from './read.ts';

type Content = string | Uint8Array;
const read = (content: Content, name = 'stock.csv') => readResultFile({ bytes: Buffer.from(content), name });
const compare = async (before: Content, after: Content) =>
  compareResults('stock', await read(before), await read(after));
const lines = (...all: string[]): string => `${all.join('\r\n')}\r\n`;

const cell = (value: string | number | Date): string => {
  if (value instanceof Date) return `<c s="1"><v>${value.getTime() / 86_400_000 + 25_569}</v></c>`;
  return typeof value === 'number'
    ? `<c><v>${value}</v></c>`
    : `<c t="inlineStr"><is><t>${value}</t></is></c>`;
};
const excel = (...rows: (string | number | Date)[][]): Uint8Array =>
  xlsxOf({
    sheets: { Sheet1: rows.map((row) => `<row>${row.map(cell).join('')}</row>`).join(''), Sheet2: '' },
    styles: '<cellXfs><xf numFmtId="0"/><xf numFmtId="47"/></cellXfs>',
  });
const gbk = (text: string): Uint8Array =>
  Buffer.from(
    text.replaceAll('导管', '\xb5\xbc\xb9\xdc').replace('行受影响', '\xd0\xd0\xca\xdc\xd3\xb0\xcf\xec'),
    'latin1',
  );

type Stock = [lot: string, name: string, qty: string];
const header: Stock = ['lot', 'name', 'qty'];
const dashes = '------ -------------- --------';
const padded = ([lot, name, qty]: Stock): string => `${lot.padEnd(6)} ${name.padEnd(14)} ${qty}`;
const formats: Record<string, (rows: Stock[]) => Content> = {
  'grid as CSV': (rows) => `\uFEFF${lines(...rows.map((row) => row.join(',')))}`,
  'grid with headers in GBK': (rows) => gbk(lines(...[header, ...rows].map((row) => row.join(',')))),
  'quoted CSV': (rows) =>
    lines(...rows.map((row) => row.map((one) => `"${one.replaceAll('"', '""')}"`).join(','))),
  'tabs in UTF-16': (rows) => Buffer.from(`\uFEFF${lines(...rows.map((row) => row.join('\t')))}`, 'utf16le'),
  'rpt': (rows) =>
    lines(
      padded(header),
      dashes,
      ...rows.map(padded),
      '',
      `(${rows.length} rows affected)`,
      '',
      '',
      'Completion time: 2026-03-01T10:00:00.1234567+08:00',
    ),
  'sqlcmd in GBK': (rows) =>
    gbk(
      lines(
        "Changed database context to 'erp'.",
        padded(header),
        dashes,
        ...rows.map(([lot, name, qty]) =>
          padded([lot, name, qty.replace(/^0/, '').padStart(8)]).replace('导管  ', '导管'),
        ),
        '',
        `(${rows.length} 行受影响)`,
      ),
    ),
  'sqlcmd -W -s,': (rows) => lines('lot,name,qty', '---,----,---', ...rows.map((row) => row.join(','))),
  'Excel': (rows) => excel(header, ...rows.map(([lot, name, qty]) => [lot, name, Number(qty)])),
};
const first: Stock = ['007', '导管', '20.00'];
const others: Stock[] = [
  ['A-2', 'Tube, 5" long', '0.50'],
  ['A-3', 'NULL', '-3.00'],
  ['A-3', 'NULL', '-3.00'],
];
const stock = [first, ...others];
const changes: Record<string, Stock[]> = {
  'quantity': [['007', '导管', '21.00'], ...others],
  'leading zeros': [['7', '导管', '20.00'], ...others],
  'NULL to empty': stock.with(3, ['A-3', '', '-3.00']),
  'lost first row': others,
  'lost duplicate': stock.slice(0, -1),
};

test.each(Object.entries(formats))(
  '%s equals every other format, unless the data changed',
  async (_, save) => {
    expect((await read(save(stock))).rowCount).toBe(4);
    for (const [name, other] of Object.entries(formats)) {
      const same = await compare(save(stock), other(stock.toReversed()));
      expect(same.verdict, `${name}: ${same.evidence}`).toBe('passed');
      for (const [change, rows] of Object.entries(changes)) {
        const result = await compare(save(stock), other(rows));
        expect(result.verdict, `${name}: ${change}`).toMatch(
          change === 'leading zeros' ? /failed|inconclusive/ : 'failed',
        );
        expect(matchesCode(evidenceIn(result))).toBe(true);
      }
    }
  },
);

test('no lost row passes, whatever the formats', async () => {
  const text = fc.constantFrom('007', '7', 'A', 'lot 1', 'NULL', '', '-', '--', 'a,b', '"', 'a;b');
  const row = fc.tuple(text, text, fc.nat(30).map(String));
  const format = fc.constantFrom(...Object.values(formats));
  await fc.assert(
    fc.property(fc.array(row, { minLength: 2 }), format, format, fc.nat(), async (rows, one, other, at) => {
      expect((await compare(one(rows), other(rows.toSpliced(at % rows.length, 1)))).verdict).not.toBe(
        'passed',
      );
    }),
  );
});

test.each<[string, string, Content, Content]>([
  [
    'an unnamed count',
    'passed',
    lines('', '-----------', '42', '', '(1 行受影响)', '', '完成时间: 2026-03-01T10:00:00.1+08:00'),
    '(无列名)\n42',
  ],
  ['no rows', 'passed', lines('lot qty', '--- ---', '', '(0 rows affected)'), 'lot,qty'],
  [
    'a header that the other file confirms',
    'passed',
    lines('who  role', '---- ----', 'li   qa'),
    'who,role\nli,qa',
  ],
  [
    'a pasted date',
    'passed',
    'A,2026-03-01 08:30:00.120',
    excel(['A', new Date('2026-03-01T08:30:00.120Z')]),
  ],
  ['a grid pasted in column B', 'passed', 'A,1', excel(['', 'A', 1])],
  ['an empty last column', 'passed', 'A,1,', excel(['A', 1])],
  ['digits beyond a double', 'failed', 'A,9007199254740992', 'A,9007199254740993'],
  ['leading zeros in text', 'failed', '007,1', '7,1'],
  ['a lost first row with NULL', 'failed', 'Total,NULL\nB,1', 'B,1'],
  ['leading zeros in Excel', 'inconclusive', '007,1', excel([7, 1])],
  ['a first row of words', 'inconclusive', 'li,qa\nwu,admin', 'wu,admin'],
  ['a code above numeric codes', 'inconclusive', 'LOT-A\n1001\n1002', '1001\n1002'],
  ['a word above numbers', 'inconclusive', 'Item A,unknown\nItem B,2', 'Item B,2'],
  ['swapped headers', 'inconclusive', 'qty,price\n1,2', 'price,qty\n1,2'],
  ['a trailing zero in the same format', 'inconclusive', 'A,1.10', 'A,1.1'],
  ['versions in Excel', 'inconclusive', 'A,1.10\nB,1.1', excel(['A', 1.1], ['B', 1.1])],
  ['a CSV file that Excel saved again', 'inconclusive', 'A,1250.50,2026-03-01', 'A,"1,250.5",3/1/2026'],
  ['another query', 'inconclusive', 'A,1', 'B,2,3'],
  ['a lost empty value', 'inconclusive', '1\n\n2', '1\n2'],
  ['a moved comma', 'inconclusive', '"a,b",c', 'a,"b,c"'],
  [
    'quantities swapped after a line break',
    'inconclusive',
    'A,x\ny,1\nB,x\ny,2\nC,z,3',
    'A,x\ny,2\nB,x\ny,1\nC,z,3',
  ],
])('%s: %s', async (_, verdict, one, other) => {
  expect(await compare(one, other)).toMatchObject({ verdict });
  expect(await compare(other, one)).toMatchObject({ verdict });
});

test('the evidence lists changed rows and the row taken as a header; the summary has neither', async () => {
  const { evidence, summary } = await compare('lot,qty\nA,20\nB,1', 'B,1\nA,21');
  expect(evidence).toContain('- ["A","20"]\n+ ["A","21"]');
  expect(evidence).toContain('not counted as data: ["lot","qty"]');
  expect(summary).not.toContain('[');
});

test.each<[string, Content]>([
  ['empty', '\uFEFF\r\n'],
  ['empty', 'Commands completed successfully.'],
  ['empty', excel()],
  ['notResult', 'SELECT lot, qty\nFROM stock'],
  ['encoding', Uint8Array.of(0x89, 0x50, 0, 0xff)],
  ['queryFailed', lines('A,1', 'Msg 8134, Level 16, State 1, Line 1', 'Divide by zero error encountered.')],
  ['queryFailed', excel(['消息 208，级别 16，状态 1，第 1 行'])],
  [
    'severalSets',
    lines('a', '----', '1', '', '(1 row affected)', '', 'b', '----', '2', '', '(1 row affected)'),
  ],
  ['severalSets', lines('a', '----', '1', '', 'b', '--------', '2')],
  ['severalSheets', xlsxOf({ sheets: { before: sheetOf([['1']]), after: sheetOf([['2']]) } })],
  ['countMismatch', lines('a', '----', '1', '', '(2 rows affected)')],
  ['truncated', lines('a', '-'.repeat(256), 'x'.repeat(256))],
  ['lostDigits', excel([1234567890123450])],
  ['lostDigits', 'A,6.90123E+12'],
  ['cellError', xlsxOf({ sheets: { a: '<row><c t="e"><v>#NAME?</v></c></row>' } })],
  ['tooLarge', '1\n'.repeat(50_001)],
  ['tooLarge', ','.repeat(1_000_001)],
])('refuses a file in both languages: %s (%#)', async (code, content) => {
  const { fault } = await read(content).catch((error) => error);
  expect([fault.code, localize(fault, 'zh-CN')]).toEqual([code, expect.stringMatching(/请/)]);
});
