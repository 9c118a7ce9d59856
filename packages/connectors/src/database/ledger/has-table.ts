import type pg from 'pg';
import { textRows } from '../postgres/session.ts';

/** Checks whether a ledger table exists, without creating it. */
export const hasLedgerTable = async (
  client: pg.Client,
  table:
    | 'quarantine'
    | 'later_write'
    | 'correction'
    | 'lookup_snapshot'
    | 'large_object'
    | 'discarded_row'
    | 'replaced_row'
    | 'unmigrated',
): Promise<boolean> => {
  const [row] = await textRows(client, 'SELECT to_regclass($1)', [`perennial.${table}`]);
  return row?.[0] != null;
};
