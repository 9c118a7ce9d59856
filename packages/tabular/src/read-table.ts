/**
 * Reads a CSV or Excel file that a person has prepared. Finds the header, maps headings to the caller's columns, and
 * reports everything that it leaves out.
 */
import { halfWidth } from '@perennial/domain/input/half-width';
import { withZh } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { csvRows } from './csv.ts';
import { dateOrders } from './dates.ts';
import { decodeText } from './decode.ts';
import { TableError } from './error.ts';
import { type Grid, type GridRow, type HeaderScore, headerSearchRows, type Note, someOf } from './grid.ts';
import { isFootnote, isTotalIn } from './summary-rows.ts';
import { amountCellText, displayedText, roundedDateText } from './workbook/cell.ts';
import { isCompoundFile, isZip } from './workbook/open.ts';
import { columnLetters } from './workbook/sheet.ts';
import { visibleGrid } from './workbook/visible-grid.ts';

/** The query parameters that the error messages name. `dateOrder` is for `parseDateTime`. */
export const fileOptions = {
  encoding: z.string().min(1).max(40).optional(),
  sheet: z.string().min(1).max(200).optional(),
  dateOrder: z.enum(dateOrders).optional(),
};

export type TableOptions<C extends string> = {
  /** The accepted headings of each column, besides its own name. Case, width, spaces and `_-.*:` do not matter. */
  headings: Readonly<Record<C, readonly string[]>>;
  required?: readonly NoInfer<C>[];
  /** Date cells in these columns come as `YYYY-MM-DD HH:MM:SS` (or one half of it) instead of as displayed. */
  dateColumns?: readonly NoInfer<C>[];
  /** Numbers in these columns are not rounded by their format. */
  amountColumns?: readonly NoInfer<C>[];
  /** An error value such as #REF! in these columns comes as text, instead of refusing the file. */
  lenientColumns?: readonly NoInfer<C>[];
  /** Reassigns columns whose meaning depends on the others. Undefined leaves one out. */
  settle?: (columns: (NoInfer<C> | undefined)[]) => (NoInfer<C> | undefined)[];
  maxRows: number;
  encoding?: string | undefined;
  sheet?: string | undefined;
};

/** Values are trimmed. An empty cell is `''`; a column that the file lacks is absent. */
export type TableRow<C extends string> = { line: number; values: Partial<Record<C, string>> };

export type Table<C extends string> = {
  header: { line: number; columns: C[] };
  rows: TableRow<C>[];
  notes: Note[];
};

