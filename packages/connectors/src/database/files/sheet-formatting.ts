/** Where a sheet displays other values than it stores: merged cells, units, struck cells, and codes padded with zeros. */

import type { SheetSettings } from '@perennial/domain/delivery/migration/plan/rules';
import type { SheetFacts } from '@perennial/domain/delivery/migration/schema-info/rules';
import { parseDisplayedAmount } from '@perennial/domain/delivery/migration/value/amount';
import { readCell } from '@perennial/tabular/read-cell';
import type { MergedRange } from '@perennial/tabular/workbook/sheet';
import { mayBeAmountColumn, unitOfColumn } from './column-meaning.ts';
import { isStruckRow, sheetDoubts } from './sheet-doubts.ts';
import { cellsOf, type StoredRow } from './stored-sheets.ts';

type Formatting = {
  found: Pick<SheetFacts, 'merged' | 'codes' | 'doubts'>;
  /** Without the struck rows that the settings leave out. */
  rows: readonly StoredRow[];
  /** A row's cells as the settings say to read them. */
  read: (row: StoredRow) => (string | null)[];
};

export const sheetFormatting = (
  rows: readonly StoredRow[],
  ranges: readonly MergedRange[],
  names: readonly string[],
  settings: SheetSettings,
  title: string,
): Formatting => {
  const powers = names.map((name) => unitOfColumn(name, title).power);
  const ownCells = (row: StoredRow): (string | null)[] => {
    const cells = cellsOf(row);
    for (const [key, cell] of row.marked ? Object.entries(row.marked) : []) {
      const isOmitted = cell.isStruck && settings.struck === 'omit';
      cells[Number(key)] = isOmitted ? null : readCell(cell, 'stored', powers[Number(key)]).text;
    }
    if (!row.codes) return cells;
    return cells.map((text, i) =>
      settings.codes?.[names[i] ?? ''] === 'displayed' ? (row.codes?.[i] ?? text) : text,
    );
  };
  const coded = rows.filter((row) => row.codes);
  const codes = names.flatMap((column, i) => {
    const row = coded.find((one) => one.codes?.[i]);
    return row ? [{ column, stored: cellsOf(row)[i] ?? '', displayed: row.codes?.[i] ?? '' }] : [];
  });

  const tall = ranges.filter(({ firstRow, lastRow }) => lastRow > firstRow);
  const indexes = new Map(tall.length > 0 ? rows.map(({ number }, i) => [number, i]) : []);
  const merged = new Map<string, boolean>();
  const shared = new Set<string>();
  const fills = new Map<StoredRow, [column: number, value: string][]>();
  for (const { column, firstRow, lastRow } of tall) {
    const at = indexes.get(firstRow) ?? rows.length;
    const [first, ...below] = rows
      .slice(at, at + lastRow - firstRow + 1)
      .filter(({ number }) => number <= lastRow);
    const [name, value] = [names[column], first && ownCells(first)[column]];
    if (name === undefined || !value || below.length === 0) continue;
    shared.add(`${firstRow} ${column}`);
    merged.set(
      name,
      merged.get(name) || (mayBeAmountColumn(name) && parseDisplayedAmount(value) !== undefined),
    );
    if (settings.merged === 'fill' && !settings.mergedOnce?.includes(name))
      for (const row of below) fills.set(row, [...(fills.get(row) ?? []), [column, value]]);
  }

  const struck = new Set(
    rows.filter((row) => isStruckRow(row, names, (at) => shared.has(`${row.number} ${at}`))),
  );
  const doubts = sheetDoubts(rows, names, powers, struck);

  return {
    rows: settings.struck === 'omit' ? rows.filter((row) => !struck.has(row)) : rows,
    found: { merged: [...merged].map(([column, isAmount]) => ({ column, isAmount })), codes, doubts },
    read: (row) => {
      const cells = ownCells(row);
      for (const [column, value] of fills.get(row) ?? []) cells[column] ||= value;
      return cells;
    },
  };
};
