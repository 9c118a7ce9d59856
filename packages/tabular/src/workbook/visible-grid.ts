/** What a user sees on opening a workbook: one visible sheet, without its hidden rows. */

import { withZh } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { TableError } from '../error.ts';
import { type Grid, type HeaderScore, headerSearchRows, type Note, someOf } from '../grid.ts';
import { openWorkbook, type Sheet } from './open.ts';
import type { SheetLayout, SheetRow } from './sheet.ts';

/** Wider sheets are no tables of ours, and each column costs memory in every row. */
const maxColumns = 1_000;

const firstRows = async (sheet: Sheet, limit: number, layout?: SheetLayout) => {
  const visible: SheetRow[] = [];
  const hidden: SheetRow[] = [];
  for await (const batch of sheet.rows(layout)) {
    for (const row of batch) {
      if (row.cells.length > maxColumns)
        throw new TableError('xlsx', msg('table.tooManyColumns', { max: maxColumns }), row.number);
      if (row.cells.some((cell) => cell?.value.trim())) (row.hidden ? hidden : visible).push(row);
    }
    if (visible.length >= limit) break;
  }
  return { visible: visible.slice(0, limit), hidden };
};

/** A cell merged over several rows shows its value for each of them. */
const fillMerged = (rows: SheetRow[], { merged }: SheetLayout): void => {
  rows.sort((a, b) => a.number - b.number);
  const indexes = new Map(rows.map(({ number }, i) => [number, i]));
  for (const { column, firstRow, lastRow } of merged) {
    const first = indexes.get(firstRow) ?? rows.length;
    const cell = rows[first]?.cells[column];
    for (let i = first + 1; cell !== undefined; i++) {
      const row = rows[i];
      if (row === undefined || row.number > lastRow || row.cells[column] !== undefined) break;
      row.cells[column] = cell;
    }
  }
};

const skipped = ({ name, hidden }: Sheet): Note => ({
  code: 'sheet',
  ...(hidden ? withZh(msg('table.hiddenSheet', { name })) : withZh(msg('table.otherSheet', { name }))),
});

const gridOf = async (sheet: Sheet, limit: number, notes: Note[]): Promise<Grid> => {
  const layout: SheetLayout = { hiddenColumns: new Set(), merged: [] };
  const { visible, hidden } = await firstRows(sheet, limit, layout);
  fillMerged([...visible, ...hidden], layout);
  const lines = someOf(hidden.map(({ number }) => number));
  if (hidden.length > 0)
    notes.push({
      code: 'row',
      ...withZh(msg('table.hiddenRows', { lines })),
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
