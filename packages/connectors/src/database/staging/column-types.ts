/** Chooses the SQL type of a staged column from all of its values. No type may change a value. */

import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { amountText, parseDisplayedAmount } from '@perennial/domain/delivery/migration/value/amount';
import { storedType } from '../bacpac/types.ts';
import { isAmountColumn, isCodeColumn, isRatioColumn } from '../files/column-meaning.ts';
import { exactTypes } from '../target/define-files.ts';

export type StagedColumn = {
  name: string;
  /** Call for every value before the other functions. */
  see: (text: string, row: number) => void;
  type: () => string;
  stored: (text: string) => string | null;
  /** The first row that keeps a column of numbers from being numeric. */
  strayRow?: () => number | undefined;
};

/** Whole numbers are `numeric` too, so that 5 / 2 is 2.5 as in a spreadsheet. */
const candidates = exactTypes.filter(([type]) => type !== 'bigint');

export const fileColumn = ({ name }: ColumnInfo): StagedColumn => {
  const isFigure = isAmountColumn(name) || isRatioColumn(name);
  const figureOf = (text: string) =>
    isFigure && !/^0\d/.test(text) ? parseDisplayedAmount(text) : undefined;
  let left = isCodeColumn(name) ? [] : candidates;
  let isEmpty = true;
  let stray: number | undefined;
  const type = (): string => (isEmpty && !isFigure ? 'text' : (left[0]?.[0] ?? 'text'));
  return {
    name,
    see: (text, row) => {
      if (left.length === 0 || text.trim() === '') return;
      const wasNumeric = type() === 'numeric';
      left = left.filter(([one, fits]) => fits(text) || (one === 'numeric' && figureOf(text)));
      isEmpty = false;
      if (wasNumeric && left.length === 0) stray = row;
    },
    type,
    stored: (text) => {
      if (type() === 'text') return text;
      const figure = figureOf(text);
      return figure ? amountText(figure) : text.trim() || null;
    },
    strayRow: () => stray,
  };
};

export const bacpacColumn = ({ name, type, kind, length, precision, scale }: ColumnInfo): StagedColumn => {
  const digits = kind.startsWith('time') ? Number(/\((\d)\)/.exec(type)?.[1] ?? 7) : scale;
  const declared = { name: type.replace(/\(.*/, ''), nullable: true, length, precision, scale: digits };
  let staged = kind === 'boolean' ? 'boolean' : (storedType(declared)?.postgres ?? 'text');
  return {
    name,
    see: (text) => {
      // PostgreSQL would round SQL Server's seventh digit.
      if (kind.startsWith('time') && /\.\d{6}[1-9]/.test(text)) staged = 'text';
    },
    type: () => staged,
    stored: (text) => text,
  };
};
