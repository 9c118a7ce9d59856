/** Streams the rows of a worksheet. Source: ECMA-376 part 1, 18.3. */

import { msg } from '@perennial/messages/message';
import { type Archive, unreadable } from './archive.ts';
import { type Cell, displayedText, uncalculated } from './cell.ts';
import { type Font, type Run, richTextReader, textCell, unescapeText } from './rich-text.ts';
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

export type WorkbookContext = {
  strings: readonly (string | readonly Run[])[];
  styles: readonly Style[];
  since1904: boolean;
  /** The program that wrote it has left the formulas to be calculated on opening, so their stored results mean nothing. */
  isUncalculated: boolean;
};

const maxColumns = 16_384;

/** Wider sheets are no tables of ours, and each column costs memory in every row. */
export const maxTableColumns = 1_000;

export const isTrue = (attribute: string | undefined): boolean => attribute === '1' || attribute === 'true';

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

const numberCell = (value: string, { kind, format, font }: Style, since1904: boolean): Cell => {
  const cell: Cell = { kind, value };
  if (format !== undefined) cell.format = format;
  if (since1904) cell.since1904 = true;
  if (font?.isStruck) cell.isStruck = true;
  return font?.symbols ? inSymbols(cell, font) : cell;
};

/** A format such as `"ü";;"û"` turns a number into a tick. */
const inSymbols = (cell: Cell, font: Font): Cell => {
  const shown = displayedText(cell);
  const text = textCell(shown, font);
  return text.value === shown && !text.unreadFont ? cell : text;
};

const cellOf = (
  { type, style, value, hasFormula }: Pending,
  inline: () => string | Run[],
  book: WorkbookContext,
): Cell | undefined => {
  const own = book.styles[style] ?? { kind: 'number' };
  if (hasFormula && book.isUncalculated) return { kind: 'error', value: uncalculated };
  if (type === 'inlineStr' && value === undefined) return textCell(inline(), own.font);
  if (value !== undefined && (type === 'str' || type === 'inlineStr'))
    return textCell(unescapeText(value), own.font);
  if (!value) return hasFormula ? { kind: 'error', value: uncalculated } : undefined;
  if (type === 's') {
    const shared = book.strings[Number(value)];
    if (shared === undefined) throw unreadable(msg('table.stringMissing', { value }));
    return textCell(shared, own.font);
  }
  if (type === 'e') return { kind: 'error', value };
  if (type === 'b') return textCell(isTrue(value) ? 'TRUE' : 'FALSE', own.font);
  return type === 'd' ? textCell(value, own.font) : numberCell(value, own, book.since1904);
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
  const inline = richTextReader();
  const chunks = archive.stream(part, {
    open: (name, a) => {
      if (name === 'c') {
        column = a.r === undefined ? column + 1 : columnOf(a.r);
        cell = { type: a.t, style: Number(a.s ?? 0), value: undefined, hasFormula: false };
      } else if (cell !== undefined) {
        if (name === 'f') cell.hasFormula = true;
        else if (name === 'v') {
          inValue = true;
          cell.value ??= '';
        } else inline.open(name, a);
      } else if (name === 'row') {
        row = { number: Number(a.r ?? row.number + 1), hidden: isTrue(a.hidden), cells: [] };
        column = -1;
      } else if (name === 'col' && isTrue(a.hidden))
        for (let i = Math.max(1, Number(a.min)); i <= Math.min(Number(a.max), maxTableColumns); i++)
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
      else inline.text(piece);
    },
    close: (name) => {
      if (name === 'v') inValue = false;
      else if (name === 'c' && cell !== undefined) {
        const value = cellOf(cell, inline.take, book);
        // A stray space far to the right does not widen the sheet.
        if (value !== undefined && (column < maxTableColumns || value.value.trim() !== ''))
          row.cells[column] = value;
        cell = undefined;
      } else if (name === 'row' && row.cells.length > 0) batch.push(row);
      else inline.close(name);
    },
  });
  for await (const _ of chunks) if (batch.length > 0) yield batch.splice(0);
}
