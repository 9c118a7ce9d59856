/** Finds the rows that an abort's deletes would take with them, although the run did not write them. */
import type pg from 'pg';
import { textRows } from '../postgres/session.ts';

const columnsOf = (relation: string, numbers: string): string =>
  `(SELECT string_agg(format('t.%I', attname), ', ' ORDER BY n) FROM unnest(${numbers}) WITH ORDINALITY k (number, n)
    JOIN pg_attribute ON attrelid = ${relation} AND attnum = number)`;

/** Foreign keys with ON DELETE CASCADE, SET NULL or SET DEFAULT. The server itself refuses for the other kinds, which `$2` adds. */
const keysSql = `
SELECT parent, (SELECT name FROM unnest($1::text[]) name WHERE to_regclass(name) = conrelid), conrelid::regclass,
  ${columnsOf('conrelid', 'conkey')}, ${columnsOf('confrelid', 'confkey')}
FROM unnest($1::text[]) parent JOIN pg_constraint ON confrelid = to_regclass(parent)
WHERE (confdeltype IN ('c', 'n', 'd') OR $2 AND has_table_privilege(conrelid, 'SELECT')) AND conislocal`;

/** `emptied`: for each table, the condition on `t` under which a row is deleted. Returns the tables with such rows. */
export const cascadedTables = async (
  client: pg.Client,
  emptied: ReadonlyMap<string, string>,
  { anyKey = false } = {},
): Promise<string[]> => {
  const found = new Set<string>();
  for (const [parent, emptiedChild, child, from, to] of await textRows(client, keysSql, [
    [...emptied.keys()],
    anyKey,
  ])) {
    const isDeleted = emptied.get(emptiedChild ?? '') ?? 'false';
    if (isDeleted === 'true') continue;
    const rows = await textRows(
      client,
      `SELECT FROM ${child} t WHERE (${isDeleted}) IS NOT TRUE
       AND (${from}) IN (SELECT ${to} FROM ${parent} t WHERE ${emptied.get(parent ?? '')}) LIMIT 1`,
    );
    if (rows.length > 0) found.add(`${child}`);
  }
  return [...found].sort();
};
