/** Collects the cells that look right in a sheet, but are other values than their author means. */

import type { SheetDoubt } from '@perennial/domain/delivery/migration/schema-info/rules';
import { shorten } from '@perennial/domain/text/rules';
import { columnLetters } from '@perennial/tabular/workbook/sheet';
import { isCodeColumn } from './column-meaning.ts';

export type Doubts = SheetDoubt[];

const maxRows = 5;

/** `6.22202E+18`, as Excel saves a long number in a text file. */
const shortened = /^\d(\.\d+)?E\+(1[1-9]|[2-9]\d)$/;

/** `at`: the column's position. */
export const addDoubt = (
  doubts: Doubts,
  kind: SheetDoubt['kind'],
  { column, at, row }: { column: string; at: number; row: number },
  text: string,
): void => {
  const known = doubts.find((one) => one.kind === kind && one.column === column);
  if (!known)
    doubts.push({ kind, column, letter: columnLetters(at), rows: [row], example: shorten(text.trim(), 30) });
  else if (known.rows.length < maxRows) known.rows.push(row);
};

/** Returns a function that adds the doubts about one row's codes. */
export const codeChecker = (columns: readonly string[], doubts: Doubts) => {
  const codes = [...columns.entries()].filter(([, name]) => isCodeColumn(name));
  return (row: number, cells: readonly (string | null)[]): void => {
    for (const [at, column] of codes) {
      const text = cells[at] ?? '';
      if (text.trim() !== '' && text.trim() !== text) addDoubt(doubts, 'spaces', { column, at, row }, text);
      if (shortened.test(text.trim())) addDoubt(doubts, 'cut', { column, at, row }, text);
    }
  };
};
