import type pg from 'pg';
import { hasLedgerTable } from '../ledger/has-table.ts';
import { openSession, textRows } from '../postgres/session.ts';
import type { StagingArea } from './area.ts';

/** Begins a transaction that excludes other staging and clearing. Returns whether the database has been cleared. */
export const lockStaging = async (client: pg.Client): Promise<{ isCleared: boolean }> => {
  await client.query('BEGIN; SELECT pg_advisory_xact_lock(7215, 1)');
  return {
    isCleared:
      (await textRows(client, "SELECT FROM pg_namespace WHERE nspname = 'source_cleared'")).length > 0,
  };
};

/** The ledger is here if the target is MySQL. A quarantined row keeps its rule and who settled it. */
const ledgerValues = {
  quarantine: `UPDATE perennial.quarantine SET raw = '', decoded = '{}', reasons = (
    SELECT jsonb_agg(jsonb_build_object('rule', r->'rule', 'column', r->'column', 'value', NULL, 'message', r->'rule'))
    FROM jsonb_array_elements(reasons) r)`,
  correction: "UPDATE perennial.correction SET decoded = '{}'",
  discarded_row: 'DELETE FROM perennial.discarded_row',
  lookup_snapshot: 'DELETE FROM perennial.lookup_snapshot',
};

/** Removes the staged files and the ledger's values. From then on, files are staged only in temporary databases. */
export const clearStagedValues = async (area: StagingArea): Promise<void> => {
  const client = await openSession({ connectionString: await area.url(), name: 'perennial-staging' });
  try {
    await lockStaging(client);
    await client.query(
      'DROP SCHEMA IF EXISTS source, source_filtered, source_state CASCADE; CREATE SCHEMA IF NOT EXISTS source_cleared; COMMIT',
    );
    for (const [table, sql] of Object.entries(ledgerValues)) {
      if (!(await hasLedgerTable(client, table))) continue;
      await client.query(sql);
      // The old versions of the rows would stay in the table's file.
      await client.query(`VACUUM FULL perennial.${table}`);
    }
  } finally {
    await client.end();
  }
};
