import type pg from 'pg';
import { isAway } from '../is-away.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { oneStatement, takeRole } from '../postgres/session.ts';

class Undo extends Error {}

/** They answer rows, and have no plan to ask for. */
const unplanned = /^\s*(show|call|explain|fetch)\b/i;

/**
 * Why the server would refuse a statement, as `role` where one is given: names, rights and spelling are judged by its plan,
 * and nothing is read or written. Undefined: it would not, as far as can be told.
 */
export const refusedQuery = async (
  client: pg.Client,
  { sql, role }: { sql: string; role?: string },
): Promise<string | undefined> => {
  if (unplanned.test(sql)) return undefined;
  try {
    await inTransaction(client, async () => {
      if (role !== undefined) await takeRole(client, role);
      await oneStatement(client, `EXPLAIN ${sql}`);
      throw new Undo();
    });
  } catch (error) {
    if (isAway(error)) throw error;
    if (!(error instanceof Undo)) return error instanceof Error ? error.message : String(error);
  }
  return undefined;
};
