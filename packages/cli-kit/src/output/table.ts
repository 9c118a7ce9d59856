/** Tables whose rows are objects, keyed by the codes of their headings. */

import { oneLine } from '@perennial/domain/text/rules';
import Table from 'cli-table3';
import { type MessageCode, t } from '../language.ts';
import { fit } from './fit.ts';

type HeadingOf<Code> = Code extends `heading.${infer Name}` ? Name : never;
export type Heading = HeadingOf<MessageCode>;
export type Row = { [Name in Heading]?: string | number | false | null };

export const heading = (name: Heading): string => t(`heading.${name}`);

const textOf = (cell: Row[Heading]): string => (cell === false ? '' : oneLine(String(cell ?? '')));

const borderless = {
  'top': '',
  'top-mid': '',
  'top-left': '',
  'top-right': '',
  'bottom': '',
  'bottom-mid': '',
  'bottom-left': '',
  'bottom-right': '',
  'left': '',
  'left-mid': '',
  'mid': '',
  'mid-mid': '',
  'right': '',
  'right-mid': '',
  'middle': '  ',
};

/** Aligns columns, also with Chinese text. Each cell becomes one line without control characters. */
export const grid = (head: string[], rows: string[][]): string => {
  const table = new Table({
    head,
    chars: borderless,
    style: { 'head': [], 'border': [], 'padding-left': 0, 'padding-right': 0 },
  });
  for (const row of rows) table.push(row.map((cell) => oneLine(cell)));
  return table
    .toString()
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n');
};

const columnsOf = (rows: readonly Row[]): Heading[] => Object.keys(rows[0] ?? {}) as Heading[];

const cellsOf = (rows: readonly Row[], columns: Heading[]): string[][] =>
  rows.map((row) => columns.map((column) => textOf(row[column])));

/** One line per row, however wide. Empty without rows. */
export const wideTable = (rows: readonly Row[]): string => {
  const columns = columnsOf(rows);
  return grid(columns.map(heading), cellsOf(rows, columns));
};

/** Wraps cells to fit the page, except the `unwrapped` columns (by default the first), which users copy. Empty without rows. */
export const table = (rows: readonly Row[], unwrapped?: readonly Heading[]): string => {
  const columns = columnsOf(rows);
  const head = columns.map(heading);
  return grid(
    head,
    fit(
      head,
      cellsOf(rows, columns),
      unwrapped?.map((name) => columns.indexOf(name)),
    ),
  );
};

/** One name and value per line. Empty values are left out. */
export const facts = (row: Row): string =>
  grid(
    [],
    columnsOf([row]).flatMap((name) =>
      textOf(row[name]) === '' ? [] : [[heading(name), textOf(row[name])]],
    ),
  );
