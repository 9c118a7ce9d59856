/** Turns a cell into what its author saw, or into a doubt. Every import and every migration reads its cells here. */

import {
  amountText,
  parseAmount,
  parseDisplayedAmount,
} from '@perennial/domain/delivery/migration/value/amount';
import { halfWidth } from '@perennial/domain/input/half-width';
import { splitCurrency } from '@perennial/domain/input/money';
import { cellText, isErrorText } from './cell-text.ts';
import { type Cell, displayedText, roundedDateText, storedText, uncalculated } from './workbook/cell.ts';
import { type Notation, notationOf, powerIn } from './workbook/notation.ts';

/**
 * - `displayed`: the trimmed text on the screen.
 * - `date`: a date is `YYYY-MM-DD HH:MM:SS`, or one half of it.
 * - `money`: a number has all its digits, in the column's unit, and any text that its format adds.
 * - `stored`: a number has all its digits, in the column's unit, and a text keeps its spaces.
 */
export type ReadAs = 'displayed' | 'date' | 'money' | 'stored';

/** `scale`: the format divides the number by one factor, and the unit stands for another. */
export type Doubt = 'error' | 'uncalculated' | 'font' | 'scale' | 'currency';

export type Seen = {
  text: string;
  doubt?: Doubt | undefined;
  /** The one that its format shows. */
  currency?: string | undefined;
  /** Its value depends on the column's unit. */
  isScaled?: boolean;
};

/** `power`: 4 for 万元, 0 for 元. Undefined if neither the heading nor the title names a unit. */
export type ColumnUnit = { power: number | undefined; currency: string | undefined };

const moneyUnit =
  /(?:人民币|RMB)?\s*[十百千仟万萬亿億]*(?:[美欧港日]?元|[美港][金币])|in (?:thousands|millions)/i;

const unitIn = (text: string): ColumnUnit => ({
  power: /thousands/i.test(text) ? 3 : /millions/i.test(text) ? 6 : powerIn(text),
  currency: splitCurrency(text).currency,
});

/** The patterns take quadratic time on a hostile text. */
const maxSearched = 1_000;

const statedUnit = new RegExp(`(?:单位\\s*:?\\s*|\\()(${moneyUnit.source})`, 'i');

/** Not the sum in 100万元以上客户. */
const largeUnit = /(?<![\d十百千万亿] ?)([十百千万亿]+[美港欧日]?元|in (?:thousands|millions))/i;

/** The unit that a title such as 单位：万元 gives to the sums of money below it. */
export const unitOfTitle = (title: string): ColumnUnit => {
  const text = halfWidth(title.slice(0, maxSearched));
  return unitIn((statedUnit.exec(text) ?? largeUnit.exec(text))?.[1] ?? '');
};

/** From a heading such as 年费(万元). Undefined if it names no unit of money. */
export const unitOfHeading = (heading: string): ColumnUnit | undefined => {
  const text = halfWidth(heading.slice(0, maxSearched));
  const [, inBrackets, after] = /\((.*)\)|([十百千万亿]+[美欧港日]?元)/s.exec(text) ?? [];
  const own = inBrackets ?? after ?? '';
  const isMoney = moneyUnit.test(own) || /^[万萬千]$/.test(own) || splitCurrency(own).currency;
  return isMoney ? unitIn(own) : undefined;
};

/** Multiplies by ten to the power, exactly. */
const shifted = (number: string, power: number): string => {
  const amount = power === 0 ? undefined : parseAmount(`${number}e${power}`);
  return amount
    ? amountText(amount)
        .replace(/(\.\d*?)0+$/, '$1')
        .replace(/\.$/, '')
    : number;
};

/** A sum that names its own unit, as 5000元 does under 年费(万元), in the unit of its column. Other text stays. */
export const inColumnUnit = (text: string, power: number): string => {
  const [, number = '', unit = ''] =
    /^(.*?)([十百千万萬亿億]*[万萬千亿億元圆])\s*$/s.exec(text.slice(0, maxSearched)) ?? [];
  const amount = unit ? parseDisplayedAmount(number) : undefined;
  return amount ? shifted(amountText(amount), (powerIn(unit) ?? 0) - power) : text;
};

/** The unit applies to the displayed number. Without any unit, a scaled number means what is stored. */
const shiftOf = ({ divisor, unit }: Notation, column: number | undefined): number | undefined => {
  const power = unit ?? column;
  if (power === undefined || (power === 0 && unit === undefined)) return 0;
  return divisor === 0 || divisor === power ? power - divisor - (column ?? 0) : undefined;
};

const readNumber = (cell: Cell, as: 'money' | 'stored', column: number | undefined): Seen => {
  const digits = as === 'money' ? displayedText({ kind: 'number', value: cell.value }) : storedText(cell);
  if (cell.format === undefined) return { text: digits };
  if (as === 'money' && displayedText(cell).includes('%')) return { text: displayedText(cell).trim() };
  const notation = notationOf(cell.format, Number(cell.value), as === 'money');
  const { divisor, unit, currency, rest } = notation;
  const [shift, isScaled] = [shiftOf(notation, column), divisor !== 0 || unit !== undefined];
  if (shift === undefined) return { text: digits, doubt: 'scale', isScaled };
  const text = shifted(digits, shift);
  if (as === 'stored') return { text, currency: currency ?? undefined, isScaled };
  if (currency === null) return { text, doubt: 'currency' };
  return { text: `${currency ?? ''} ${text}${rest}`.trim(), currency };
};

/** Excel shows a date that has lost its format as its serial number. */
const isSerial = ({ kind, value }: Cell): boolean => kind === 'number' && /^[3-6]\d{4}(\.\d+)?$/.test(value);

/** `power`: that of the column's unit. */
export const readCell = (cell: string | Cell | undefined, as: ReadAs, power?: number): Seen => {
  if (typeof cell !== 'object') {
    const text = cellText(cell);
    return { text, doubt: isErrorText(text) ? 'error' : undefined };
  }
  const { kind, value } = cell;
  if (kind === 'error') return { text: value, doubt: value === uncalculated ? 'uncalculated' : 'error' };
  if (cell.unreadFont) return { text: value, doubt: 'font' };
  if (kind === 'number' && (as === 'money' || as === 'stored')) return readNumber(cell, as, power);
  if (as === 'stored') return { text: storedText(cell) };
  if (as === 'date' && (kind === 'date' || (cell.since1904 && isSerial(cell))))
    return { text: roundedDateText(cell) };
  const text = cellText(cell);
  return { text, doubt: isErrorText(text) ? 'error' : undefined };
};
