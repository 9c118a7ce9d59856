/** The sheets of a workbook with their stored values. Hidden sheets, rows and columns are data like any other. */
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { english } from '@perennial/messages/message';
import { uploadLimits } from '@perennial/tabular/workbook/archive';
import { storedText } from '@perennial/tabular/workbook/cell';
import { openWorkbook } from '@perennial/tabular/workbook/open';
import { columnLetters, type SheetRow } from '@perennial/tabular/workbook/sheet';

export type StoredRow = {
  /** From 1, as in Excel. */
  number: number;
  /** The cells as a JSON array of texts and nulls: one string takes far less memory than an array of them. */
  json: string;
  /** For example `C5 holds #DIV/0!`. */
  error?: string;
};

export type StoredSheet = { name: string; rows: StoredRow[] };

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

const parse = async (bytes: Uint8Array): Promise<StoredSheet[]> => {
  const sheets: StoredSheet[] = [];
  for (const { name, rows: stream } of await openWorkbook(bytes, limits)) {
    const rows: StoredRow[] = [];
    for await (const batch of stream()) for (const row of batch) rows.push(storedRow(row));
    if (rows.length > 0) sheets.push({ name, rows });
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
