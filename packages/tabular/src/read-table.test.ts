import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readTable, type TableOptions } from './read-table.ts';
import { sheetOf, xlsxOf } from './testing/workbook.ts';

type Column = 'id' | 'name' | 'at';

const read = (file: string | Uint8Array, options: Partial<TableOptions<Column>> = {}) =>
  readTable<Column>(Buffer.from(file), {
    headings: { id: ['编号'], name: ['姓名'], at: [] },
    required: ['id'],
    dateColumns: ['at'],
    maxRows: 5,
    ...options,
  });
const valuesOf = async (...args: Parameters<typeof read>) =>
  (await read(...args)).rows.map(({ values }) => values);
const notesOf = async (...args: Parameters<typeof read>) =>
  (await read(...args)).notes.map(({ message }) => message);

test.each<[string, string | Uint8Array, string[]]>([
  ['semicolons', 'id;name\r\n1;张三\r\n', []],
  ['a declared separator', 'sep=|\nid|name\n1|张三', []],
  ['old Mac line ends and spaces', ' id , "name" \r\r1 , 张三\r,\r', []],
  ['full-width punctuation', '编号，姓名（必填）\n1，张三\n', []],
  ['other case and order', 'NAME,ID*\n张三,1\n', []],
  ['UTF-16 with tabs', Buffer.from('\uFEFFid\tname\r\n1\t张三\r\n', 'utf16le'), []],
  ['big-endian UTF-16 without a mark', Buffer.from('id,name\n1,张三\n', 'utf16le').swap16(), []],
  ['GBK', Buffer.from('id,name\n1,\xd5\xc5\xc8\xfd\n', 'latin1'), []],
  [
    'a title with commas',
    'People, 2026\n\nid;name\n1;张三\n',
    ['The title above the header was ignored: line 1.'],
  ],
  ['a total', 'id,name\n1,张三\n合计：,1人\n', ['Totals were ignored: line 3.']],
  ['an extra column', '序号,id,name\n1,1,张三\n', ['The unknown column "序号" was ignored.']],
  [
    'headings that every object has',
    'id,name,__proto__\n1,张三,x\n',
    ['The unknown column "__proto__" was ignored.'],
  ],
  ['row numbers', ',id,name\n0,1,张三\n', ['The row numbers in column 1 were ignored.']],
  [
    'a second header and a signature',
    'id,name\nid,name\n1,张三\n制表人：李四,\n',
    ['Comments and repeated headers were ignored: lines 2, 4.'],
  ],
])('%s gives the clean result', async (_, file, notes) => {
  expect(await valuesOf(file)).toEqual([{ id: '1', name: '张三' }]);
  expect(await notesOf(file)).toEqual(notes);
});

test('a company named Total is data', async () => {
  expect(await valuesOf('id,name\ntotal,Total SA\n')).toEqual([{ id: 'total', name: 'Total SA' }]);
});

test('lines are counted through quoted line ends and empty lines', async () => {
  const { rows } = await read('id,name\r\n1,"a\r\nb"\r\n\r\n2,5" disk');
  expect(rows.map(({ line, values }) => [line, values.name])).toEqual([
    [2, 'a\r\nb'],
    [5, '5" disk'],
  ]);
});

test('any quoted text is read back', async () =>
  await fc.assert(
    fc.property(fc.string(), async (text) => {
      const name = `x${text}x`;
      expect(await valuesOf(`id,name\n1,"${name.replaceAll('"', '""')}"`)).toEqual([{ id: '1', name }]);
    }),
  ));

