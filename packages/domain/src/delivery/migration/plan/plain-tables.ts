/** `plainTables: [a, b]` is short for tables that keep their names and columns. A parsed plan has them at the end of `tables`. */
import { memberOf } from '../../../input/salvage.ts';
import type { TablePlan } from './rules.ts';
import { planId } from './table-schema.ts';

export const plainTable = (name: string): TablePlan => ({
  name,
  from: name,
  to: name,
  columns: [],
  otherColumns: 'same-name',
});

export const isPlain = (table: TablePlan): boolean =>
  table.from === table.name &&
  table.to === table.name &&
  table.columns.length === 0 &&
  Object.keys(table).length === Object.keys(plainTable('')).length;

export const plainTables = planId.array();

/** On any value; a list with a mistake is left for the schema to report. */
export const withPlainTables = (value: unknown): unknown => {
  const names = plainTables.safeParse(memberOf(value, 'plainTables'));
  const tables = memberOf(value, 'tables') ?? [];
  if (!names.success || !Array.isArray(tables) || typeof value !== 'object' || value === null) return value;
  const rest = Object.entries(value).filter(([name]) => name !== 'plainTables');
  return { ...Object.fromEntries(rest), tables: [...tables, ...names.data.map(plainTable)] };
};
