/** Finds the cells of a sheet whose font or format makes them doubtful. */
import { readCell } from '@perennial/tabular/read-cell';
import { addDoubt, type Doubts } from './doubtful-cells.ts';
import { cellsOf, isCut, type StoredRow } from './stored-sheets.ts';

/** Its running number, and cells that it shares with other rows, may have been left as they were. */
export const isStruckRow = (
  row: StoredRow,
  names: readonly string[],
  isShared: (at: number) => boolean,
): boolean =>
  Object.values(row.marked ?? {}).some(({ isStruck }) => isStruck) &&
  cellsOf(row).every(
    (text, at) => row.marked?.[at]?.isStruck || !text?.trim() || names[at] === '序号' || isShared(at),
  );

/** Only the numbers are migrated, so amounts in several currencies would be added up, unless a column names them. */
const addCurrencies = (doubts: Doubts, rows: readonly StoredRow[], names: readonly string[]): void => {
  if (names.some((name) => /币|currency/i.test(name))) return;
  const foreign = rows.filter(({ currencies }) => currencies);
  for (const at of new Set(foreign.flatMap(({ currencies = {} }) => Object.keys(currencies).map(Number)))) {
    const shown = new Set(rows.flatMap((row) => (cellsOf(row)[at] ? (row.currencies?.[at] ?? 'CNY') : [])));
    if (shown.size > 1)
      for (const { number: row, currencies } of foreign)
        if (currencies?.[at])
          addDoubt(doubts, 'currency', { column: names[at] ?? '', at, row }, [...shown].join(', '));
  }
};

/** `powers`: of each column's unit. */
export const sheetDoubts = (
  rows: readonly StoredRow[],
  names: readonly string[],
  powers: readonly (number | undefined)[],
  struckRows: ReadonlySet<StoredRow>,
): Doubts => {
  const doubts: Doubts = [];
  for (const one of rows) {
    const row = one.number;
    if (struckRows.has(one)) addDoubt(doubts, 'struck', { column: '', at: 0, row }, cellsOf(one).join(' '));
    for (const [key, cell] of Object.entries(one.marked ?? {})) {
      const place = { column: names[Number(key)] ?? '', at: Number(key), row };
      const { text, doubt } = readCell(cell, 'stored', powers[place.at]);
      if (cell.isStruck && !struckRows.has(one)) addDoubt(doubts, 'struck', place, text);
      if (isCut(cell)) addDoubt(doubts, 'cut', place, text);
      if (doubt && doubt !== 'error') addDoubt(doubts, doubt, place, cell.unreadFont ?? cell.format ?? '');
    }
  }
  addCurrencies(doubts, rows, names);
  return doubts;
};
