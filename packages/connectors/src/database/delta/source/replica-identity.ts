import type pg from 'pg';
import { names } from '../../postgres/names.ts';
import { textRows } from '../../postgres/session.ts';

/**
 * The columns by which the log names a row, by table: of the identity's index, or all of them. None where the table has no
 * primary key, or one that is checked late: published all the same, it would take no UPDATE and no DELETE any more.
 */
export const replicaIdentities = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
): Promise<Record<string, string[]>> => {
  const rows = await textRows(
    client,
    `SELECT c.relname, (SELECT json_agg(a.attname) FROM pg_attribute a WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
         AND (c.relreplident = 'f' OR a.attnum = ANY (i.indkey)))
     FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
     LEFT JOIN pg_index i ON i.indrelid = c.oid AND i.indimmediate
       AND CASE c.relreplident WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END
     WHERE n.nspname = $1 AND c.relname = ANY ($2)`,
    [schema, [...tables]],
  );
  return Object.fromEntries(rows.map(([table, columns]) => [table ?? '', names(columns)]));
};
