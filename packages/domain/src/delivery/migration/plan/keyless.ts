import type { TablePlan } from './rules.ts';

/** Whether the target rows have no key, as in a log table. Duplicates are kept and compared by count. */
export const isKeyless = ({ upsertKey }: Pick<TablePlan, 'upsertKey'>): boolean => upsertKey?.length === 0;

/** Without a key there is nothing to upsert by; the ledger alone sees to it that a chunk is written once. */
export const modeOf = (table: TablePlan): 'copy' | 'upsert' =>
  isKeyless(table) ? 'copy' : (table.mode ?? 'upsert');
