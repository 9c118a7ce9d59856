/**
 * Reads a CSV or Excel file that a person has prepared. Finds the header, maps headings to the caller's columns, and
 * reports everything that it leaves out.
 */

import { msg } from '@perennial/messages/message';
import { z } from 'zod';
import { cellText } from './cell-text.ts';
import { checkSingle, columnFinder, type Headings, listHeadings } from './columns.ts';
import { csvRows } from './csv.ts';
import { dateOrders } from './dates.ts';
import { decodeText } from './decode.ts';
import { inSheet, type Place, TableError } from './error.ts';
import {
  type Grid,
  type GridRow,
  type HeaderScore,
  headerSearchRows,
  inTurns,
  type Note,
  someOf,
} from './grid.ts';
import { type BodyOptions, readBody, type TableRow } from './read-body.ts';
import { isFootnote, isTotalIn } from './summary-rows.ts';
import { isCompoundFile, isZip } from './workbook/open.ts';
import { columnLetters } from './workbook/sheet.ts';
import { visibleGrid } from './workbook/visible-grid.ts';

/** The query parameters that the error messages name. `dateOrder` is for `parseDateTime`. */
export const fileOptions = {
  encoding: z.string().min(1).max(40).optional(),
  sheet: z.string().min(1).max(200).optional(),
  dateOrder: z.enum(dateOrders).optional(),
};

export type TableOptions<C extends string> = BodyOptions<C> & {
  /** The accepted headings of each column, besides its own name. */
  headings: Headings<C>;
  /** Reassigns columns whose meaning depends on the others. Undefined leaves one out. */
  settle?: (columns: (NoInfer<C> | undefined)[]) => (NoInfer<C> | undefined)[];
  maxRows: number;
  encoding?: string | undefined;
  sheet?: string | undefined;
};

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
    const isRepeated = !isHidden && columnOf(heading) !== undefined && known.includes(columnOf(heading));
    const message = isRepeated
      ? msg('table.repeatedColumn', { letter: columnLetters(i), name: heading })
      : msg(isHidden ? 'table.hiddenColumn' : 'table.unknownColumn', { heading });
    notes.push({ code: 'column', ...message });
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
      ...msg('table.rowNumbers'),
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

/** Looks at the texts alone, because formatting every number would take longer than reading the sheet. */
const mayBeOtherThanData = ({ cells }: GridRow, headings: readonly string[]): boolean => {
  const texts = Array.from(cells, (cell) =>
    typeof cell === 'object' && (cell.kind === 'number' || cell.kind === 'date') ? '' : cellText(cell),
  );
  return (
    isTotalIn(texts, () => false) ||
    isFootnote(texts) ||
    texts.every((text, i) => text === '' || text === headings[i])
  );
};

const ignoredLines = (
  rows: readonly GridRow[],
  code: `table.ignored${'Title' | 'Totals' | 'Comments'}`,
): Note[] => {
  const lines = someOf(rows.map(({ line }) => line));
  return rows.length === 0 ? [] : [{ code: 'row', ...msg(code, { count: rows.length, lines }) }];
};

export const tooManyRows = (maxRows: number): TableError => {
  const limit = maxRows.toLocaleString('en');
  return new TableError('tooMany', msg('table.tooManyRows', { limit }));
};

/** Titles, totals and repeated headers do not count towards `maxRows`, up to this many. */
export const spareRows = 2_000;

/** `positions`: the column at each position of the header. `struck`: see `readBody`. */
type MappedTable<C extends string> = Table<C> & { positions: (C | undefined)[]; struck: string[] };

const mapGrid = async <C extends string>(
  grid: Grid,
  sheet: string | undefined,
  options: TableOptions<C>,
): Promise<MappedTable<C>> => {
  const { maxRows } = options;
  const columnOf = columnFinder(options.headings);
  if (grid.rows.length >= maxRows + spareRows) throw tooManyRows(maxRows);

  const at = headerIndex(grid, scoreBy(columnOf));
  const header = grid.rows[at];
  if (header === undefined) throw new TableError('empty', msg('table.empty'));
  const columns = mapHeader(header, grid, columnOf, options);
  checkRequired(header, columns, options);

  const headings = textsOf(header);
  const headerText = headings.join('\0');
  const [body, total, other]: [GridRow[], GridRow[], GridRow[]] = [[], [], []];
  for await (const turn of inTurns(grid.rows.slice(at + 1)))
    for (const row of turn) {
      const texts = mayBeOtherThanData(row, headings) ? textsOf(row) : undefined;
      if (!texts) body.push(row);
      else if (isTotalIn(texts, (i) => columns[i] !== undefined)) total.push(row);
      else (isFootnote(texts) || texts.join('\0') === headerText ? other : body).push(row);
    }
  if (body.length > maxRows) throw tooManyRows(maxRows);
  if (body.length === 0) throw new TableError('empty', msg('table.noRows'));
  checkUnheaded(header, body, grid.notes);

  const title = grid.rows.slice(0, at).flatMap(textsOf).join(' ');
  const { rows, struck } = await readBody(body, { columns, headings, title }, grid, options);
  return {
    header: { line: header.line, columns: columns.filter((column) => column !== undefined) },
    positions: columns,
    struck,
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
export const tableOf = <C extends string>(grid: Grid, options: TableOptions<C>): Promise<MappedTable<C>> => {
  const sheet = grid.hasOtherSheets ? grid.sheet : undefined;
  return mapGrid(grid, sheet, options).catch((error: unknown) =>
    inSheet(sheet, () => {
      throw error;
    }),
  );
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
      : { rows: await csvRows(decodeText(bytes, options.encoding), score, limit), notes: [] };
  return tableOf(grid, options);
};
