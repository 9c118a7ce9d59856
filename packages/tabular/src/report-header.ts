/** Finds the header of an exported report whose columns are unknown: below its titles, and on one or more rows. */
import type { MergedRange } from './workbook/sheet.ts';

type Cells = readonly (string | null)[];
export type NumberedRow = { number: number; cells: Cells };

const maxHeaderRows = 3;

const filled = (cells: Cells): string[] => cells.flatMap((cell) => cell?.trim() || []);
const isNumeric = (cell: string | null | undefined): boolean =>
  /^[-¥￥$]?\d[\d.,:/ %-]*$/.test(cell?.trim() ?? '');

const isTitle = (cells: Cells, width: number): boolean => {
  const texts = filled(cells);
  if (texts.length === 1) return width > 2 || (width === 2 && !cells[1]);
  const labelled = texts.filter((text) => /^[^(（]+[:：]/.test(text));
  return (
    labelled.length * 2 >= texts.length &&
    (texts.length < width || texts.every((text) => text.includes('：')))
  );
};

const continuesBelow = (
  [top, next, ...data]: readonly NumberedRow[],
  merged: readonly MergedRange[],
): boolean => {
  if (!top || !next || next.number !== top.number + 1) return false;
  const ranges = merged.filter(({ firstRow, lastRow }) => firstRow <= top.number && top.number <= lastRow);
  if (ranges.some(({ lastRow }) => lastRow >= next.number)) return true;
  if (next.cells.some(isNumeric)) return false;
  if (ranges.some(({ column, lastColumn }) => filled(next.cells.slice(column, lastColumn + 1)).length > 1))
    return true;
  // Without merged cells, a group leaves a gap or repeats itself, and the row below has words where the data has numbers.
  const hasGroup = next.cells.some(
    (cell, i) => cell && i > 0 && (!top.cells[i] || top.cells[i] === top.cells[i - 1]),
  );
  const isHeading = (cell: string | null, i: number): boolean =>
    /\p{L}/u.test(cell ?? '') && isNumeric(data[0]?.cells[i]);
  if (hasGroup) return next.cells.some(isHeading);
  return !next.cells[0] && next.cells.every((cell, i) => !cell || isHeading(cell, i));
};

/** `first`: the first rows of the table. Returns only what differs from a header on the first row. */
export const findHeader = (
  first: readonly NumberedRow[],
  merged: readonly MergedRange[] = [],
): { skip?: number; headerRows?: number } => {
  const rows = first.filter(({ cells }) => filled(cells).length > 0);
  const width = Math.max(...rows.map(({ cells }) => filled(cells).length));
  const at = rows.findIndex(({ cells }) => !isTitle(cells, width));
  const header = rows[at];
  if (!header || header.cells.filter(isNumeric).length * 2 >= filled(header.cells).length) return {};
  let headerRows = 1;
  while (headerRows < maxHeaderRows && continuesBelow(rows.slice(at + headerRows - 1), merged))
    headerRows += 1;
  return { ...(header !== first[0] && { skip: header.number - 1 }), ...(headerRows > 1 && { headerRows }) };
};

/** The text above the lowest row of the header, which may state a unit. */
export const titleOf = (
  first: readonly NumberedRow[],
  { skip = 0, headerRows = 1 }: { skip?: number | undefined; headerRows?: number | undefined },
): string =>
  first
    .filter(({ number }) => number < skip + headerRows)
    .flatMap(({ cells }) => filled(cells))
    .join(' ');

/** A column is named by its lowest heading. Where that is ambiguous, its groups come first: `期末_数量`. */
export const joinHeader = (rows: readonly Cells[]): (string | null)[] => {
  const paths: string[][] = [];
  for (let i = 0; i < Math.max(...rows.map((cells) => cells.length)); i++) {
    const own = rows.map((cells) => cells[i]?.trim() ?? '');
    const start = own.findIndex((text) => text !== '');
    paths.push(own.map((text, level) => (level < start ? (paths[i - 1]?.[level] ?? '') : text)));
  }
  const lowest = paths.map((path) => filled(path).at(-1) ?? null);
  return lowest.map((name, i) =>
    name === null || lowest.indexOf(name) === lowest.lastIndexOf(name)
      ? name
      : [...new Set(filled(paths[i] ?? []))].join('_'),
  );
};
