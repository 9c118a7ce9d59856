/** Writes workbooks from known amounts, in the ways that people format them. It shares no code with the reader. */
import * as fc from 'fast-check';
import { xlsxOf } from './workbook.ts';

const escaped = (text) => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');

const fonts = { plain: '<name val="宋体"/>', struck: '<strike/>', pictures: '<name val="Wingdings"/>' };

/** A cell is a text, or has a `number`, a `text` or `runs`, and perhaps a `format`, a `font` and a `formula`. */
export const styledWorkbook = (rows, { merged = [], since1904 = false, isUncalculated = false } = {}) => {
  const styles = [{}];
  const cellXml = (given, reference) => {
    const {
      number,
      text,
      runs = [{ text }],
      formula,
      ...style
    } = typeof given === 'string' ? { text: given } : given;
    const head = `<c r="${reference}" s="${styles.push(style) - 1}"`;
    if (number !== undefined) return `${head}>${formula ? `<f>${formula}</f>` : ''}<v>${number}</v></c>`;
    const parts = runs.map(
      (run) => `<r>${run.isStruck ? '<rPr><strike/></rPr>' : ''}<t>${escaped(run.text)}</t></r>`,
    );
    return `${head} t="inlineStr"><is>${parts.join('')}</is></c>`;
  };
  const sheet = rows.map((cells, r) => {
    const xml = cells.map((cell, c) => (cell === null ? '' : cellXml(cell, `${'ABCDEFGH'[c]}${r + 1}`)));
    return `<row r="${r + 1}">${xml.join('')}</row>`;
  });
  const formats = styles.map(
    ({ format = 'General' }, i) => `<numFmt numFmtId="${164 + i}" formatCode="${escaped(format)}"/>`,
  );
  const cellStyles = styles.map(
    ({ font = 'plain' }, i) => `<xf numFmtId="${164 + i}" fontId="${Object.keys(fonts).indexOf(font)}"/>`,
  );
  const fontList = Object.values(fonts).map((one) => `<font>${one}</font>`);
  return xlsxOf({
    sheets: { Sheet1: sheet.join('') },
    styles: `<numFmts>${formats.join('')}</numFmts><fonts>${fontList.join('')}</fonts><cellXfs>${cellStyles.join('')}</cellXfs>`,
    properties: `<workbookPr date1904="${+since1904}"/><calcPr fullCalcOnLoad="${+isUncalculated}"/>`,
    layout: `<mergeCells>${merged.map((range) => `<mergeCell ref="${range}"/>`).join('')}</mergeCells>`,
  });
};

const plainFormats = [
  'General',
  '0',
  '#,##0.00',
  '_ ¥* #,##0.00_ ;_ ¥* -#,##0.00_ ;_ ¥* "-"??_ ;_ @_ ',
  '[$¥-804]#,##0.00',
  '[$-407]#,##0.00',
  '[Red]0.0',
];

/** By the factor that they divide by. */
const scalingFormats = { 1000: ['#,##0,', '0.0,', '0\\.000'], 10000: ['0\\.0,', '0!.0,', '0"."0000'] };

/** Each with the factor of the stored number. */
const unitFormats = [
  ['0.0"万"', 10_000],
  ['0"萬"', 10_000],
  ['General"万元"', 10_000],
  ['#,##0"千元"', 1_000],
  ['0.00"元"', 1],
  ['0!.0,"万"', 1],
  ['0\\.0000"万元"', 1],
  ['0.0,"千元"', 1],
];

const foreignFormats = [
  ['[$HK$-C04]#,##0.00', 'HKD'],
  ['"NT$"#,##0', 'TWD'],
  ['[$USD] #,##0', 'USD'],
  ['#,##0.00\\ [$€-407]', 'EUR'],
  ['#,##0"美元"', 'USD'],
  ['[$¥-411]#,##0', 'JPY'],
  ['[$$-1004]#,##0', 'SGD'],
];

/** Ways to write `sum` in a column whose unit is `factor`. */
const clearCells = (sum, factor) => [
  ...plainFormats.map((format) => ({ cell: { number: sum / factor, format } })),
  ...(scalingFormats[factor] ?? Object.values(scalingFormats).flat()).map((format) => ({
    cell: { number: sum, format },
  })),
  ...unitFormats.map(([format, stored]) => ({ cell: { number: sum / stored, format } })),
  { cell: { text: `${sum / factor}` } },
  { cell: { runs: [{ text: '6', isStruck: true }, { text: `${sum / factor}` }] } },
  ...(factor === 1
    ? foreignFormats.map(([format, currency]) => ({ cell: { number: sum, format }, currency }))
    : []),
];

const doubtfulCells = (sum, factor) => [
  { number: sum / factor, font: 'struck' },
  { number: sum, format: '0,"万"' },
  { text: 'Z', font: 'pictures' },
  { number: 0, formula: '1+1' },
];

const units = [
  { factor: 1, heading: '' },
  { factor: 1, heading: '(元)' },
  { factor: 10_000, heading: '（万元）' },
  { factor: 1_000, heading: '(千元)' },
  { factor: 10_000, heading: '', title: '单位：万元' },
];

const dayMs = 86_400_000;

/**
 * A sheet with a name, a date and an amount in each row. `doubtful` is the cell that cannot be read in only one way, if
 * there is one. `sums` are in whole units of their currency.
 */
export const randomSheets = (headings, { foreign = true } = {}) =>
  fc
    .record({
      unit: fc.constantFrom(...units),
      since1904: fc.boolean(),
      rows: fc.array(
        fc.record({
          sum: fc.integer({ min: 10, max: 9_999 }),
          way: fc.nat(),
          day: fc.nat(700),
          hasFormat: fc.boolean(),
        }),
        { minLength: 2, maxLength: 6 },
      ),
      doubt: fc.option(fc.nat(4), { freq: 2 }),
    })
    .map(({ unit: { factor, heading, title }, since1904, rows, doubt }) => {
      const top = [...(title ? [[title]] : []), [headings[0], headings[1], headings[2] + heading]];
      const body = rows.map(({ sum: hundreds, way, day, hasFormat }, i) => {
        const [sum, at] = [hundreds * 100, Date.UTC(2026, 0, 1 + day)];
        const ways = clearCells(sum, factor).filter(({ currency }) => foreign || !currency);
        const { cell, currency = 'CNY' } = ways[way % ways.length];
        const serial = (at - (since1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30))) / dayMs;
        const date = { number: serial, ...((hasFormat || !foreign) && { format: 'yyyy"年"m"月"d"日"' }) };
        return {
          cells: [`客户${'甲乙丙丁戊己'[i]}`, date, cell],
          sum,
          currency,
          date: new Date(at).toISOString().slice(0, 10),
        };
      });
      const first = top.length + 1;
      const isMerged = doubt === 4;
      if (isMerged) body[1].cells[2] = null;
      else if (doubt !== null) body[0].cells[2] = doubtfulCells(body[0].sum, factor)[doubt];
      const options = {
        since1904,
        isUncalculated: doubt === 3,
        merged: isMerged ? [`C${first}:C${first + 1}`] : [],
      };
      return {
        bytes: styledWorkbook([...top, ...body.map(({ cells }) => cells)], options),
        rows: body.map(({ cells: _, ...known }) => known),
        factor,
        isMerged,
        doubtful: doubt === null ? undefined : `C${first}`,
      };
    });
