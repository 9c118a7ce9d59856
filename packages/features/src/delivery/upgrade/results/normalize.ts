/** Removes from a result what differs from the other file only because of how each was saved. */
import { msg } from '@perennial/messages/message';
import { sameHeader } from './header.ts';
import { type ResultTable, type Row, widthOf } from './table.ts';
import { canonical } from './values.ts';

type Step = (table: ResultTable, other: ResultTable) => ResultTable;
export type Pair = readonly [before: ResultTable, after: ResultTable];

const mapRows = (table: ResultTable, change: (row: Row) => Row): ResultTable => ({
  ...table,
  ...(table.header && { header: change(table.header) }),
  rows: table.rows.map(change),
});

/** A grid may be pasted to the right of column A, and a sheet does not store empty columns at its end. */
const fitSheet: Step = (table, other) => {
  if (table.format !== 'xlsx' || other.rows.length === 0) return table;
  const surplus = widthOf(table.rows) - widthOf(other.rows);
  if (surplus > 0 && table.rows.every((row) => !row.slice(0, surplus).some(Boolean)))
    return mapRows(table, (row) => row.slice(surplus));
  const isPadded = (row: Row): boolean => !row.slice(surplus).some(Boolean);
  return surplus < 0 && table.rows.length === other.rows.length && other.rows.every(isPadded)
    ? mapRows(table, (row) => [...row, ...Array<string>(-surplus).fill('')])
    : table;
};

const adoptHeader: Step = (table, other) => {
  const [first, ...rows] = table.rows;
  return !table.header && other.header && first && sameHeader(first, other.header)
    ? { ...table, header: first, rows }
    : table;
};

const splitAlike: Step = (table, { unquotedSeparator: separator, rows }) =>
  separator !== undefined &&
  widthOf(rows) > widthOf(table.rows) &&
  table.rows.some((row) => row.some((cell) => cell.includes(separator)))
    ? {
        ...table,
        rows: table.rows.map((row) => row.flatMap((cell) => cell.split(separator))),
        notes: [...table.notes, msg('resultFile.unquoted')],
      }
    : table;

/** Columns with two notations of one number, such as the versions 1.1 and 1.10, hold text. */
const textColumns = ({ rows }: ResultTable): Set<number> => {
  const seen = new Map<string, string>();
  const columns = new Set<number>();
  for (const row of rows)
    for (const [i, cell] of row.entries()) {
      if (!/^[-.\d]/.test(cell)) continue;
      const [key, text] = [`${i} ${canonical(cell)}`, cell.trimEnd()];
      if ((seen.get(key) ?? text) !== text) columns.add(i);
      seen.set(key, text);
    }
  return columns;
};

const both = ([before, after]: Pair, step: Step): Pair => [step(before, after), step(after, before)];

export const normalize = (given: Pair): Pair => {
  const pair = [fitSheet, adoptHeader, splitAlike].reduce(both, given);
  if (pair[0].format === pair[1].format) return pair;
  const verbatim = new Set(pair.flatMap((table) => [...textColumns(table)]));
  return both(pair, (table) => ({
    ...mapRows(table, (row) => row.map((cell, i) => (verbatim.has(i) ? cell.trimEnd() : canonical(cell)))),
    notes: [...table.notes, msg('resultFile.formats')],
  }));
};
