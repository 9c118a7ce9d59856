/** The sheets of a workbook with their stored values. Hidden sheets, rows and columns are data like any other. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { english } from '@perennial/messages/message';
import { uploadLimits } from '@perennial/tabular/workbook/archive';
import { paddedCode, storedText } from '@perennial/tabular/workbook/cell';
import { openWorkbook } from '@perennial/tabular/workbook/open';
import {
  columnLetters,
  type MergedRange,
  type SheetLayout,
  type SheetRow,
} from '@perennial/tabular/workbook/sheet';

export type StoredRow = {
  /** From 1, as in Excel. */
  number: number;
  /** The cells as a JSON array of texts and nulls: one string takes far less memory than an array of them. */
  json: string;
  /** For example `C5 holds #DIV/0!`. */
  error?: string;
  /** By column: the displayed text of numbers that are padded with zeros. */
  codes?: Record<number, string>;
  /** The columns with a whole number of more digits than Excel keeps. */
  cut?: number[];
};

export type StoredSheet = { name: string; rows: StoredRow[]; merged?: readonly MergedRange[] };

export const cellsOf = (row: StoredRow | undefined): (string | null)[] => JSON.parse(row?.json ?? '[]');

/** The operator has put the file there, so only a compression bomb is refused. */
const limits = { ...uploadLimits, totalBytes: Number.POSITIVE_INFINITY };

const storedRow = ({ number, cells }: SheetRow): StoredRow => {
  const json = JSON.stringify(Array.from(cells, (cell) => (cell === undefined ? null : storedText(cell))));
  const at = cells.findIndex((cell) => cell?.kind === 'error');
  return at === -1
    ? { number, json }
    : {
        number,
        json,
        error: english('row.cellHolds', {
          cell: `${columnLetters(at)}${number}`,
          value: cells[at]?.value ?? '',
        }),
      };
};

const codesOf = ({ cells }: SheetRow): Pick<StoredRow, 'codes'> => {
  const codes = cells.flatMap((cell, i) => {
    const code = cell && paddedCode(cell);
    return code ? [[i, code] as const] : [];
  });
  return codes.length > 0 ? { codes: Object.fromEntries(codes) } : {};
};

const cutOf = ({ cells }: SheetRow): Pick<StoredRow, 'cut'> => {
  const cut = cells.flatMap((cell, i) =>
    cell?.kind === 'number' && Math.abs(Number(cell.value)) >= 1e15 && /^-?\d{15}0+$/.test(storedText(cell))
      ? i
      : [],
  );
  return cut.length > 0 ? { cut } : {};
};

const parse = async (bytes: Uint8Array): Promise<StoredSheet[]> => {
  const sheets: StoredSheet[] = [];
  for (const { name, rows: stream } of await openWorkbook(bytes, limits)) {
    const rows: StoredRow[] = [];
    const layout: SheetLayout = { hiddenColumns: new Set(), merged: [] };
    for await (const batch of stream(layout))
      for (const row of batch) rows.push({ ...storedRow(row), ...codesOf(row), ...cutOf(row) });
    if (rows.length > 0) sheets.push({ name, rows, merged: layout.merged });
  }
  return sheets;
};

/** A sheet cannot be read from the middle, and each chunk of a run opens its source anew. By the hash of the file. */
const cache = new Map<string, { sheets: Promise<StoredSheet[]>; expiry: NodeJS.Timeout }>();
const cacheMs = 30_000;

/** Returns the sheets that have data. */
export const storedSheets = async (path: string): Promise<StoredSheet[]> => {
  const bytes = await readFile(path);
  const key = createHash('sha256').update(bytes).digest('hex');
  const entry = cache.get(key) ?? {
    sheets: parse(bytes),
    expiry: setTimeout(() => cache.delete(key), cacheMs).unref(),
  };
  cache.set(key, entry);
  const sheets = await entry.sheets;
  // Parsing a large workbook may outlast the timer.
  cache.set(key, entry);
  entry.expiry.refresh();
  return sheets;
};
