import type { TablePlan } from '../plan/rules.ts';
import { expressionsOf } from './lookup.ts';

/** Returns the new id of an old key in the id map of a plan's table, or undefined if none is allocated. */
export type IdResolver = (table: string, key: readonly string[]) => string | undefined;

/** The column that receives new ids, and the number of values in the old key. */
export const newIdOf = ({ columns }: TablePlan): { column: string; keyLength: number } | undefined =>
  columns.flatMap(({ to, value }) =>
    'newId' in value ? [{ column: to, keyLength: value.newId.length }] : [],
  )[0];

/** Names of the plan's tables whose id maps this table uses. */
export const idMapsOf = (table: TablePlan): string[] => [
  ...new Set(
    expressionsOf(table).flatMap((one) => {
      if ('idOf' in one) return [one.idOf.table];
      return 'newId' in one ? [table.name] : [];
    }),
  ),
];