export const headingKey = (heading: string): string =>
  halfWidth(heading)
    .toLowerCase()
    .replaceAll(/[\s_.*:'"“”-]/g, '');

const textOf = (cell: GridRow['cells'][number], isDate = false): string => {
  if (typeof cell !== 'object') return cell?.trim() ?? '';
  return (isDate && cell.kind === 'date' ? roundedDateText(cell) : displayedText(cell)).trim();
};

export const textsOf = ({ cells }: GridRow): string[] => Array.from(cells, (cell) => textOf(cell));

export const columnFinder = <C extends string>(headings: TableOptions<C>['headings']) => {
  const columns = new Map<string, C>();
  for (const column in headings)
    for (const heading of [column, ...headings[column]]) columns.set(headingKey(heading), column);
  // Templates add hints: 姓名（必填）, "Phone (mobile)".
  return (heading: string): C | undefined =>
    columns.get(headingKey(heading)) ?? columns.get(headingKey(heading).replace(/\([^(]*\)$/, ''));
};

export const scoreBy =
  (columnOf: (heading: string) => string | undefined): HeaderScore =>
  (row) =>
    new Set([undefined, ...textsOf(row).map(columnOf)]).size - 1;

/** The index of the row with the most known headings. */
export const headerIndex = ({ rows }: Grid, score: HeaderScore): number => {
  const scores = rows.slice(0, headerSearchRows).map(score);
  return scores.indexOf(Math.max(...scores));
};

const errorValue = /^#(N\/A|REF!|VALUE!|DIV\/0!|NAME\?|NUM!|NULL!|SPILL!|CALC!|#+)$/;

/** Maps each position of the header to a column, or to undefined with a note. */
const mapHeader = <C extends string>(
  header: GridRow,
  { hiddenColumns, notes }: Grid,
  columnOf: (heading: string) => C | undefined,
  { required = [], settle = (columns) => columns }: TableOptions<C>,
): (C | undefined)[] => {
  const headings = textsOf(header);
  const known = settle(headings.map(columnOf));
  const columns = headings.map((heading, i) => {
    const column = known[i];
    const isHidden = hiddenColumns?.has(i) && !required.some((one) => one === column);
    if (heading === '' || (column !== undefined && !isHidden)) return column;
    notes.push({
      code: 'column',
      ...withZh(msg(isHidden ? 'table.hiddenColumn' : 'table.unknownColumn', { heading })),
    });
    return undefined;
  });
  columns.forEach((column, i) => {
    const first = columns.indexOf(column);
    if (column === undefined || first === i) return;
    const message = msg('table.duplicateColumn', {
      first: first + 1,
      second: i + 1,
      column,
      firstHeading: headings[first] ?? '',
      secondHeading: headings[i] ?? '',
    });

    throw new TableError('duplicate', message, header.line);
  });
  return columns;
};

const checkRequired = <C extends string>(
  header: GridRow,
  columns: readonly (C | undefined)[],
  { headings, required = [] }: TableOptions<C>,
): void => {
  const missing = required.filter((column) => !columns.includes(column));
  if (missing.length === 0 && columns.some((column) => column !== undefined)) return;
  const wanted = missing.map((column) => [column, ...headings[column].slice(0, 1)].join(' / ')).join(', ');
  const found = someOf(textsOf(header).map((text) => `"${text.slice(0, 40)}"`));
  throw new TableError(
    'header',
    wanted ? msg('table.missingColumn', { wanted, found }) : msg('table.noKnownColumn', { found }),
    header.line,
  );
};

/** A value without a heading usually means that a separator inside a cell has shifted the row. */
const checkUnheaded = (header: GridRow, body: readonly GridRow[], notes: Note[]): void => {
  const headings = textsOf(header);
  const isRowIndex = headings[0] === '' && body.every(({ cells }) => /^\d+$/.test(textOf(cells[0])));
  if (isRowIndex)
    notes.push({
      code: 'column',
      ...withZh(msg('table.rowNumbers')),
    });
  for (const { line, cells } of body) {
    const i = cells.findIndex(
      (cell, at) => !headings[at] && !(isRowIndex && at === 0) && textOf(cell) !== '',
    );
    if (i === -1) continue;
    const message = msg('table.noHeading', { column: i + 1, line });

    throw new TableError('noHeading', message, line);
  }
};

const ignoredLines = (
  rows: readonly GridRow[],
  code: `table.ignored${'Title' | 'Totals' | 'Comments'}`,
): Note[] => {
  const lines = someOf(rows.map(({ line }) => line));
  return rows.length === 0 ? [] : [{ code: 'row', ...withZh(msg(code, { count: rows.length, lines })) }];
};

export const tooManyRows = (maxRows: number): TableError => {
  const limit = maxRows.toLocaleString('en');
  return new TableError('tooMany', msg('table.tooManyRows', { limit }));
};

/** Titles, totals and repeated headers do not count towards `maxRows`, up to this many. */
export const spareRows = 2_000;

/** `positions`: the column at each position of the header. */
export const tableOf = <C extends string>(
  grid: Grid,
  options: TableOptions<C>,
): Table<C> & { positions: (C | undefined)[] } => {
  const { maxRows, dateColumns = [], amountColumns = [] } = options;
  const columnOf = columnFinder(options.headings);
  const isWorkbook = grid.sheet !== undefined;
  if (grid.rows.length >= maxRows + spareRows) throw tooManyRows(maxRows);

  const at = headerIndex(grid, scoreBy(columnOf));
  const header = grid.rows[at];
  if (header === undefined) throw new TableError('empty', msg('table.empty'));
  const columns = mapHeader(header, grid, columnOf, options);
  checkRequired(header, columns, options);

  const headerText = textsOf(header).join('\0');
  const {
    body = [],
    total = [],
    other = [],
  } = Object.groupBy(grid.rows.slice(at + 1), (row) => {
    const texts = textsOf(row);
    if (isTotalIn(texts, (i) => columns[i] !== undefined)) return 'total';
    return isFootnote(texts) || texts.join('\0') === headerText ? 'other' : 'body';
  });
  if (body.length > maxRows) throw tooManyRows(maxRows);
  if (body.length === 0) throw new TableError('empty', msg('table.noRows'));
  checkUnheaded(header, body, grid.notes);

  const rows = body.map(({ line, cells }): TableRow<C> => {
    const values: TableRow<C>['values'] = {};
    columns.forEach((column, i) => {
      // A CSV record that ends early, as in a truncated file, says nothing about its remaining columns.
      if (column === undefined || (!isWorkbook && i >= cells.length)) return;
      const cell = cells[i];
      const text =
        typeof cell === 'object' && amountColumns.includes(column)
          ? amountCellText(cell).trim()
          : textOf(cell, dateColumns.includes(column));
      const isError = (typeof cell === 'object' && cell.kind === 'error') || errorValue.test(text);
      if (isError && !options.lenientColumns?.includes(column)) {
        const place = `${columnLetters(i)}${line}`;
        const heading = textOf(header.cells[i]);
        const message = text.startsWith('#')
          ? msg('table.errorCell', { place, column: heading, text })
          : msg('table.uncalculatedCell', { place, column: heading });
        throw new TableError('cellError', message, line);
      }
      values[column] = text;
    });
    return { line, values };
  });
  return {
    header: { line: header.line, columns: columns.filter((column) => column !== undefined) },
    positions: columns,
    rows,
    notes: [
      ...ignoredLines(grid.rows.slice(0, at), 'table.ignoredTitle'),
      ...grid.notes,
      ...ignoredLines(total, 'table.ignoredTotals'),
      ...ignoredLines(other, 'table.ignoredComments'),
    ],
  };
};

/** @throws TableError with the cause, and the option that settles it where there is one. */
export const readTable = async <C extends string>(
  bytes: Uint8Array,
  options: TableOptions<C>,
): Promise<Table<C>> => {
  const score = scoreBy(columnFinder(options.headings));
  const limit = options.maxRows + spareRows;
  const grid: Grid =
    isZip(bytes) || isCompoundFile(bytes)
      ? await visibleGrid(bytes, options.sheet, score, limit)
      : { rows: csvRows(decodeText(bytes, options.encoding), score, limit), notes: [] };
  const { header, rows, notes } = tableOf(grid, options);
  return { header, rows, notes };
};
