/** The same cells, read by every importer of sheets. */

import { registers } from '@perennial/domain/customers/register/schema';
import { columnMapSchema } from '@perennial/domain/desk/ticket-import/column-map';
import { DomainError, type FieldFault, invalid } from '@perennial/domain/errors';
import { sheetOf, xlsxOf } from '@perennial/tabular/testing/workbook';
import { describe, expect, test } from 'vitest';
import { readHolidayFile } from './contracts/calendar/api/holidays/read.ts';
import { readSheet as readRegister } from './customers/register/api/read-sheet.ts';
import { collectFindings } from './customers/register/workbook/findings.ts';
import { readRows } from './customers/register/workbook/read.ts';
import { readDate } from './customers/register/workbook/read-term.ts';
import { readTableTickets } from './desk/ticket-import/read/read-table.ts';
import { readSheet as readRequirements } from './quality/requirement/sheet/read.ts';
import { readResults } from './quality/training/api/read-results.ts';

/** A string is a text cell. */
type Cell = string | { number: string; style?: number };

type Importer = {
  name: string;
  /** The first column holds a code. The second is validated, and holds a date if `hasDate`. */
  headings: [string, string, ...string[]];
  /** An English heading of the first column. */
  alias: string;
  /** A valid row without its code. */
  rest: string[];
  hasDate: boolean;
  read: (bytes: Uint8Array) => Promise<{ code: unknown; date?: unknown }>;
};

const refuse = (errors: FieldFault[]): void => {
  if (errors.length > 0) throw invalid(errors);
};

const importers: Importer[] = [
  {
    name: 'a register',
    headings: ['编号', '计划日期'],
    alias: 'code',
    rest: ['2028-08-09'],
    hasDate: true,
    read: async (bytes) => {
      const { rows, at, locate } = await readRegister('version-plans', bytes, 'text/csv', {});
      const errors: FieldFault[] = [];
      const patch = rows[0]?.patch(undefined, 'UTC', (field, fault) =>
        errors.push({ path: `${at(0)}/${field}`, ...fault }),
      );
      refuse(errors.map((fault) => locate?.(fault) ?? fault));
      const { id, on } = Object.fromEntries(patch ?? []);
      return { code: id, date: on };
    },
  },
  {
    name: 'a workbook of customers',
    headings: ['合同编号', '到期日', '客户名称'],
    alias: 'contract number',
    rest: ['2028-08-09', '艾克美'],
    hasDate: true,
    read: async (bytes) => {
      const { sheets, headingAt } = await readRows(bytes, {});
      const findings = collectFindings(headingAt);
      const [row] = sheets.flat();
      const date = row && readDate(row, 'to', { ...findings, today: '2028-01-01' });
      findings.check();
      return { code: row?.values.number, date };
    },
  },
  {
    name: 'tickets',
    headings: ['工单编号', '创建时间', '标题', '状态'],
    alias: 'ticket number',
    rest: ['2028-08-09', '打印失败', '已关闭'],
    hasDate: true,
    read: async (bytes) => {
      const options = { map: columnMapSchema.parse({}), hasFiles: false, warn: () => undefined };
      const entries = await Array.fromAsync(readTableTickets(bytes, options));
      refuse(
        entries.flatMap(({ line, errors, locate }) => errors.map((fault) => ({ ...locate?.(fault), line }))),
      );
      const { id, openedAt } = entries[0]?.ticket ?? {};
      return { code: id, date: String(openedAt).slice(0, 10) };
    },
  },
  {
    name: 'requirements',
    headings: ['需求编号', '风险等级', '需求名称', '模块'],
    alias: 'requirement id',
    rest: ['高', '批次追溯', 'inventory'],
    hasDate: false,
    read: async (bytes) => {
      const { requirements, locate } = await readRequirements(bytes, {});
      refuse(locate([]));
      return { code: requirements[0]?.key };
    },
  },
  {
    name: 'training results',
    headings: ['工号', '成绩'],
    alias: 'employee id',
    rest: ['90'],
    hasDate: false,
    read: async (bytes) => {
      const people = ['a-1', '3920'].map((id) => registers.people.parse({ id, name: '王芳' }));
      return { code: (await readResults(bytes, people, {})).results[0]?.person };
    },
  },
  {
    name: 'holidays',
    headings: ['节日名称', '日期', '类型'],
    alias: 'holiday name',
    rest: ['2028-08-09', '放假'],
    hasDate: true,
    read: async (bytes) => {
      const [day] = (await readHolidayFile(bytes, { timeZone: 'UTC' })).days;
      return { code: day?.name, date: day?.date };
    },
  },
];

const dateStyle = 1;
const wholeStyle = 2;
const styles = '<cellXfs><xf numFmtId="0"/><xf numFmtId="14"/><xf numFmtId="1"/></cellXfs>';

