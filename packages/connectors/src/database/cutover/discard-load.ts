import type pg from 'pg';
import { createLedger } from '../ledger/tables.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';

export type DiscardLoad = { run: string; schema: string; tables: readonly string[] };

/** The ledger of a load, which may begin anew then; belongs into the transaction of whoever takes its rows away. */
export const forgetLoad = async (client: pg.Client, run: string): Promise<void> => {
  for (const name of ['verified', 'rule_count', 'quarantine', 'chunk', 'copy_table'])
    await client.query(`DELETE FROM perennial.${name} WHERE run = $1`, [run]);
};

/**
 * Empties every table this run has written to and forgets its ledger, in one transaction. Only what the plan's check has
 * found empty before the load may be given: everything in it is this run's. Repeating it changes nothing.
 */
export const discardLoad = async (client: pg.Client, { run, schema, tables }: DiscardLoad): Promise<void> => {
  // A run that began under an earlier release has not all of its tables.
  await createLedger(client);
  await inTransaction(client, async () => {
    const [known] = await textRows(client, 'SELECT count(*) FROM perennial.copy_table WHERE run = $1', [run]);
    if (Number(known?.[0]) > 0 && tables.length > 0)
      await client.query(`TRUNCATE ${tables.map((table) => qualified(schema, table)).join(', ')}`);
    await forgetLoad(client, run);
  });
};
