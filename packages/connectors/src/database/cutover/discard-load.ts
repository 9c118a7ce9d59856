import type pg from 'pg';
import { createLedger } from '../ledger/tables.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { forgetMapping } from '../mapping/ledger.ts';
import { loadedRows } from '../mapping/ownership.ts';
import { registeredTables } from '../mapping/shared-tables.ts';
import { qualified } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { forgetEntries } from '../reload/ledger.ts';
import { alter, listConstraints, repairOf, suspendCycles, type Written } from '../target/constraints.ts';
import { dropCreated } from '../target/drop-created.ts';
import { forgetDdl, hasDdlLedger } from '../target/ledger.ts';
import { cascadedTables } from './cascades.ts';
import { saveDiscarded } from './save-discarded.ts';

export type DiscardLoad = {
  run: string;
  schema: string;
  tables: readonly string[];
  /** The tables whose rows the source may no longer have. */
  lastCopies: readonly string[];
};

/** `referring`: nothing was removed, because rows of these tables would have been deleted or changed too. */
export type Discarded = { savedRows: number } | { referring: string[] };

export const forgetCopies = async (client: pg.Client, run: string): Promise<void> => {
  for (const name of ['verified', 'rule_count', 'quarantine', 'chunk', 'copy_table'])
    await client.query(`DELETE FROM perennial.${name} WHERE run = $1`, [run]);
  await forgetEntries(client, run);
};

/**
 * Deletes a load's ledger so that it can restart. Call it in the transaction that deletes the loaded rows.
 */
export const forgetLoad = async (client: pg.Client, run: string): Promise<void> => {
  await forgetCopies(client, run);
  await forgetDdl(client, run);
  await forgetMapping(client, run);
};

/** More than this would exceed the locks of a default server. */
const maxTruncated = 500;

/** TRUNCATE refuses a table that another one refers to, even an empty one. */
const isReferencedByOthers = async (client: pg.Client, tables: readonly string[]): Promise<boolean> => {
  const sql =
    'SELECT FROM pg_constraint WHERE confrelid = ANY ($1::regclass[]) AND conrelid <> ALL ($1::regclass[]) AND conislocal';
  return (await textRows(client, sql, [tables])).length > 0;
};

/**
 * Deletes the loaded rows. `tables` has children before their parents, which matters only for a set that is too large
 * for one statement.
 */
export const empty = async (
  client: pg.Client,
  conditions: ReadonlyMap<string, string>,
  tables: readonly string[],
): Promise<void> => {
  if (tables.length === 0) return;
  const deletes = tables.map((table) => `DELETE FROM ${table} t WHERE ${conditions.get(table) ?? 'true'}`);
  if (tables.length > maxTruncated) for (const statement of deletes) await client.query(statement);
  else if (conditions.size > 0 || (await isReferencedByOthers(client, tables)))
    await client.query(
      `WITH ${deletes.map((statement, i) => `deleted_${i} AS (${statement})`).join(', ')} SELECT`,
    );
  else await client.query(`TRUNCATE ${tables.join(', ')}`);
};

const existing = async (client: pg.Client, relations: readonly string[]): Promise<string[]> =>
  (
    await textRows(client, 'SELECT name FROM unnest($1::text[]) name WHERE to_regclass(name) IS NOT NULL', [
      relations,
    ])
  ).map(([name]) => name ?? '');

export const restoreSuspended = async (client: pg.Client, load: Written): Promise<void> => {
  for (const constraint of (await hasDdlLedger(client)) ? await listConstraints(client, load) : [])
    if (constraint.state === 'suspended' && (await existing(client, [constraint.relation])).length > 0)
      await alter(client, load.schema, repairOf(constraint));
};

/**
 * Drops what the run created, empties the other tables that it wrote, restores the foreign keys that it suspended, and
 * forgets its ledger. `tables` are in load order; a shared one keeps the rows that the run did not write.
 * Repeating it changes nothing.
 */
export const discardLoad = async (client: pg.Client, load: DiscardLoad): Promise<Discarded> => {
  const { run, schema } = load;
  // A run started by an earlier release may lack some ledger tables.
  await createLedger(client);
  const [known] = await textRows(client, 'SELECT count(*) FROM perennial.copy_table WHERE run = $1', [run]);
  const loaded = Number(known?.[0]) > 0 ? load.tables.map((table) => qualified(schema, table)).reverse() : [];
  const shared = [...(await registeredTables(client, run)).values()];
  const conditions = new Map(shared.map((one) => [qualified(schema, one.table), loadedRows(one)]));
  const emptied = new Map(loaded.map((table) => [table, conditions.get(table) ?? 'true']));
  const referring = await cascadedTables(client, emptied);
  if (referring.length > 0) return { referring };
  const savedRows = await saveDiscarded(client, run, emptied, load.lastCopies);
  await dropCreated(client, run);
  await suspendCycles(client, load);
  await empty(client, conditions, await existing(client, loaded));
  await restoreSuspended(client, load);
  await inTransaction(client, () => forgetLoad(client, run));
  return { savedRows };
};
