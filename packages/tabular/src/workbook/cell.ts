/** A cell as text: either the stored value at full precision, or what Excel displays. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { format, getFormatDateInfo, isValidFormat } from 'numfmt';

export type Cell = {
  /** `error`: `#N/A` and the like, or a formula that has not been calculated. */
  kind: 'text' | 'error' | 'number' | 'date';
  value: string;
  /** Absent for General, and for built-in date formats, which depend on the reader's country. */
  format?: string;
  since1904?: true;
  isStruck?: true;
  /** The symbol font in which `value` shows a picture that is not known. */
  unreadFont?: string;
  /** The range, such as `E2:E3`, of a cell that is merged over rows. Set by `visibleGrid`. */
  merged?: string;
};

/** The days between the first days of the two date systems. */
export const daysTo1904 = 1_462;

/** The value of an `error` cell whose formula has not been calculated. */
export const uncalculated = 'a formula without a saved result';

/** Expands an exponent: `1.5E-7` becomes `0.00000015`. */
const plain = (text: string): string => {
  const match = /^(-?)(\d+)(?:\.(\d*))?e([+-]?\d+)$/i.exec(text);
  if (match === null) return text;
  const [, sign = '', whole = '', part = '', exponent = ''] = match;
  const point = whole.length + Number(exponent);
  const digits = whole + part;
  if (Math.abs(point) > 400) return text;
  if (point <= 0) return `${sign}0.${'0'.repeat(-point)}${digits}`;
  if (point >= digits.length) return sign + digits.padEnd(point, '0');
  return `${sign}${digits.slice(0, point)}.${digits.slice(point)}`;
};

/**
 * Excel stores 1.1 as 1.1000000000000001. Fifteen digits are used if they denote the same double;
 * otherwise the digits stay as in the file.
 */
export const numberText = (text: string): string => {
  const digits = text.replace(/e.*$/i, '').replaceAll(/\D/g, '').replace(/^0+/, '');
  if (digits.length <= 15) return plain(text);
  const shown = Number(Number(text).toPrecision(15));
  return shown === Number(text) && text.includes('.') ? plain(String(shown)) : plain(text);
};

const pad = (n: number, width = 2): string => String(n).padStart(width, '0');

/** `text`: days since 1899-12-31, counting a 29 February 1900 as Excel does, or since 1904-01-01 in old Mac files. */
export const dateText = (text: string, since1904 = false): string => {
  const serial = Number(text);
  if (!Number.isFinite(serial) || serial < 0) return text;
  const ms = Math.round((serial % 1) * dayMs);
  const day = Math.floor(serial) + (ms === dayMs ? 1 : 0);
  const rest = ms % dayMs;
  const thousandths = rest % 1_000 === 0 ? '' : `.${pad(rest % 1_000, 3)}`;
  const clock = `${pad(Math.floor(rest / 3_600_000))}:${pad(Math.floor(rest / 60_000) % 60)}:${pad(Math.floor(rest / 1_000) % 60)}${thousandths}`;
  if (day === 0) return clock;
  if (day === 60 && !since1904) return rest === 0 ? '1900-02-29' : `1900-02-29 ${clock}`;
  const epoch = since1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, day < 60 ? 31 : 30);
  const at = new Date(epoch + day * dayMs);
  if (Number.isNaN(at.getTime())) return text;
  const date = `${pad(at.getUTCFullYear(), 4)}-${pad(at.getUTCMonth() + 1)}-${pad(at.getUTCDate())}`;
  return rest === 0 ? date : `${date} ${clock}`;
};

/** The stored value, whatever the cell's format hides. Dates are `YYYY-MM-DD HH:MM:SS.mmm` without trailing zero parts. */
export const storedText = (cell: Cell): string => {
  if (cell.kind === 'number') return numberText(cell.value);
  if (cell.kind !== 'date') return cell.value;
  // A duration of 36 hours is not noon of 1 January 1900.
  if (/\[(h+|m+|s+)\]/i.test(cell.format ?? '') && Number(cell.value) >= 1)
    return format('[hh]:mm:ss.000', Number(cell.value)).replace(/\.000$/, '');
  return dateText(cell.value, cell.since1904);
};

/** Rounded to the second: programs store 17:30 as anything from 17:29:59.997 to 17:30:00.003. */
export const roundedDateText = ({ value, since1904 }: Cell): string =>
  dateText(String(Math.round(Number(value) * 86_400) / 86_400), since1904);

/** Times and durations are the same in both date systems. */
const showsDay = (pattern: string): boolean => {
  const { year, month, day } = getFormatDateInfo(pattern);
  return year || month || day;
};

/** What the user sees: `12.10`, `00123`. A long number keeps its digits where Excel would show `1.38E+10`. */
export const displayedText = (cell: Cell): string => {
  if (cell.kind !== 'number' && cell.kind !== 'date') return cell.value;
  const number = Number(cell.value);
  if (!Number.isFinite(number)) return cell.value;
  if (cell.format !== undefined && isValidFormat(cell.format))
    return format(cell.format, cell.since1904 && showsDay(cell.format) ? number + daysTo1904 : number);
  if (cell.kind === 'date') return roundedDateText(cell);
  return Number.isInteger(number) ? numberText(cell.value) : plain(String(Number(number.toPrecision(15))));
};

/** The displayed text of a number that its format pads with zeros, as `000000` does. Undefined for any other cell. */
export const paddedCode = (cell: Cell): string | undefined => {
  if (cell.kind !== 'number' || !/^[^#?.,%;0[]*0[^#?.,%;0]*0[^#?,%;]*(;|$)/.test(cell.format ?? ''))
    return undefined;
  const [shown, stored] = [displayedText(cell).trim(), storedText(cell)];
  const isExact = /^\d+$/.test(stored) || Number(shown) === Number(stored);
  return isExact && shown !== stored ? shown : undefined;
};
