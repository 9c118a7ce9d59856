/** A file's cells, before its header is known. */

import { setImmediate } from 'node:timers/promises';
import type { Message } from '@perennial/messages/message';
import type { Cell } from './workbook/cell.ts';

/** `line` counts from 1: where a CSV record begins, or the row number of a sheet. */
export type GridRow = {
  line: number;
  cells: readonly (string | Cell | undefined)[];
  /** Of a CSV record, with the empty fields at its end, which `cells` leaves out. */
  width?: number;
};

const cellsPerTurn = 20_000;

/** Yields the rows in parts, and lets other requests run between them. */
export async function* inTurns(rows: readonly GridRow[]): AsyncGenerator<GridRow[]> {
  let [from, cells] = [0, 0];
  for (const [i, row] of rows.entries()) {
    cells += row.cells.length;
    if (cells < cellsPerTurn) continue;
    yield rows.slice(from, i + 1);
    [from, cells] = [i + 1, 0];
    await setImmediate();
  }
  yield rows.slice(from);
}

/** Something in the file that was not read. */
export type Note = Message & { code: 'sheet' | 'column' | 'row' };

export type Grid = {
  /** Absent for a CSV file. */
  sheet?: string;
  /** Whether the workbook has other sheets with data, so that errors must name this one. */
  hasOtherSheets?: boolean;
  /** Without empty rows. */
  rows: GridRow[];
  hiddenColumns?: ReadonlySet<number>;
  notes: Note[];
};

/** How many known headings a row has. */
export type HeaderScore = (row: GridRow) => number;

/** The header is looked for in this many rows. */
export const headerSearchRows = 30;

/** `1, 2, 3 … (40)` */
export const someOf = (items: readonly (string | number)[]): string =>
  items.length <= 10 ? items.join(', ') : `${items.slice(0, 10).join(', ')} … (${items.length})`;