const cellXml = (cell: Cell): string =>
  typeof cell === 'string'
    ? `<c t="inlineStr"><is><t xml:space="preserve">${cell}</t></is></c>`
    : `<c s="${cell.style ?? 0}"><f>X1</f><v>${cell.number}</v></c>`;

/** The row is row 5 of the sheet 数据, below a title and empty rows. Another sheet comes first. */
const workbookOf = (headings: string[], row: Cell[]): Uint8Array => {
  const data = `${sheetOf([['2028年清单'], [], headings])}<row r="5">${row.map(cellXml).join('')}</row>`;
  return xlsxOf({ styles, sheets: { 说明: sheetOf([['请勿修改表头']]), 数据: data } });
};

const csvOf = (headings: string[], row: string[]): Uint8Array => Buffer.from(`${headings}\n${row}\n`);

const fullWidth = (text: string): string =>
  text.replaceAll(/[a-z]/g, (letter) => String.fromCharCode(letter.charCodeAt(0) + 0xfee0));

describe.each(importers)('$name', ({ headings, alias, rest, hasDate, read }) => {
  const [codeHeading, secondHeading, ...otherHeadings] = headings;

  /** The first error, with everything that tells the user where it is. */
  const errorOf = async (bytes: Uint8Array): Promise<string> => {
    const error = await read(bytes).catch((thrown: unknown) => thrown);
    if (!(error instanceof DomainError)) throw new Error('The file was not refused', { cause: error });
    const [fault] = error.details.errors ?? [];
    return `${fault?.path} line ${fault?.line} ${fault?.message}`;
  };
  const expectPlace = (error: string, heading: string): void => {
    expect(error).toMatch(/line 5\b|![A-Z]5\b/i);
    expect(error).toContain('数据');
    expect(error).toContain(heading);
  };

  test.each([
    ['in capitals', alias.toUpperCase()],
    ['in full width', fullWidth(alias)],
    ['with spaces', `\u3000${[...codeHeading].join(' ')} `],
    ['with a hint', `*${codeHeading}（必填）`],
  ])('a heading %s is known, and an unknown one is ignored', async (_, heading) => {
    const file = workbookOf([heading, secondHeading, ...otherHeadings, '颜色'], ['a-1', ...rest, '红']);
    expect(await read(file)).toMatchObject({ code: 'a-1' });
  });

  test('a repeated heading is refused', async () => {
    const error = await errorOf(workbookOf([...headings, codeHeading], ['a-1', ...rest, 'a-2']));
    expect(error).toMatch(/数据: Columns 1 and \d are both/);
  });

  test.each<[string, Cell, string]>([
    ['a formula result', { number: '3920.0000000000005' }, '3920'],
    ['a formula result below the whole number', { number: '3919.9999999999995' }, '3920'],
    ['a code between spaces', '\u3000 a-1\u00A0', 'a-1'],
    ['a code between zero-width characters', '\u200B a-1\u202C', 'a-1'],
  ])('%s is read as Excel shows it, also from CSV', async (_, cell, code) => {
    const text = typeof cell === 'string' ? cell : cell.number;
    expect(await read(workbookOf(headings, [cell, ...rest]))).toMatchObject({ code });
    expect(await read(csvOf(headings, [text, ...rest]))).toMatchObject({ code });
  });

  test.each<Cell>(
    hasDate
      ? [
          { number: '46974', style: dateStyle },
          { number: '46974' },
          '2028/8/9',
          '2028年8月9日',
          '二〇二八年八月九日',
          ' ２０２８－８－９ ',
        ]
      : [],
  )('%j is a date', async (cell) => {
    expect(await read(workbookOf(headings, ['a-1', cell, ...rest.slice(1)]))).toMatchObject({
      date: '2028-08-09',
    });
  });

  test.each<Cell>([
    { number: '6.2220212345678899E+18' },
    { number: '6222021234567890000' },
    { number: '6.2220212345678899E+18', style: wholeStyle },
    '6.22202E+18',
  ])('the cut number %j is named', async (cell) => {
    const error = await errorOf(workbookOf(headings, [cell, ...rest]));
    expect(error).toMatch(/6\.22202\d*E\+18 has lost digits/);
    expectPlace(error, codeHeading);
  });

  test('an error value is named', async () => {
    const error = await errorOf(workbookOf(headings, ['#REF!', ...rest]));
    expect(error).toContain('#REF!');
    expectPlace(error, codeHeading);
  });

  test('an invalid value is named by sheet, row and heading', async () => {
    expectPlace(await errorOf(workbookOf(headings, ['a-1', '待定', ...rest.slice(1)])), secondHeading);
  });
});
