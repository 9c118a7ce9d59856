import type { ReplacedRows } from '@perennial/domain/delivery/migration/reconciliation/rules';
import type pg from 'pg';
import { literal } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';

/** Queries that return each row as JSON, in which tables of different columns can be compared. */
export const tableRows = (relation: string, rows: string): string =>
  `SELECT to_jsonb(t.*) FROM ${relation} t WHERE ${rows}`;

export const savedRows = (run: string, table: string): string =>
  `SELECT content::jsonb FROM perennial.replaced_row WHERE replaced_by = ${literal(run)} AND target_table = ${literal(table)}`;

export const noRows = 'SELECT NULL::jsonb WHERE false';

export const savedTables = async (client: pg.Client, run: string): Promise<string[]> => {
  const sql = 'SELECT DISTINCT target_table FROM perennial.replaced_row WHERE replaced_by = $1 ORDER BY 1';
  return (await textRows(client, sql, [run])).map(([table]) => table ?? '');
};

const digestOf = (columns: readonly string[]): string =>
  `md5(ARRAY[${columns.map((name) => `content->${literal(name)}`).join(', ')}]::jsonb[]::text)`;

type Comparison = { before: string; after: string; key: readonly string[]; columns: readonly string[] };

/** Without a key, a changed row counts as one removed and one added. */
export const compareRows = async (
  client: pg.Client,
  { before, after, key, columns }: Comparison,
): Promise<Omit<ReplacedRows, 'table'>> => {
  const side = (rows: string): string =>
    `(SELECT ${digestOf(key.length > 0 ? key : columns)} AS key, min(${digestOf(columns)}) AS digest, count(*) AS n
      FROM (${rows} OFFSET 0) r (content) GROUP BY 1)`;
  const [row = []] = await textRows(
    client,
    `SELECT sum(b.n), sum(a.n), sum(least(a.n, b.n)) FILTER (WHERE a.digest = b.digest),
            sum(least(a.n, b.n)) FILTER (WHERE a.digest <> b.digest)
     FROM ${side(before)} b FULL JOIN ${side(after)} a USING (key)`,
  );
  const [old = 0, now = 0, unchanged = 0, changed = 0] = row.map(Number);
  return { added: now - unchanged - changed, changed, removed: old - unchanged - changed, unchanged };
};
