import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { draftSheets } from '@perennial/domain/delivery/migration/draft/sheets';
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { expect, onTestFinished, test } from 'vitest';
import { fileSource } from './source.ts';

/** Drafts from the first export, and reads the last. Lines are separated by `/`. With `merged`, it is a workbook. */
const read = async (exports: string[], merged?: string[]) => {
  const folder = mkdtempSync(join(tmpdir(), 'report-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const put = (text = ''): void => {
    const sheets = { s: sheetOf(text.split('/').map((line) => line.split(',').map((cell) => cell || null))) };
    const layout = merged?.map((ref) => `<mergeCell ref="${ref}"/>`).join('');
    writeFileSync(
      join(folder, merged ? 't.xlsx' : 't.csv'),
      merged ? xlsxOf({ sheets, layout }) : text.replaceAll('/', '\n'),
    );
  };
  put(exports[0]);
  const drafted = draftSheets((await (await fileSource({ folder, drafting: true })).introspect()).tables);
  put(exports.at(-1));
  const source = await fileSource({ folder, ...drafted });
  const [table] = (await source.introspect()).tables;
  const spec = { table: 't', columns: table?.columns.map(({ name }) => name) ?? [], key: [] };
  const lines = [spec.columns.join()];
  for await (const batch of source.read(spec, {}, new AbortController().signal))
    batch.each((row) => void lines.push(row.join()));
  expect(await source.count(spec)).toBe(BigInt(lines.length - 1));
  return {
    text: lines.join('/'),
    unit: table?.sheet?.units?.[0].factor,
    wrong: table?.sheet?.wrongTotals.map(({ row }) => row) ?? [],
  };
};

const plain = '仓库,名称,数量/甲,导丝,1/甲,球囊,2/乙,导管,4';

test.each([
  `库存表//单位：示例,,期间：2026-12/${plain}/合　计：,,7//制表人：张三,,审核：李四`,
  `库存表/单位：,示例/${plain}/制表人：,张三`,
  '仓库,名称,期末/,,数量/甲,导丝,1/甲,球囊,2/乙,导管,4',
  '仓库,名称,数量/甲,导丝,1/甲,球囊,2/甲,小计,3/乙,导管,4/乙(小计),,4/总计,3,7',
  '仓库,名称,数量/甲,导丝,1/甲,球囊,2/甲 汇总,,3/仓库,名称,数量/乙,导管,4',
  '仓库,名称,数量/合计,,7/甲,导丝,1/甲,球囊,2/乙,导管,4',
  `${plain}/,,7`,
  `${plain}/,,/,,`,
  `${plain}/库存合计,,7.0000000000000009`,
])('only the data is read of %s', async (text) => {
  for (const merged of [undefined, []])
    expect(await read([text], merged)).toEqual({ text: plain, wrong: [] });
});

test.each([
  '名称,应收/甲,1/乙,2/合计医疗,3',
  '编码,名称,应收/,甲,暂无/2,乙,2',
  '名称,地区,应收/甲,沪,1/乙,京,2/合计医疗,,3',
  '编码,名称,应收/1,甲,1/2,乙,2/3,合计,3',
  '名称,地区,应收/甲,沪,1/*ST医疗,,/Printed labels,,',
  '名称,地区,应收/甲,沪,1/审核,,',
  '名称,单号,应收/甲,260101,500/乙,260102,500/,260103,1000/丙,260104,70',
  'name,owed/Ada,1/Bo,2/Acme Total,9',
])('every row is data in %s', async (text) => {
  expect(await read([text])).toEqual({ text, wrong: [] });
});

test('the settings fit a longer export, whose wrong totals are found', async () => {
  expect(await read([`${plain}/合计,,7`, `${plain}/小计,,7/丙,支架,5/小计,,6/合计,,7`], [])).toEqual({
    text: `${plain}/丙,支架,5`,
    wrong: [7, 8],
  });
  expect((await read([`${plain}/库存合计,,8`])).wrong).toEqual([5]);
  expect((await read(['序号,名称,单位,数量/1,甲,支,1/2,合计,,3'])).wrong).toEqual([3]);
});

test('thousands of wrong totals are found without comparing each with every earlier one exactly', async () => {
  const groups = Array.from({ length: 3_000 }, (_, i) => `甲,导丝${i},2/甲,小计,0.5`).join('/');
  const { text, wrong } = await read([`仓库,名称,数量/${groups}/乙,导管,4/合计,,6004`]);
  expect([text.split('/').length, wrong.slice(0, 2)]).toEqual([3_002, [3, 5]]);
});

test('repeated headings get their group, and a merged amount counts once', async () => {
  const text = '单号,期初,,期末,/,数量,金额,数量,运费/A,1,2,3,9/,1,2,3,/合计,2,4,6,9';
  expect(await read([text], ['A1:A2', 'B1:C1', 'D1:E1', 'A3:A4', 'E3:E4'])).toEqual({
    text: '单号,期初_数量,金额,期末_数量,运费/A,1,2,3,9/A,1,2,3,',
    wrong: [],
  });
});

test('a narrow sheet has its total found, with negative amounts in brackets and a unit in its title', async () => {
  const text = '账户,余额/甲,100/乙,(300)/丙,850';
  expect(await read([`单位：万元/${text}/银行存款合计,650`])).toEqual({ text, unit: '10000', wrong: [] });
  expect((await read([`${text}/银行存款合计,651`])).wrong).toEqual([5]);
});

test('a merged number under an unknown heading counts once, and a merged year is filled in', async () => {
  expect((await read(['合同,年度,质保/甲,2026,5000/乙,,'], ['B2:B3', 'C2:C3'])).text).toBe(
    '合同,年度,质保/甲,2026,5000/乙,2026,',
  );
});

test('codes with stray spaces, and numbers that Excel has cut, are found with their rows', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'report-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const texts = sheetOf([
    ['编码', '银行账号'],
    ['E1', '6222021102003450000'],
    ['E1\u3000', '1'],
  ]);
  const numeric = '<row r="4"><c r="B4" t="n"><v>6.22202110200345E+18</v></c></row>';
  writeFileSync(join(folder, 'a.xlsx'), xlsxOf({ sheets: { s: texts + numeric } }));
  writeFileSync(join(folder, 'b.csv'), '编码,银行账号\nE1,6.22202E+18\n');
  const { tables } = await (await fileSource({ folder })).introspect();
  expect(tables.map(({ sheet }) => sheet.doubts)).toEqual([
    [
      { kind: 'cut', column: '银行账号', letter: 'B', rows: [4], example: '6222021102003450000' },
      { kind: 'spaces', column: '编码', letter: 'A', rows: [3], example: 'E1' },
    ],
    [{ kind: 'cut', column: '银行账号', letter: 'B', rows: [2], example: '6.22202E+18' }],
  ]);
});
