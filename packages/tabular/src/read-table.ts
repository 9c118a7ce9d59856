/**
 * Reads a CSV or Excel file that a person has prepared. Finds the header, maps headings to the caller's columns, and
 * reports everything that it leaves out.
 */
import { withZh } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import {
  cellReference,
  cellText,
  cutNumberMessage,
  errorCellMessage,
  isCutNumber,
  isErrorText,
  type ReadAs,
} from './cell-text.ts';
import { checkSingle, columnFinder, type Headings, listHeadings } from './columns.ts';
import { csvRows } from './csv.ts';
import { dateOrders } from './dates.ts';
import { decodeText } from './decode.ts';
import { inSheet, type Place, placed, TableError } from './error.ts';
import { type Grid, type GridRow, type HeaderScore, headerSearchRows, type Note, someOf } from './grid.ts';
import { isFootnote, isTotalIn } from './summary-rows.ts';
import { isCompoundFile, isZip } from './workbook/open.ts';
import { visibleGrid } from './workbook/visible-grid.ts';

/** The query parameters that the error messages name. `dateOrder` is for `parseDateTime`. */
export const fileOptions = {
  encoding: z.string().min(1).max(40).optional(),
  sheet: z.string().min(1).max(200).optional(),
  dateOrder: z.enum(dateOrders).optional(),
};

export type TableOptions<C extends string> = {
  /** The accepted headings of each column, besides its own name. */
  headings: Headings<C>;
  required?: readonly NoInfer<C>[];
  /** Date cells in these columns come as `YYYY-MM-DD HH:MM:SS` (or one half of it) instead of as displayed. */
  dateColumns?: readonly NoInfer<C>[];
  /** Numbers in these columns are not rounded by their format. */
  amountColumns?: readonly NoInfer<C>[];
  /** An error value such as #REF! in these columns comes as text, instead of refusing the file. */
  lenientColumns?: readonly NoInfer<C>[];
  /** A number that has lost digits in these columns is only noted, instead of refusing the file. */
  mayLoseDigits?: readonly NoInfer<C>[];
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
  /** For `placed`. Without a heading if the file lacks the column. */
  placeOf: (column: string) => Place;
};

export const textsOf = ({ cells }: GridRow): string[] => Array.from(cells, (cell) => cellText(cell));

export const scoreBy =
  (columnOf: (heading: string) => string | undefined): HeaderScore =>
  (row) =>
    new Set([undefined, ...textsOf(row).map(columnOf)]).size - 1;

/** The index of the row with the most known headings. */
export const headerIndex = ({ rows }: Grid, score: HeaderScore): number => {
  const scores = rows.slice(0, headerSearchRows).map(score);
  return scores.indexOf(Math.max(...scores));
};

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
  for (const [column, positions] of Map.groupBy(columns.keys(), (i) => columns[i]))
    if (column !== undefined) checkSingle({ line: header.line, headings }, column, positions);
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
  const found = listHeadings({ line: header.line, headings: textsOf(header) });
  throw new TableError(
    'header',
    wanted ? msg('table.missingColumn', { wanted, found }) : msg('table.noKnownColumn', { found }),
    header.line,
  );
};

/** A value without a heading usually means that a separator inside a cell has shifted the row. */
const checkUnheaded = (header: GridRow, body: readonly GridRow[], notes: Note[]): void => {
  const headings = textsOf(header);
  const isRowIndex = headings[0] === '' && body.every(({ cells }) => /^\d+$/.test(cellText(cells[0])));
  if (isRowIndex)
    notes.push({
      code: 'column',
      ...withZh(msg('table.rowNumbers')),
    });
  for (const { line, cells } of body) {
    const i = cells.findIndex(
      (cell, at) => !headings[at] && !(isRowIndex && at === 0) && cellText(cell) !== '',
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

/** Returns a function that reads one cell below the header. It adds to the grid's notes. */
const cellReader = <C extends string>(header: GridRow, { notes }: Grid, options: TableOptions<C>) => {
  const headings = textsOf(header);
  const noted = new Set<C>();
  const readAs = (column: C): ReadAs => {
    if (options.amountColumns?.includes(column)) return 'amount';
    return options.dateColumns?.includes(column) ? 'date' : 'displayed';
  };
  return ({ line, cells }: GridRow, position: number, column: C): string => {
    const [cell, heading = ''] = [cells[position], headings[position]];
    const text = cellText(cell, readAs(column));
    const isError = (typeof cell === 'object' && cell.kind === 'error') || isErrorText(text);
    if (isError && !options.lenientColumns?.includes(column))
      throw new TableError('cellError', errorCellMessage(text, cellReference(position, line), heading), line);
    if (isCutNumber(text) && readAs(column) !== 'amount' && !noted.has(column)) {
      const cause = placed({ heading }, cutNumberMessage(text));
      if (!options.mayLoseDigits?.includes(column)) throw new TableError('rounded', cause, line);
      noted.add(column);
      notes.push({ code: 'row', ...withZh(msg('table.atLine', { line, cause })) });
    }
    return text;
  };
};

/** `positions`: the column at each position of the header. */
type MappedTable<C extends string> = Table<C> & { positions: (C | undefined)[] };

const mapGrid = <C extends string>(
  grid: Grid,
  sheet: string | undefined,
  options: TableOptions<C>,
): MappedTable<C> => {
  const { maxRows } = options;
  const columnOf = columnFinder(options.headings);
  const isWorkbook = grid.sheet !== undefined;
  if (grid.rows.length >= maxRows + spareRows) throw tooManyRows(maxRows);

  const at = headerIndex(grid, scoreBy(columnOf));
  const header = grid.rows[at];
  if (header === undefined) throw new TableError('empty', msg('table.empty'));
  const columns = mapHeader(header, grid, columnOf, options);
  checkRequired(header, columns, options);

  const headings = textsOf(header);
  const headerText = headings.join('\0');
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

  const readCell = cellReader(header, grid, options);
  const rows = body.map((row): TableRow<C> => {
    const values: TableRow<C>['values'] = {};
    columns.forEach((column, i) => {
      // A CSV record that ends early, as in a truncated file, says nothing about its remaining columns.
      if (column !== undefined && (isWorkbook || i < row.cells.length))
        values[column] = readCell(row, i, column);
    });
    return { line: row.line, values };
  });
  return {
    header: { line: header.line, columns: columns.filter((column) => column !== undefined) },
    positions: columns,
    placeOf: (column) => ({ sheet, heading: headings.find((_, i) => columns[i] === column) }),
    rows,
    notes: [
      ...ignoredLines(grid.rows.slice(0, at), 'table.ignoredTitle'),
      ...grid.notes,
      ...ignoredLines(total, 'table.ignoredTotals'),
      ...ignoredLines(other, 'table.ignoredComments'),
    ],
  };
};

/** @throws TableError, which names the sheet if the workbook has several. */
export const tableOf = <C extends string>(grid: Grid, options: TableOptions<C>): MappedTable<C> => {
  const sheet = grid.hasOtherSheets ? grid.sheet : undefined;
  return inSheet(sheet, () => mapGrid(grid, sheet, options));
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
  return tableOf(grid, options);
};
