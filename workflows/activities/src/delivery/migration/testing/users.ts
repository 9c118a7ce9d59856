/** Random user operations, applied both to the database and to an in-memory model. */
import * as fc from 'fast-check';
import {
  deleteFrom,
  type Engine,
  insertInto,
  keyOf,
  type Row,
  type Table,
  updateIn,
} from './random-database.ts';

export type Act = { does: 'enter' | 'change' | 'rename' | 'delete'; at: number };

export const acts = fc.array(
  fc.record<Act>({ does: fc.constantFrom('enter', 'change', 'rename', 'delete'), at: fc.nat() }),
  { maxLength: 12 },
);

const isReferredTo = ({ rows, refers }: Table, row: Row): boolean =>
  refers !== undefined && rows.some((one) => one !== row && one[refers] === row[0]);

/** The row with other values under its own key, or with its values under another one; what it refers to stays. */
const changed = ({ key, refers }: Table, row: Row, spare: Row, does: Act['does']): Row =>
  row.map((value, i) => {
    if (i === refers) return value === row[0] ? null : value;
    return i < key === (does === 'rename') ? (spare[i] ?? null) : value;
  });

/** Returns the statement, or none if there is no row to act on. */
export const act = (engine: Engine, name: string, table: Table, { does, at }: Act): string[] => {
  const { rows, spare } = table;
  if (does === 'enter') {
    const row = spare.pop();
    if (row === undefined) return [];
    rows.push(row);
    return insertInto(engine, name, table, [row]);
  }
  const row = rows[at % Math.max(1, rows.length)];
  if (row === undefined || (does !== 'change' && isReferredTo(table, row))) return [];
  const index = rows.indexOf(row);
  if (does === 'delete') {
    rows.splice(index, 1);
    return [deleteFrom(engine, table, row)];
  }
  const other = does === 'rename' ? spare.pop() : spare[0];
  if (other === undefined) return [];
  const to = changed(table, row, other, does);
  if (rows.some((one) => one !== row && keyOf(table, one) === keyOf(table, to))) return [];
  rows[index] = to;
  return [updateIn(engine, table, row, to)];
};
