import { withoutControls } from './rules.ts';

const cellOf = (given: string): string => {
  const text = withoutControls(given).trimStart();
  const isFormula = /^[=+\-@＝＋－＠]/.test(text) && !/^-\d+(\.\d+)?$/.test(text);
  const inert = isFormula ? `'${text}` : text;
  return /[",;\t\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
};

/** CSV for programs and spreadsheets. Text never becomes a formula, and a negative number stays a number. */
export const dataCsv = (rows: readonly (readonly string[])[]): string =>
  `\ufeff${rows.map((row) => `${row.map(cellOf).join(',')}\r\n`).join('')}`;
