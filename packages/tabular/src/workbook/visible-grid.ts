/** What a user sees on opening a workbook: one visible sheet, without its hidden rows. */

import { msg } from '@perennial/messages/message';
import { cellReference } from '../cell-text.ts';
import { TableError } from '../error.ts';
import { type Grid, type HeaderScore, headerSearchRows, type Note, someOf } from '../grid.ts';
import { openWorkbook, type Sheet } from './open.ts';
import { maxTableColumns, type SheetLayout, type SheetRow } from './sheet.ts';

/** Of hidden rows only the numbers are kept: a filter may hide a million. */
const firstRows = async (sheet: Sheet, limit: number, layout?: SheetLayout) => {
  const visible: SheetRow[] = [];
  const hidden: number[] = [];
  for await (const batch of sheet.rows(layout)) {
    for (const row of batch) {
      if (!row.cells.some((cell) => cell?.value.trim())) continue;
      if (row.hidden) hidden.push(row.number);
      else if (row.cells.length <= maxTableColumns) visible.push(row);
      else {
        const place = cellReference(row.cells.length - 1, row.number);
        throw new TableError(
          'xlsx',
          msg('table.tooManyColumns', { place, max: maxTableColumns }),
          row.number,
        );
      }
    }
    if (visible.length >= limit) break;
  }
  return { visible: visible.slice(0, limit), hidden };
};

const rowsNumbered = async (sheet: Sheet, numbers: ReadonlySet<number>): Promise<SheetRow[]> => {
  const rows: SheetRow[] = [];
  if (numbers.size === 0) return rows;
  for await (const batch of sheet.rows()) {
    rows.push(...batch.filter(({ number }) => numbers.has(number)));
    if (rows.length === numbers.size) break;
  }
  return rows;
};

/** A cell merged over several rows shows its value for each of them, also if its own row is hidden. */
const fillMerged = async (sheet: Sheet, visible: SheetRow[], hidden: number[], { merged }: SheetLayout) => {
  const tall = merged.filter(({ firstRow, lastRow }) => lastRow > firstRow);
  const firsts = new Set(tall.map(({ firstRow }) => firstRow));
  const above = await rowsNumbered(sheet, new Set(hidden.filter((number) => firsts.has(number))));
  const rows = [...visible, ...above].sort((a, b) => a.number - b.number);
  const indexes = new Map(rows.map(({ number }, i) => [number, i]));
  for (const { column, lastColumn, firstRow, lastRow } of tall) {
    const first = indexes.get(firstRow) ?? rows.length;
    const own = rows[first]?.cells[column];
    if (own === undefined) continue;
    const cell = {
      ...own,
      merged: `${cellReference(column, firstRow)}:${cellReference(lastColumn, lastRow)}`,
    };
    // A program may keep the values that a merged cell covers, but nobody sees them.
    for (let i = first; (rows[i]?.number ?? Infinity) <= lastRow; i++) {
      const { cells = [] } = rows[i] ?? {};
      // Ranges do not overlap in a valid file, and would make this slow.
      if (cells[column]?.merged) break;
      cells[column] = cell;
    }
  }
};

const skipped = ({ name, hidden }: Sheet): Note => ({
  code: 'sheet',
  ...(hidden ? msg('table.hiddenSheet', { name }) : msg('table.otherSheet', { name })),
});

const gridOf = async (sheet: Sheet, limit: number, notes: Note[]): Promise<Grid> => {
  const layout: SheetLayout = { hiddenColumns: new Set(), merged: [] };
  const { visible, hidden } = await firstRows(sheet, limit, layout);
  await fillMerged(sheet, visible, hidden, layout);
  const lines = someOf(hidden);
  if (hidden.length > 0)
    notes.push({
      code: 'row',
      ...msg('table.hiddenRows', { lines }),
    });
  return {
    sheet: sheet.name,
    rows: visible.map(({ number, cells }) => ({ line: number, cells })),
    hiddenColumns: layout.hiddenColumns,
    notes,
  };
};

/** Reads every visible sheet that has cells. `notes` names the hidden ones. */
export const visibleGrids = async (
  bytes: Uint8Array,
  limit: number,
): Promise<{ grids: Grid[]; notes: Note[] }> => {
  const sheets = await openWorkbook(bytes);
  const grids: Grid[] = [];
  for (const sheet of sheets) if (!sheet.hidden) grids.push(await gridOf(sheet, limit, []));
  const filled = grids.filter(({ rows }) => rows.length > 0);
  return {
    grids: filled.map((grid) => ({ ...grid, hasOtherSheets: filled.length > 1 })),
    notes: sheets.filter(({ hidden }) => hidden).map(skipped),
  };
};

/** Reads the sheet named `wanted`, or else the first visible one with known headings. Others are named in the notes. */
export const visibleGrid = async (
  bytes: Uint8Array,
  wanted: string | undefined,
  score: HeaderScore,
  limit: number,
): Promise<Grid> => {
  const filled: { sheet: Sheet; score: number }[] = [];
  for (const sheet of await openWorkbook(bytes)) {
    const { visible } = await firstRows(sheet, headerSearchRows);
    const scores = visible.map(({ number, cells }) => score({ line: number, cells }));
    if (visible.length > 0) filled.push({ sheet, score: Math.max(...scores) });
  }
  const shown = filled.filter(({ sheet }) => !sheet.hidden);
  const chosen =
    wanted === undefined
      ? (shown.find((one) => one.score > 1) ?? shown.find((one) => one.score > 0) ?? shown[0])
      : filled.find(({ sheet }) => sheet.name.trim().toLowerCase() === wanted.trim().toLowerCase());
  if (chosen === undefined) {
    if (filled.length === 0) return { rows: [], notes: [] };
    const names = someOf(filled.map(({ sheet }) => `"${sheet.name}"`));
    throw new TableError(
      'sheet',
      wanted === undefined
        ? msg('table.noVisibleSheet', { names })
        : msg('table.noSuchSheet', { wanted, names }),
    );
  }
  const notes = filled.filter((one) => one !== chosen).map(({ sheet }) => skipped(sheet));
  return { ...(await gridOf(chosen.sheet, limit, notes)), hasOtherSheets: filled.length > 1 };
};
