/** Streams the rows of a worksheet. Source: ECMA-376 part 1, 18.3. */

import { msg } from '@perennial/messages/message';
import { type Archive, unreadable } from './archive.ts';
import { type Cell, uncalculated } from './cell.ts';
import type { Style } from './styles.ts';

/** `number` counts from 1, as in Excel. `cells` has holes where cells are empty. */
export type SheetRow = { number: number; hidden: boolean; cells: (Cell | undefined)[] };

export type MergedRange = { column: number; lastColumn: number; firstRow: number; lastRow: number };

/** Complete once all rows have been read. Columns count from 0. */
export type SheetLayout = {
  hiddenColumns: Set<number>;
  merged: MergedRange[];
  /** As the sheet declares it, which not all programs do. Known from the first row on. */
  lastRow?: number;
};

export type WorkbookContext = { strings: readonly string[]; styles: readonly Style[]; since1904: boolean };

const maxColumns = 16_384;

export const isTrue = (attribute: string | undefined): boolean => attribute === '1' || attribute === 'true';

/** Characters that XML cannot hold are written as `_x000D_`. */
export const unescapeText = (text: string): string =>
  text.replaceAll(/_x([0-9A-Fa-f]{4})_/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));

/** `AB7` is column 27. */
const columnOf = (reference: string): number => {
  let column = 0;
  for (let i = 0; reference.charCodeAt(i) >= 65; i++) column = column * 26 + reference.charCodeAt(i) - 64;
  if (column < 1 || column > maxColumns) throw new Error(`invalid cell reference ${reference.slice(0, 20)}`);
  return column - 1;
};

/** Column 27 is `AB`. */
export const columnLetters = (column: number): string =>
  (column < 26 ? '' : columnLetters(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26));

type Pending = { type: string | undefined; style: number; value: string | undefined; hasFormula: boolean };

const cellOf = ({ type, style, value, hasFormula }: Pending, book: WorkbookContext): Cell | undefined => {
  if (value !== undefined && (type === 'str' || type === 'inlineStr'))
    return { kind: 'text', value: unescapeText(value) };
  if (!value) return hasFormula ? { kind: 'error', value: uncalculated } : undefined;
  if (type === 's') {
    const shared = book.strings[Number(value)];
    if (shared === undefined) throw unreadable(msg('table.stringMissing', { value }));
    return { kind: 'text', value: shared };
  }
  if (type === 'b') return { kind: 'text', value: isTrue(value) ? 'TRUE' : 'FALSE' };
  if (type === 'e' || type === 'd') return { kind: type === 'e' ? 'error' : 'text', value };
  const { kind, format } = book.styles[style] ?? { kind: 'number' };
  const formatted = format === undefined ? { value } : { value, format };
  return kind === 'date' ? { kind, ...formatted, since1904: book.since1904 } : { kind, ...formatted };
};

/** Yields the rows that have a value, in batches. */
export async function* streamRows(
  archive: Archive,
  part: string,
  book: WorkbookContext,
  layout?: SheetLayout,
): AsyncGenerator<SheetRow[]> {
  const batch: SheetRow[] = [];
  let row: SheetRow = { number: 0, hidden: false, cells: [] };
  let column = -1;
  let cell: Pending | undefined;
  let inValue = false;
  let inPhonetic = false;
  const chunks = archive.stream(part, {
    open: (name, a) => {
      if (name === 'c') {
        column = a.r === undefined ? column + 1 : columnOf(a.r);
        cell = { type: a.t, style: Number(a.s ?? 0), value: undefined, hasFormula: false };
      } else if (cell !== undefined) {
        if (name === 'f') cell.hasFormula = true;
        else if (name === 'rPh') inPhonetic = true;
        else if ((name === 'v' || name === 't') && !inPhonetic) {
          inValue = true;
          cell.value ??= '';
        }
      } else if (name === 'row') {
        row = { number: Number(a.r ?? row.number + 1), hidden: isTrue(a.hidden), cells: [] };
        column = -1;
      } else if (name === 'col' && isTrue(a.hidden))
        for (let i = Math.max(1, Number(a.min)); i <= Math.min(Number(a.max), 1_000); i++)
          layout?.hiddenColumns.add(i - 1);
      else if (name === 'dimension' && layout) layout.lastRow = Number(/\d+$/.exec(a.ref ?? '')?.[0] ?? 0);
      else if (name === 'mergeCell') {
        const [first = '', last = first] = (a.ref ?? '').split(':');
        const rowOf = (reference: string): number => Number(/\d+$/.exec(reference)?.[0]);
        layout?.merged.push({
          column: columnOf(first),
          lastColumn: columnOf(last),
          firstRow: rowOf(first),
          lastRow: rowOf(last),
        });
      }
    },
    text: (piece) => {
      if (inValue && cell !== undefined) cell.value += piece;
    },
    close: (name) => {
      if (name === 'v' || name === 't') inValue = false;
      else if (name === 'rPh') inPhonetic = false;
      else if (name === 'c' && cell !== undefined) {
        const value = cellOf(cell, book);
        if (value !== undefined) row.cells[column] = value;
        cell = undefined;
      } else if (name === 'row' && row.cells.length > 0) batch.push(row);
    },
  });
  for await (const _ of chunks) if (batch.length > 0) yield batch.splice(0);
}
