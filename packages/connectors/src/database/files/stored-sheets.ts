/** The sheets of a workbook with all the digits of their values. Hidden sheets, rows and columns are data like any other. */

import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { english } from '@perennial/messages/message';
import { cellReference } from '@perennial/tabular/cell-text';
import { readCell } from '@perennial/tabular/read-cell';
import { uploadLimits } from '@perennial/tabular/workbook/archive';
import { type Cell, paddedCode, storedText } from '@perennial/tabular/workbook/cell';
import { openWorkbook } from '@perennial/tabular/workbook/open';
import type { MergedRange, SheetLayout, SheetRow } from '@perennial/tabular/workbook/sheet';

export type StoredRow = {
  /** From 1, as in Excel. */
  number: number;
  /** The cells as a JSON array of texts and nulls: one string takes far less memory than an array of them. */
  json: string;
  /** For example `C5 holds #DIV/0!`. */
  error?: string;
  /** By column: the displayed text of numbers that are padded with zeros. */
  codes?: Record<number, string>;
  /** By column: the cells that are struck through or doubtful, and those whose value depends on their column's unit. */
  marked?: Record<number, Cell>;
  /** By column: the currencies that number formats show, other than yuan. */
  currencies?: Record<number, string>;
};

export type StoredSheet = { name: string; rows: StoredRow[]; merged?: readonly MergedRange[] };

export const cellsOf = (row: StoredRow | undefined): (string | null)[] => JSON.parse(row?.json ?? '[]');

/** The operator has put the file there, so only a compression bomb is refused. */
const limits = { ...uploadLimits, totalBytes: Number.POSITIVE_INFINITY };

/** Excel replaces the digits after the 15th by zeros. */
export const isCut = (cell: Cell): boolean =>
  cell.kind === 'number' && Math.abs(Number(cell.value)) >= 1e15 && /^-?\d{15}0+$/.test(storedText(cell));

const storedRow = ({ number, cells }: SheetRow): StoredRow => {
  const row: StoredRow = { number, json: '' };
  const texts = Array.from(cells, (cell, i) => {
    if (cell === undefined) return null;
    const { text, doubt, currency = 'CNY', isScaled } = readCell(cell, 'stored');
    const code = paddedCode(cell);
    if (code) row.codes = { ...row.codes, [i]: code };
    if (currency !== 'CNY') row.currencies = { ...row.currencies, [i]: currency };
    if (doubt || isScaled || cell.isStruck || isCut(cell)) row.marked = { ...row.marked, [i]: cell };
    if (cell.kind === 'error')
      row.error ??= english('row.cellHolds', { cell: cellReference(i, number), value: text });
    return text;
  });
  row.json = JSON.stringify(texts);
  return row;
};

const parse = async (bytes: Uint8Array): Promise<StoredSheet[]> => {
  const sheets: StoredSheet[] = [];
  for (const { name, rows: stream } of await openWorkbook(bytes, limits)) {
    const rows: StoredRow[] = [];
    const layout: SheetLayout = { hiddenColumns: new Set(), merged: [] };
    for await (const batch of stream(layout)) for (const row of batch) rows.push(storedRow(row));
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
