/** Reads the rows of every sheet that is about customers. */

import { isBlank } from '@perennial/domain/desk/ticket-import/vocabulary';
import { halfWidth } from '@perennial/domain/input/half-width';
import type { MoneyUnit } from '@perennial/domain/input/money';
import { type Message, msg } from '@perennial/messages/message';
import { cellReference } from '@perennial/tabular/cell-text';
import { placed, sheetError, TableError } from '@perennial/tabular/error';
import type { Note } from '@perennial/tabular/grid';
import { unitOfHeading, unitOfTitle } from '@perennial/tabular/read-cell';
import { type OpenedSheet, openSheets } from '@perennial/tabular/read-sheets';
import { tableOf } from '@perennial/tabular/read-table';
import { type Column, minorColumns, settle, tableOptions, topicOf } from './columns.ts';
import type { HeadingAt } from './findings.ts';
import type { WorkbookOptions } from './options.ts';
import { otherAmountsIn } from './other-amounts.ts';

export type Row = {
  /** Without empty cells. */
  values: Partial<Record<Column, string>>;
  /** The range of each cell that is merged over rows, such as `合同!E2:E3`. */
  merged: Partial<Record<Column, string>>;
  /** Such as `合同!D7`: of the first of these columns that the sheet has, or else of the customer. */
  cell: (...columns: Column[]) => string;
  unitOf: (column: Column) => MoneyUnit;
};

export const siteNamesIn = ({ values }: Row): string[] =>
  values.site?.split(/\s*[、;；，\r\n]\s*/).filter(Boolean) ?? [];

type Sheet = OpenedSheet<Column>;

const has = ({ columns }: Sheet, ...wanted: Column[]): boolean => wanted.some((one) => columns.includes(one));

/** A sheet with IDs and without contracts is a plain import of the register. */
export const isWorkbook = async (
  bytes: Uint8Array,
  { encoding, sheet }: WorkbookOptions,
): Promise<boolean> => {
  try {
    const { sheets } = await openSheets(bytes, { ...tableOptions, encoding, sheet, maxRows: 0 });
    const named = sheets.filter((one) => has(one, 'customer', 'name'));
    return (
      named.some((one) => has(one, 'from', 'to', 'term', 'fee', 'total')) ||
      (named.length > 0 && !sheets.some((one) => has(one, 'code')))
    );
  } catch (error) {
    // The plain import says what is wrong with the file.
    if (error instanceof TableError) return false;
    throw error;
  }
};

/** From a heading such as 年费(万元), or else a title such as 单位：万元. */
const unitIn = (heading: string, title: string): MoneyUnit => {
  const { currency = 'CNY', power = 0 } = unitOfHeading(heading) ?? unitOfTitle(title);
  return { currency, scale: 10 ** power };
};

/** In a sheet of payments, 金额 is what was paid. */
const settleFor =
  (sheet: Sheet): typeof settle =>
  (columns) => {
    const isPayments = has(sheet, 'paidOn') && !has(sheet, 'paid', 'from', 'to', 'term');
    return settle(columns.map((one) => (isPayments && one === 'total' ? 'paid' : one)));
  };

const withConsequence = (cause: Message): Message => {
  const heading = cause.messageParams?.heading;
  if (typeof heading !== 'string') return cause;
  return msg('workbook.columnIgnored', {
    heading,
    hidden: `${cause.messageCode === 'table.hiddenColumn'}`,
    topic: topicOf(heading),
  });
};

const inSheet = ({ grid }: Sheet, place: string): string =>
  grid.sheet === undefined ? place : `${grid.sheet}!${place}`;

const cellName = (sheet: Sheet, position: number, line: number): string =>
  inSheet(sheet, cellReference(position, line));

/** Returns the heading above a cell such as `合同!D7`. */
const headingFinder = (sheets: Sheet[]): HeadingAt => {
  const headings = new Map(
    sheets.flatMap((sheet) => sheet.headings.map((heading, i) => [cellName(sheet, i, 1), heading])),
  );
  return (cell) => headings.get(cell.replace(/\d+$/, '1'));
};

/** Filled while the sheets are read. `otherAmounts` are headings. */
type Found = { notes: Note[]; struck: string[]; otherAmounts: string[] };

const rowsOf = async (
  sheet: Sheet,
  { notes, struck, otherAmounts }: Found,
  options: WorkbookOptions,
  mayBeEmpty: boolean,
): Promise<Row[]> => {
  const { grid, headings, title } = sheet;
  try {
    const required: Column[] = has(sheet, 'code', 'number') ? [] : ['customer'];
    // Until the question is answered, the preview shows the file without them.
    const choices = { required, settle: settleFor(sheet), struck: options.struck ?? 'omit' };
    const { rows, positions, notes: own, ...table } = await tableOf(grid, { ...tableOptions, ...choices });
    struck.push(...table.struck.map((place) => inSheet(sheet, place)));
    const lines = new Set(rows.map(({ line }) => line));
    otherAmounts.push(
      ...otherAmountsIn(
        headings,
        positions,
        grid.rows.filter(({ line }) => lines.has(line)),
      ),
    );
    notes.push(
      ...own.map(({ code, ...cause }) => ({
        code,
        ...placed({ sheet: grid.sheet }, code === 'column' ? withConsequence(cause) : cause),
      })),
    );
    return rows.map(({ line, values, merged = {} }) => ({
      merged: Object.fromEntries(
        Object.entries<string>(merged).map(([column, range]) => [column, inSheet(sheet, range)]),
      ),
      values: Object.fromEntries(
        Object.entries(values).filter(([, text]) => !isBlank(halfWidth(text).trim())),
      ),
      cell: (...columns) => {
        const at = [...columns, 'customer' as const].map((one) => positions.indexOf(one)).find((i) => i >= 0);
        return cellName(sheet, at ?? 0, line);
      },
      unitOf: (column) => unitIn(headings[positions.indexOf(column)] ?? '', title),
    }));
  } catch (error) {
    if (!(error instanceof TableError) || grid.sheet === undefined) throw error;
    if (mayBeEmpty && error.fault.code === 'empty') return [];
    throw sheetError(grid.sheet, error);
  }
};

/** Returns the rows of each sheet. `title` is all text above them. */
export const readRows = async (
  bytes: Uint8Array,
  options: WorkbookOptions,
): Promise<{ sheets: Row[][]; title: string; headingAt: HeadingAt } & Found> => {
  const { encoding, sheet } = options;
  const { sheets: all, notes } = await openSheets(bytes, { ...tableOptions, encoding, sheet });
  const fitting = all.filter(
    (one) =>
      has(one, 'customer', 'code', 'number', 'to') &&
      one.columns.filter((column) => !minorColumns.includes(column)).length > 1 &&
      !has(one, 'ticket'),
  );
  const chosen = fitting.length > 0 ? fitting : all.slice(0, 1);
  if (chosen.some((one) => has(one, 'ticket') && !has(one, 'to')))
    throw new TableError('header', msg('workbook.tickets'));
  for (const other of all)
    if (!chosen.includes(other))
      notes.push({ code: 'sheet', ...msg('table.otherSheet', { name: other.grid.sheet ?? '' }) });
  const sheets: Row[][] = [];
  const found: Found = { notes, struck: [], otherAmounts: [] };
  for (const one of chosen) sheets.push(await rowsOf(one, found, options, chosen.length > 1));
  if (sheets.flat().length === 0) throw new TableError('empty', msg('table.noRows'));
  const title = chosen.flatMap((one) => [one.grid.sheet, one.title, ...one.headings]).join('\n');
  return { sheets, ...found, title, headingAt: headingFinder(chosen) };
};
