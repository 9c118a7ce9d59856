/** Reads a sheet's text as the person who made the sheet sees it. What does not fit is left for the column to refuse. */
import { isNumeric } from '../reconciliation/amount-names.ts';
import type { ColumnInfo } from '../schema-info/rules.ts';
import { type Amount, amountText, parseAmount, parseDisplayedAmount, roundAmount } from './amount.ts';

/** Excel stores a formula's result with 17 digits, and shows at most this many. */
const excelDigits = 15;

/** 3920.0000000000005 is 3920. Undefined unless Excel's digits fit into `scale` decimals. */
const withoutFloatError = (amount: Amount, scale: number): Amount | undefined => {
  const digits = `${amount.units < 0n ? -amount.units : amount.units}`.length;
  const shownScale = amount.scale - (digits - excelDigits);
  if (digits <= excelDigits || shownScale <= scale) return undefined;
  const shown = roundAmount(amount, shownScale);
  return shown.units % 10n ** BigInt(shownScale - scale) === 0n ? roundAmount(shown, scale) : undefined;
};

/** `scale`: the decimals that its column keeps. */
export const amountIn = (text: string, scale: number | undefined): string => {
  const isDisplayed = /[^\d.eE+-]|-$/.test(text);
  if (!isDisplayed && text.length <= excelDigits) return text;
  const amount = isDisplayed ? parseDisplayedAmount(text) : parseAmount(text);
  const exact = amount && scale !== undefined ? withoutFloatError(amount, scale) : undefined;
  if (exact) return amountText(exact);
  return amount && isDisplayed ? amountText(amount) : text;
};

const yearFirst =
  /^(\d{4})[-/.年](\d{1,2})[-/.月](\d{1,2})日?(?:[ T]+(\d{1,2})(:\d\d(?::\d\d(?:\.\d+)?)?))?$/;

const compactDate = /^((?:19|20)\d\d)([01]\d)([0-3]\d)$/;

/** A date that begins with its four-digit year, as ISO text. 03/04/2028 and 28-07-31 are ambiguous, and stay as they are. */
export const isoDateIn = (text: string): string => {
  const [, year, month = '', day = '', hour, rest] =
    yearFirst.exec(text.trim()) ?? compactDate.exec(text.trim()) ?? [];
  if (!year) return text;
  const date = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`;
  return hour ? `${date} ${hour.padStart(2, '0')}${rest}` : date;
};

const flagIn = (text: string): string =>
  text.replace(/^\s*[是√✓✔☑]\s*$/, '1').replace(/^\s*[否×✗✘☒☐]\s*$/, '0');

/** Undefined if the column takes a cell's text as it is. */
export const sheetReaderFor = (column: ColumnInfo): ((text: string) => string) | undefined => {
  if (['date', 'timestamp', 'timestamptz'].includes(column.kind)) return isoDateIn;
  if (column.kind === 'boolean') return flagIn;
  if (!isNumeric(column)) return undefined;
  // MySQL's flags are small integers.
  if (/^(tiny|small)int/.test(column.type)) return (text) => amountIn(flagIn(text), 0);
  const scale = column.kind === 'integer' ? 0 : column.scale;
  return (text) => amountIn(text, scale);
};
