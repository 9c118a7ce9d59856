import type { SheetFacts } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { ChunkRange, RowBatch } from '../ports.ts';

/** One table of a folder. Its key is the row's position, as decimal text. */
export type FileTable = {
  columns: readonly string[];
  encoding: string;
  bytes: number;
  /** Of a text file: its title and header lines. */
  linesAbove?: number;
  /** Of a workbook's sheet. */
  formatting?: Pick<SheetFacts, 'merged' | 'codes' | 'doubts'>;
  sheet?: SheetFacts;
  totalRows?: number;
  upperBound: () => Promise<string | undefined>;
  cut: (after: string | undefined, upTo: string, rows: number) => Promise<string | undefined>;
  /** `places`: index of each requested column; -1 selects the row's position. */
  read: (places: readonly number[], range: ChunkRange, signal: AbortSignal) => AsyncGenerator<RowBatch>;
  count: () => Promise<bigint>;
};

export const placeOf = (key: readonly string[] | undefined): number | undefined => {
  const [text] = key ?? [];
  if (text === undefined) return undefined;
  if (!/^\d+$/.test(text)) throw new RangeError(`${JSON.stringify(text)} is no place in a file`);
  return Number(text);
};

type Cells = readonly unknown[];

const isNumeric = (cell: unknown): boolean => typeof cell === 'string' && /^-?\d/.test(cell);

/** Group headings span columns, which leaves gaps, and the line below them has words where the data has numbers. */
const isGroupRow = (row: readonly (string | null)[], [second = [], ...data]: readonly Cells[]): boolean =>
  row.filter((name) => !name?.trim()).length >= 2 &&
  second.every((cell) => cell && !isNumeric(cell)) &&
  data.length > 0 &&
  second.some((_, i) => data.every((cells) => isNumeric(cells[i])));

/** The first row cannot be the header. */
export class HeaderError extends Error {}

/** As many as a sheet of Excel has. */
const maxColumns = 16_384;

/** The names in the first row. A column without one is named by its number. `below`: the next few rows. */
export const columnNames = (row: readonly (string | null)[], below: readonly Cells[]): string[] => {
  const width = Math.max(row.length, ...below.map((cells) => cells.length));
  if (row.length > maxColumns) throw new HeaderError(`its first line has more than ${maxColumns} columns`);
  if (row.filter((name) => name?.trim()).length === 1 && (row.length === 1 ? width > 1 : width > 2))
    throw new HeaderError(
      `its first line names one column of ${width}; if it is a title above the names, say in \`source.sheets\` of the plan how many lines to leave out: {"skip": 1}`,
    );
  if (isGroupRow(row, below))
    throw new HeaderError(
      'its header seems to have two lines; say so in `source.sheets` of the plan: {"headerRows": 2}',
    );
  const names = row.map((name, i) => name?.trim() || `column_${i + 1}`);
  const twice = names.find((name, i) => names.indexOf(name) !== i);
  if (twice !== undefined)
    throw new HeaderError(
      `the column ${twice} is there twice; name the columns in a .columns file beside it`,
    );
  return names;
};
