/** The text that an importer gets for a cell, and the signs that a spreadsheet program has damaged it. */
import { halfWidth } from '@perennial/domain/input/half-width';
import { type Message, msg } from '@perennial/messages/message';
import { type Cell, displayedText, uncalculated } from './workbook/cell.ts';
import { columnLetters } from './workbook/sheet.ts';

const excelDigits = 15;

const invisible = /[\u200B-\u200F\u202A-\u202E\u2060]/;
const visiblePart = /[^\s\u200B-\u200F\u202A-\u202E\u2060](.*[^\s\u200B-\u200F\u202A-\u202E\u2060])?/s;

/** Also removes the zero-width characters that come with text pasted from a web page or a chat. */
const trim = (given: string): string => {
  const text = given.trim();
  return invisible.test(text.charAt(0) + text.slice(-1)) ? (visiblePart.exec(text)?.[0] ?? '') : text;
};

/** Programs other than Excel write a formula's result to a CSV file as 3920.0000000000005. */
const withoutFloatError = (text: string): string =>
  text.length > excelDigits + 1 &&
  /^-?\d{1,12}\.\d{0,10}(0{5,20}|9{5,20})\d{1,2}$/.test(text) &&
  text === String(Number(text))
    ? displayedText({ kind: 'number', value: text })
    : text;

/** Excel replaces the digits after the 15th by zeros. Other programs may store them all. */
const hasLostDigits = (cell: Cell): boolean =>
  cell.kind === 'number' &&
  Math.abs(Number(cell.value)) >= 10 ** excelDigits &&
  (cell.format !== undefined || !/^-?\d{15}0*[1-9]\d*$/.test(cell.value));

/** A number that has lost digits comes in scientific notation, as in a CSV file, so it never passes for the real one. */
export const cellText = (cell: string | Cell | undefined): string => {
  if (typeof cell !== 'object') return withoutFloatError(trim(cell ?? ''));
  if (hasLostDigits(cell))
    return Number(Number(cell.value).toPrecision(excelDigits)).toExponential().toUpperCase();
  return trim(displayedText(cell));
};

/** Exports keep leading zeros by writing `="007"` or `'007`, and write long whole numbers as `13800000001.0`. */
export const codeText = (text: string): string =>
  halfWidth(text)
    .trim()
    .replace(/^="(.*)"$/, '$1')
    .replace(/^'/, '')
    .replace(/^(\d{5,})\.0$/, '$1');

export const isScientific = (text: string): boolean => /^\d(\.\d+)?E\+\d+$/i.test(text);

/** Excel writes a number of 12 or more digits to a CSV file as `6.22202E+18`. */
export const isCutNumber = (text: string): boolean => /^-?\d(\.\d+)?E\+0?(1[1-9]|[2-9]\d)$/i.test(text);

export const cutNumberMessage = (text: string): Message => msg('register.scientificNotation', { text });

const errorValue = /^#(N\/A|REF!|VALUE!|DIV\/0!|NAME\?|NUM!|NULL!|SPILL!|CALC!|#+)$/;

/** An error value such as #REF!, or a formula that has not been calculated. */
export const isErrorText = (text: string): boolean => text === uncalculated || errorValue.test(text);

/** Such as `D7`. `position` counts from 0. */
export const cellReference = (position: number, line: number): string => `${columnLetters(position)}${line}`;

export const errorCellMessage = (text: string, place: string, column: string): Message =>
  text.startsWith('#')
    ? msg('table.errorCell', { place, column, text })
    : msg('table.uncalculatedCell', { place, column });
