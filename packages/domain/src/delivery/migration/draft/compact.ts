/** The short form of a drafted table: only what deviates from pairing columns by name. */

import { isDeepStrictEqual } from 'node:util';
import { sameNameColumns } from '../plan/expand.ts';
import type { Plan, TablePlan } from '../plan/rules.ts';
import { isFileSource } from '../plan/source-kind.ts';
import type { DraftTable } from './table.ts';

/** Columns with a comment for the author stay. */
export const compactTable = (plan: Plan, { table, from, to, notes }: DraftTable): TablePlan => {
  const { columns, delta, ...rest } = table;
  // Change capture is the default wherever it is possible.
  const short = delta?.by === 'log' || isFileSource(plan.source) ? rest : table;
  const paired = sameNameColumns(plan, from, to);
  const own = columns.filter(
    (column) => notes.has(column.to) || !paired.some((one) => isDeepStrictEqual(one, column)),
  );
  // Pairing by name must not bring back a column that the draft has left open.
  const fits = paired.every((one) => columns.some((column) => column.to === one.to));
  return fits && own.length < columns.length
    ? { ...short, columns: own, otherColumns: 'same-name' }
    : { ...short, columns };
};