test.each<[string, string | Uint8Array, RegExp]>([
  ['Windows-1252 that is valid GBK', Buffer.from('id,name\n1,Jürgen Müller\n', 'latin1'), /--encoding/],
  ['Big5', Buffer.from('id,name\n1,\xb1\x69\xa4\x54\n', 'latin1'), /--encoding/],
  ['GBK that is valid UTF-8', Buffer.from('id,name\n1,\xd6\xa3\xce\xb0\n', 'latin1'), /--encoding/],
  [
    'UTF-8 with a damaged byte',
    Buffer.concat([Buffer.from('id,name\n1,张三李四'), Buffer.of(0xb0, 0xa1)]),
    /--encoding/,
  ],
  ['a stray NUL', 'id,name\n1,ab\0\n2,c\n', /Line 2: The file has a NUL character here\./],
  ['an open quote', 'id,name\n1,"x\ny\n', /Line 2: A quote opens here and is never closed\./],
  ['an unquoted comma', 'id,name\n1,a,b\n', /Line 2: Column 3 has no heading/],
  ['two headings for one column', 'id,编号\n1,2\n', /Columns 1 and 2 are both id/],
  ['no id', 'name\n张三\n', /no column id \/ 编号/],
  ['an error value', 'id,姓名\n1,#N/A\n', /B2 \(姓名\) holds #N\/A/],
  ['a row too many', `id\n${'1\n'.repeat(6)}`, /more than 5 rows/],
  [
    'a formula without a result',
    xlsxOf({ sheets: { s: `${sheetOf([['id']])}<row r="2"><c r="A2"><f>1</f></c></row>` } }),
    /A2 have not been calculated/,
  ],
  ['only a hidden sheet', xlsxOf({ sheets: { s: sheetOf([['id'], ['1']]) }, hidden: ['s'] }), /--sheet/],
])('%s is refused with its cause', (_, file, message) => expect(read(file)).rejects.toThrow(message));

test('the first visible sheet with a header is read, the others are named, and any can be chosen', async () => {
  const people = (id: string) =>
    sheetOf([
      ['id', 'name'],
      [id, 'x'],
    ]);
  const sheets = { old: people('0'), 说明: sheetOf([['请填写']]), a: people('1'), b: people('2'), empty: '' };
  const file = xlsxOf({ sheets, hidden: ['old'] });
  expect(await valuesOf(file)).toMatchObject([{ id: '1' }]);
  expect(await notesOf(file)).toEqual(
    ['old', '说明', 'b'].map((name) => expect.stringContaining(`"${name}" was not read`)),
  );
  expect(await valuesOf(file, { sheet: 'B' })).toMatchObject([{ id: '2' }]);
  await expect(read(file, { sheet: 'c' })).rejects.toThrow('no sheet "c"');
});

test('cells are read as displayed, dates to the second, merged cells for each row; hidden rows are named', async () => {
  const styles =
    '<numFmts><numFmt numFmtId="164" formatCode="00000"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="2"/><xf numFmtId="22"/></cellXfs>';
  const s = `${sheetOf([['id', 'name', 'at']])}
    <row><c s="1"><v>123</v></c><c s="2"><v>12.1</v></c><c s="3"><v>46027.729166666657</v></c></row>
    <row><c><v>1.3800000001E13</v></c></row><row hidden="1"><c><v>3</v></c></row>`;
  const file = xlsxOf({ styles, sheets: { s }, layout: '<mergeCells><mergeCell ref="B2:B3"/></mergeCells>' });
  expect(await valuesOf(file)).toEqual([
    { id: '00123', name: '12.10', at: '2026-01-05 17:30:00' },
    { id: '13800000001000', name: '12.10', at: '' },
  ]);
  expect(await notesOf(file)).toEqual(['Hidden or filtered rows were not read: 4.']);
});

test('a long number keeps its digits if the file has them all', async () => {
  const digits = '6222021234567890123';
  const s = `${sheetOf([['id', 'name']])}<row><c><v>${digits}</v></c></row>`;
  expect(await valuesOf(xlsxOf({ sheets: { s } }))).toMatchObject([{ id: digits }]);
  expect(await valuesOf(`id,name\n${digits},20260105.12345678`)).toEqual([
    { id: digits, name: '20260105.12345678' },
  ]);
});

test('a cut number is noted once where the importer can do without it', async () => {
  expect(await notesOf('id,姓名\n1,6.22202E+18\n2,6.22203E+18', { mayLoseDigits: ['name'] })).toEqual([
    expect.stringMatching(/^Line 2: 姓名: 6\.22202E\+18 has lost digits/),
  ]);
});

test('a space in the last column is nothing, and a value there is named', async () => {
  const withLast = (text) =>
    xlsxOf({
      sheets: {
        s: sheetOf([['id'], ['1']]).replace('</row>', `<c r="XFD1" t="str"><v>${text}</v></c></row>`),
      },
    });
  expect(await valuesOf(withLast(' '))).toEqual([{ id: '1' }]);
  await expect(read(withLast('x'))).rejects.toThrow('XFD1');
});

test('a merged cell applies to its visible rows, although its own is hidden', async () => {
  const rows = sheetOf([['id', 'name'], ['1', '张三'], ['2']]).replace('r="2"', 'r="2" hidden="1"');
  const file = xlsxOf({ sheets: { s: rows }, layout: '<mergeCell ref="B2:B3"/>' });
  expect(await valuesOf(file)).toEqual([{ id: '2', name: '张三' }]);
});

test('other work runs while a padded CSV file is read', async () => {
  let turns = 0;
  const reading = read(['id', '1', '2'].map((id) => id + ','.repeat(100_000)).join('\n'));
  let isDone = false;
  void reading.finally(() => (isDone = true));
  for (; !isDone; turns += 1) await new Promise(setImmediate);
  expect([(await reading).rows.length, turns > 5]).toEqual([2, true]);
});

test.each(['张伟', '王芳', '李娜', '陈静'])(
  'the GBK name %s among English headings needs no option',
  async (name) => {
    const gbk = {
      张伟: '\xd5\xc5\xce\xb0',
      王芳: '\xcd\xf5\xb7\xbc',
      李娜: '\xc0\xee\xc4\xc8',
      陈静: '\xb3\xc2\xbe\xb2',
    };
    const file = Buffer.from(
      `id,name,email\r\nzhang,${gbk[name]},zhang@example.com\r\nli,\xc0\xee\xcb\xc4,li@example.com`,
      'latin1',
    );
    expect((await valuesOf(file))[0].name).toBe(name);
  },
);
