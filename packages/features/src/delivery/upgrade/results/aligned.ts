/** Splits padded lines into the columns that the dashes under the header mark. */
import type { Row } from './table.ts';
import { isAbsent, isNumberOrDate } from './values.ts';

/** sqlcmd aligns numbers and dates to the right, and writes 0.5 as `.5`. Leading spaces of other values are data. */
export const unpadded = (cell: string): string =>
  isAbsent(cell.trim()) || isNumberOrDate(cell.trim())
    ? cell.trim().replace(/^(-?)\./, (_, sign: string) => `${sign}0.`)
    : cell.trimEnd();

const cut = (line: string, widths: readonly number[], separator: string): Row | undefined => {
  const cells: string[] = [];
  let start = 0;
  for (const [i, width] of widths.entries()) {
    const end = i === widths.length - 1 ? line.length : start + width;
    if (end < line.length && line[end] !== separator) return undefined;
    // A separator beyond the last column's width shows that the earlier ones matched by chance.
    if (i > 0 && line.slice(start, end).trimEnd().length > width && line.includes(separator, start))
      return undefined;
    cells.push(unpadded(line.slice(start, end).replaceAll('\0', '')));
    start = end + 1;
  }
  return cells;
};

/** In GBK, a Chinese character takes two positions. NUL fills the second; decoded text contains none. */
const byBytes = (line: string): string => line.replace(/[\u0080-\uffff]/g, '$&\0');

/** Padding inside a value shows a cut in the wrong place. */
const paddedValues = (rows: readonly Row[]): number =>
  rows.filter((row) => row.some((cell) => cell.includes('  '))).length;

/** Undefined if the lines are not padded, as with `sqlcmd -W`. */
export const alignedRows = (
  lines: readonly string[],
  dashes: string,
  separator: string,
): Row[] | undefined => {
  const widths = dashes.split(separator).map(({ length }) => length);
  return [lines, lines.map(byBytes)]
    .map((padded) => padded.map((line) => cut(line, widths, separator)))
    .filter((rows): rows is Row[] => !rows.includes(undefined))
    .sort((a, b) => paddedValues(a) - paddedValues(b))[0];
};
