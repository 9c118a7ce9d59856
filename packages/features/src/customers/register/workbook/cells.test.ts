/** A ledger's cells are read as their author saw them, or the import names them. */
import { minorUnits } from '@perennial/messages/format/money';
import { randomSheets, styledWorkbook } from '@perennial/tabular/testing/random-sheet';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { collectFindings } from './findings.ts';
import { settleMergedAmounts } from './merged-amounts.ts';
import { readRows } from './read.ts';
import { readAmount, shareIn } from './read-amount.ts';
import { readDate } from './read-term.ts';

const read = async (bytes, options = {}, column = 'fee') => {
  const { sheets, struck, headingAt } = await readRows(bytes, options);
  const reading = { ...options, ...collectFindings(headingAt, false) };
  if (!options.struck && struck.length > 0) throw new Error(`struck: ${struck}`);
  settleMergedAmounts(sheets.flat(), reading);
  const rows = sheets.flat().map((row) => {
    const { amount, currency } = readAmount(row, column, reading) ?? {};
    return { sum: amount && amount / minorUnits(currency), currency, date: readDate(row, 'from', reading) };
  });
  reading.check();
  return rows;
};

test('a ledger is read to exactly its amounts, or stopped at the right cell', async () =>
  await fc.assert(
    fc.property(randomSheets(['客户', '开始日期', '年费']), async ({ bytes, rows, doubtful }) => {
      if (doubtful) await expect(read(bytes)).rejects.toThrow(doubtful);
      else expect(await read(bytes)).toEqual(rows);
    }),
    { seed: 96, numRuns: 300 },
  ));

const sums = async (...given) => (await read(...given)).map(({ sum }) => sum);

test('a merged amount is asked about only if its rows are several contracts or payments', async () => {
  const merged = (heading, first, second) =>
    styledWorkbook(
      [
        ['客户', heading, '已收'],
        ['甲', first, { number: 500 }],
        [null, second, null],
      ],
      { merged: ['A2:A3', 'C2:C3'] },
    );
  expect(await sums(merged('站点', '一厂', '二厂'), {}, 'paid')).toEqual([500, 500]);
  const payments = merged('收款日期', '2026-03-01', '2026-04-01');
  await expect(read(payments, {}, 'paid')).rejects.toThrow('C2:C3');
  expect(await sums(payments, { mergedAmount: 'once' }, 'paid')).toEqual([500, undefined]);
  expect(await sums(payments, { mergedAmount: 'each' }, 'paid')).toEqual([500, 500]);
});

test('one answer settles all struck rows, but a struck name alone cannot be left out', async () => {
  const struck = (text) => ({ text, font: 'struck' });
  const withRows = (...rows) => styledWorkbook([['客户', '年费'], ['甲', '1万'], ...rows]);
  const file = withRows([struck('乙'), struck('2万')], [struck('丙'), struck('3万')]);
  expect(await sums(file, { struck: 'omit' })).toEqual([10_000]);
  expect(await sums(file, { struck: 'keep' })).toEqual([10_000, 20_000, 30_000]);
  await expect(read(withRows([struck('乙'), '2万']), { struck: 'omit' })).rejects.toThrow('A3');
});

test('a tick means paid and a cross unpaid, in any font', async () => {
  const marks = [{ text: 'ü', font: 'pictures' }, '√', { text: 'û', font: 'pictures' }, '×'];
  const { sheets } = await readRows(
    styledWorkbook([['客户', '是否付清'], ...marks.map((mark) => ['甲', mark])]),
    {},
  );
  expect(sheets.flat().map(({ values }) => shareIn(values.paidState))).toEqual([1, 1, 0, 0]);
});

test('a currency that cannot be told, a repeated amount column and a web page are refused', async () => {
  const dollars = styledWorkbook([
    ['客户', '年费'],
    ['甲', { number: 5_000, format: '[$$-80A]#,##0' }],
  ]);
  await expect(read(dollars)).rejects.toThrow(/currency.*B2/);
  await expect(read(Buffer.from('客户,年费,已开票,已开票\n甲,5万,1,2'))).rejects.toThrow('Columns 3 and 4');
  await expect(read(Buffer.from('<html><head></head><table><tr><td>客户'))).rejects.toThrow(
    'save it as .xlsx',
  );
});

test.each([
  [['年费', '折后年费'], ['50000', '40000'], ['折后年费']],
  [['年费（不含税）', '税率', '价税合计'], ['50000', '6%', '53000'], ['价税合计']],
  [['年费', '第一期回款', '第二期回款'], ['50000', '20000', ''], ['第一期回款']],
  [['年费', '价税合计', '已收', '第一期回款', '应收款'], ['50000', '50000', '1', '1', '5'], []],
])('unknown columns that change a debt are named: %j', async (headings, cells, named) => {
  const { otherAmounts } = await readRows(
    styledWorkbook([
      ['客户', ...headings],
      ['甲', ...cells],
    ]),
    {},
  );
  expect(otherAmounts).toEqual(named);
});

test('sections and their subtotals are no customers', async () => {
  const lines = [
    ['客户', '年费', '是否付款'],
    ['一、华东区'],
    ['甲', '50000', '否'],
    ['华东区小计', '50000'],
  ];
  const { sheets } = await readRows(styledWorkbook(lines), {});
  expect(sheets.flat().map(({ values }) => [values.customer, shareIn(values.paidState)])).toEqual([
    ['甲', 0],
  ]);
});
