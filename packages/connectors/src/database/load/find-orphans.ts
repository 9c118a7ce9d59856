/**
 * Finds all rows of a chunk that violate a foreign key. The server reports only one, and there are often
 * thousands.
 */

import { msg, type Text } from '@perennial/messages/message';
import type pg from 'pg';
import { ident, identList, placeSql } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { copyIn } from './copy-in.ts';

/** The violated constraint, as reported by the server. */
export type BrokenKey = { schema: string; table: string; constraint: string };

type ForeignKey = { columns: string[]; parent: string; references: string[]; own: boolean };

const listOf = (json: string | null | undefined): string[] => {
  const list: unknown = JSON.parse(json ?? '[]');
  return Array.isArray(list) ? list.map(String) : [];
};

const foreignKey = async (client: pg.Client, broken: BrokenKey): Promise<ForeignKey | undefined> => {
  const names = (key: string, of: string) =>
    `(SELECT json_agg(a.attname ORDER BY k.at) FROM unnest(c.${key}) WITH ORDINALITY AS k(num, at) JOIN pg_attribute a ON a.attrelid = c.${of} AND a.attnum = k.num)`;
  const [row] = await textRows(
    client,
    `SELECT ${names('conkey', 'conrelid')}, ${names('confkey', 'confrelid')}, n.nspname, p.relname, c.confrelid = c.conrelid
     FROM pg_constraint c JOIN pg_class p ON p.oid = c.confrelid JOIN pg_namespace n ON n.oid = p.relnamespace
     WHERE c.contype = 'f' AND c.conname = $1 AND c.conrelid = to_regclass($2)`,
    [broken.constraint, placeSql(broken)],
  );
  if (row === undefined) return undefined;
  return {
    columns: listOf(row[0]),
    references: listOf(row[1]),
    parent: placeSql({ schema: row[2] ?? '', table: row[3] ?? '' }),
    own: row[4] === 't',
  };
};

const stage = 'pg_temp.perennial_orphans';

/**
 * In a self-referencing table, parents may be among the staged rows, and an orphan's children are orphans
 * too.
 */
const orphansSql = ({ columns, parent, references, own }: ForeignKey): string => {
  const equal = (child: string, other: string, by: readonly string[]) =>
    columns.map((column, i) => `${other}.${ident(by[i] ?? '')} = ${child}.${ident(column)}`).join(' AND ');
  const refers = (child: string) =>
    columns.map((column) => `${child}.${ident(column)} IS NOT NULL`).join(' AND ');
  const missing = (child: string) =>
    `NOT EXISTS (SELECT FROM ${parent} p WHERE ${equal(child, 'p', references)})`;
  // Only keys: values of other columns, json for one, need not be comparable.
  const keys = [...new Set([...columns, ...(own ? references : [])])];
  const line = `s.perennial_n, ${keys.map((column) => `s.${ident(column)}`).join(', ')}`;
  const first = `SELECT ${line} FROM ${stage} s WHERE ${refers('s')} AND ${missing('s')}`;
  const all = own
    ? `${first} AND NOT EXISTS (SELECT FROM ${stage} o WHERE ${equal('s', 'o', references)})
       UNION SELECT ${line} FROM ${stage} s JOIN lost o ON ${equal('s', 'o', references)} WHERE ${missing('s')}`
    : first;
  return `WITH RECURSIVE lost AS (${all})
    SELECT perennial_n, concat_ws(', ', ${columns.map((column) => ident(column)).join(', ')}) FROM lost ORDER BY perennial_n`;
};

export type Orphan = { line: number; text: Text };

/** `lines`: the COPY lines, each prefixed with its number. Returns none if the error has another cause. */
export const findOrphans = async (
  client: pg.Client,
  broken: BrokenKey,
  columns: readonly string[],
  lines: Iterable<Uint8Array>,
): Promise<Orphan[]> => {
  const key = await foreignKey(client, broken);
  if (key === undefined) return [];
  await client.query(
    `CREATE TEMP TABLE perennial_orphans ON COMMIT DROP AS
     SELECT 0::bigint AS perennial_n, ${identList(columns)} FROM ${placeSql(broken)} WITH NO DATA`,
  );
  const copy = copyIn(client, `${stage} (perennial_n, ${identList(columns)})`);
  for (const piece of lines) await copy.write(piece);
  await copy.end();
  const rows = await textRows(client, orphansSql(key));
  await client.query(`DROP TABLE ${stage}`);
  return rows.map(([line, value]) => ({
    line: Number(line),
    text: msg('row.orphan', { columns: key.columns, value: String(value), parent: key.parent }),
  }));
};
