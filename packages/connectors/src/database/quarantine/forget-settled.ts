import type pg from 'pg';
import { inTransaction } from '../ledger/transaction.ts';

/**
 * Deletes the quarantine entries that later changes of the source have settled, and counts the rejections of their
 * tables again. Only for rehearsals: the report of a real load lists settled entries.
 */
export const forgetSettled = (client: pg.Client, run: string): Promise<void> =>
  inTransaction(client, async () => {
    const { rows } = await client.query<{ name: string }>(
      `WITH settled AS (
         DELETE FROM perennial.quarantine WHERE run = $1 AND state = 'fixed' AND settled_by = 'delta' RETURNING name
       ) SELECT DISTINCT name FROM settled`,
      [run],
    );
    const values = [run, rows.map(({ name }) => name)];
    await client.query(
      'UPDATE perennial.rule_count SET rejected = 0 WHERE run = $1 AND name = ANY ($2)',
      values,
    );
    await client.query(
      `INSERT INTO perennial.rule_count (run, name, chunk, rule, column_name, fixed, warned, rejected)
       SELECT run, name, chunk, r->>'rule', coalesce(r->>'column', ''), 0, 0, count(*)
       FROM perennial.quarantine, jsonb_array_elements(reasons) r WHERE run = $1 AND name = ANY ($2) GROUP BY 1, 2, 3, 4, 5
       ON CONFLICT (run, name, chunk, rule, column_name) DO UPDATE SET rejected = excluded.rejected`,
      values,
    );
  });
