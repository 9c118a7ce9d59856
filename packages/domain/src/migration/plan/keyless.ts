import type { TablePlan } from './rules.ts';

/** Nothing tells its rows apart in the target, as of a log: equal ones are all kept, and are compared by their number. */
export const isKeyless = ({ upsertKey }: Pick<TablePlan, 'upsertKey'>): boolean => upsertKey?.length === 0;

/** Without a key there is nothing to upsert by; the ledger alone sees to it that a chunk is written once. */
export const modeOf = (table: TablePlan): 'copy' | 'upsert' =>
  isKeyless(table) ? 'copy' : (table.mode ?? 'upsert');
