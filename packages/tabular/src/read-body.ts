import { msg } from '@perennial/messages/message';
import { cellReference, cellText, cutNumberMessage, errorCellMessage, isCutNumber } from './cell-text.ts';
import { type DoubtfulCell, doubtMessage } from './doubts.ts';
import { placed, TableError } from './error.ts';
import { type Grid, type GridRow, inTurns, someOf } from './grid.ts';
import { type ReadAs, readCell, unitOfHeading, unitOfTitle } from './read-cell.ts';

export const struckChoices = ['omit', 'keep'] as const;

export type BodyOptions<C extends string> = {
  required?: readonly NoInfer<C>[];
  /** Date cells in these columns come as `YYYY-MM-DD HH:MM:SS` (or one half of it) instead of as displayed. */
  dateColumns?: readonly NoInfer<C>[];
  /** Numbers in these columns come with all their digits, in the unit of the heading or the title. */
  amountColumns?: readonly NoInfer<C>[];
  /** An error value such as #REF! in these columns comes as text, instead of refusing the file. */
  lenientColumns?: readonly NoInfer<C>[];
  /** A number that has lost digits in these columns is only noted, instead of refusing the file. */
  mayLoseDigits?: readonly NoInfer<C>[];
  /** What to do with rows and cells that are struck through. Default: refuse the file. */
  struck?: (typeof struckChoices)[number] | undefined;
};

/** Values are trimmed. An empty cell is `''`; a column that the file lacks is absent. */
export type TableRow<C extends string> = {
  line: number;
  values: Partial<Record<C, string>>;
  /** The range of each cell that is merged over rows. */
  merged?: Partial<Record<C, string>>;
};

/** `columns`: the column at each position. `title` is the text above the header. */
type Head<C> = { columns: readonly (C | undefined)[]; headings: readonly string[]; title: string };

const isStruck = (cell: GridRow['cells'][number]): boolean =>
  typeof cell === 'object' && cell.isStruck === true;

const mergedRange = (cell: GridRow['cells'][number]): string | undefined =>
  typeof cell === 'object' ? cell.merged : undefined;

/** `struck`: the cells that are struck through; of a whole row, its first. @throws TableError */
export const readBody = async <C extends string>(
  body: readonly GridRow[],
  { columns, headings, title }: Head<C>,
  { sheet, notes }: Grid,
  options: BodyOptions<C>,
): Promise<{ rows: TableRow<C>[]; struck: string[] }> => {
  const readAs = (column: C): ReadAs => {
    if (options.amountColumns?.includes(column)) return 'money';
    return options.dateColumns?.includes(column) ? 'date' : 'displayed';
  };
  const read = columns.flatMap((column, at) => {
    const heading = headings[at] ?? '';
    const { power } = unitOfHeading(heading) ?? unitOfTitle(title);
    return column === undefined ? [] : { column, at, heading, power, as: readAs(column) };
  });
  const doubts = new Map<Parameters<typeof doubtMessage>[0], DoubtfulCell[]>();
  const addDoubt = (
    doubt: Parameters<typeof doubtMessage>[0],
    { line, cells }: GridRow,
    at: number,
  ): void => {
    const known = doubts.get(doubt) ?? [];
    known.push({ place: cellReference(at, line), line, cell: cells[at] });
    doubts.set(doubt, known);
  };
  const struck: string[] = [];
  const noted = new Set<C>();

  const valueIn = (row: GridRow, { column, at, heading, power, as }: (typeof read)[number]): string => {
    const { line, cells } = row;
    const { text, doubt } = readCell(cells[at], as, power);
    if (doubt === 'error' && !options.lenientColumns?.includes(column))
      throw new TableError('cellError', errorCellMessage(text, cellReference(at, line), heading), line);
    if (doubt && doubt !== 'error') addDoubt(doubt, row, at);
    if (isCutNumber(text) && as !== 'money' && !noted.has(column)) {
      const cause = placed({ heading }, cutNumberMessage(text));
      if (!options.mayLoseDigits?.includes(column)) throw new TableError('rounded', cause, line);
      noted.add(column);
      notes.push({ code: 'row', ...msg('table.atLine', { line, cause }) });
    }
    return text;
  };

  /** Returns the positions to leave out, or `all`. A cell that the row shares with others does not keep it. */
  const omittedIn = (row: GridRow): number[] | 'all' => {
    const { line, cells } = row;
    const found = read.filter(({ at }) => isStruck(cells[at]));
    if (found.length === 0) return [];
    const isWhole = read.every(
      ({ at }) => isStruck(cells[at]) || mergedRange(cells[at]) || !cellText(cells[at]),
    );
    for (const { column, at } of isWhole ? found.slice(0, 1) : found) {
      struck.push(cellReference(at, line));
      // Without its key, the rest of the row might be taken for part of the row above.
      const isKey = !isWhole && (at === read[0]?.at || options.required?.includes(column));
      if (!options.struck || (options.struck === 'omit' && isKey)) addDoubt('struck', row, at);
    }
    if (options.struck === 'keep') return [];
    return isWhole ? 'all' : found.map(({ at }) => at);
  };

  const rows: TableRow<C>[] = [];
  for await (const turn of inTurns(body))
    for (const row of turn) {
      const omitted = omittedIn(row);
      if (omitted === 'all') continue;
      const one: TableRow<C> = { line: row.line, values: {} };
      for (const field of read) {
        const { column, at } = field;
        // A CSV record that ends early, as in a truncated file, says nothing about its remaining columns.
        if (sheet === undefined && at >= (row.width ?? row.cells.length)) break;
        one.values[column] = omitted.includes(at) ? '' : valueIn(row, field);
        const range = mergedRange(row.cells[at]);
        if (range) one.merged = { ...one.merged, [column]: range };
      }
      rows.push(one);
    }
  for (const [doubt, cells] of doubts)
    throw new TableError(
      doubt === 'uncalculated' ? 'cellError' : doubt,
      doubtMessage(doubt, cells),
      cells[0]?.line,
    );
  if (struck.length > 0 && options.struck === 'omit')
    notes.push({ code: 'row', ...msg('table.struckOmitted', { cells: someOf(struck) }) });
  return { rows, struck };
};
