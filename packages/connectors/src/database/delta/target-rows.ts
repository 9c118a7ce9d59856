/** Reads and deletes target rows by key. */

import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type pg from 'pg';
import type { XXHashAPI } from 'xxhash-wasm';
import { hashRow, type RowHash } from '../checksum/bucket-sums.ts';
import { isLater } from '../ledger/verified.ts';
import { encodeLine } from '../postgres/copy-text/encode.ts';
import { ident, nameOf, qualified } from '../postgres/identifier.ts';
import { names } from '../postgres/names.ts';
import { tableParams, withParts } from '../postgres/relations.ts';
import { textRows } from '../postgres/session.ts';

/** Columns of another table that refer to columns of this one; `table` as a plan names it. */
export type Reference = {
  table: string;
  columns: string[];
  to: string[];
  /** An update of `to` changes the referring rows. */
  cascades?: boolean;
};

export type Shape = {
  types: ReadonlyMap<string, string>;
  references: readonly Reference[];
  uniques: readonly string[][];
};

type Columns = readonly string[];
type Keys = readonly (readonly string[])[];

/** By table. Types without their lengths: a cast to `varchar(5)` would cut a value off instead of refusing it. */
export const shapesOf = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
): Promise<Map<string, Shape>> => {
  const byTable = async (sql: string) =>
    Map.groupBy(
      await textRows(client, `${withParts} ${sql}`, tableParams(schema, tables)),
      ([table]) => table ?? '',
    );
  const types = await byTable(
    'SELECT name, attname, format_type(atttypid, -1) FROM root JOIN pg_attribute ON attrelid = root.oid WHERE attnum > 0 AND NOT attisdropped',
  );
  const references = await byTable(
    `SELECT root.name, n.nspname, c.relname,
       (SELECT json_agg(a.attname ORDER BY k.at) FROM unnest(con.conkey) WITH ORDINALITY AS k(num, at)
        JOIN pg_attribute a ON a.attrelid = con.conrelid AND a.attnum = k.num),
       (SELECT json_agg(a.attname ORDER BY k.at) FROM unnest(con.confkey) WITH ORDINALITY AS k(num, at)
        JOIN pg_attribute a ON a.attrelid = con.confrelid AND a.attnum = k.num), con.confupdtype IN ('c', 'n', 'd')
     FROM root JOIN pg_constraint con ON con.confrelid = root.oid JOIN pg_class c ON c.oid = con.conrelid JOIN pg_namespace n ON n.oid = c.relnamespace
     WHERE con.contype = 'f' AND con.conparentid = 0`,
  );
  const uniques = await byTable(
    `SELECT name, (SELECT json_agg(attname) FROM pg_attribute WHERE attrelid = root.oid AND attnum = ANY (i.indkey))
     FROM root JOIN pg_index i ON i.indrelid = root.oid WHERE i.indisunique AND i.indexprs IS NULL`,
  );
  return new Map(
    [...types].map(([table, columns]) => [
      table,
      {
        types: new Map(columns.map(([, column, type]) => [column ?? '', type ?? ''])),
        references: (references.get(table) ?? []).map(([, space, from, own, to, cascades]) => ({
          table: nameOf(schema, { schema: space ?? '', table: from ?? '' }),
          columns: names(own),
          to: names(to),
          cascades: cascades === 't',
        })),
        uniques: (uniques.get(table) ?? []).map(([, list]) => names(list)),
      },
    ]),
  );
};

export const shapeIn = (shapes: ReadonlyMap<string, Shape>, table: string): Shape => {
  const shape = shapes.get(table);
  if (shape === undefined) throw new CodedError(msg('capture.noTable', { table }));
  return shape;
};

export const shapeOf = async (client: pg.Client, schema: string, table: string): Promise<Shape> =>
  shapeIn(await shapesOf(client, schema, [table]), table);

/** `t` joined with the keys, which come as one array for each column. */
const joined = (types: Shape['types'], columns: Columns): { from: string; on: string } => ({
  from: `unnest(${columns.map((_, i) => `$${i + 1}::text[]`).join(', ')}) AS k(${columns.map((_, i) => `k${i}`).join(', ')})`,
  on: columns.map((c, i) => `t.${ident(c)} = k.k${i}::${types.get(c) ?? 'text'}`).join(' AND '),
});

const arrays = (columns: Columns, keys: Keys): string[][] =>
  columns.map((_, i) => keys.map((key) => key[i] ?? ''));

type Rows = {
  schema: string;
  table: string;
  columns: Columns;
  by: Columns;
  shape: Pick<Shape, 'types'>;
  /** SQL of one more value at the end of each row. */
  also?: string;
  /** A further condition on the table, as `t`. */
  where?: string;
};

/** Returns, as text, the rows whose `by` columns match one of the keys. `lock` optionally locks them. */
export const rowsWith = async (
  client: pg.Client,
  { schema, table, columns, by, shape, also, where = 'true' }: Rows,
  keys: Keys,
  lock: '' | ' FOR UPDATE OF t' = '',
): Promise<(string | null)[][]> => {
  if (keys.length === 0) return [];
  const { from, on } = joined(shape.types, by);
  return textRows(
    client,
    `SELECT ${[...columns.map((c) => `t.${ident(c)}`), ...(also === undefined ? [] : [also])].join(', ')} FROM ${qualified(schema, table)} t JOIN ${from} ON ${on} WHERE ${where}${lock}`,
    arrays(by, keys),
  );
};

/** Keys of rows written by transaction `since` or later. Allows for the 32-bit wraparound of `xmin`. */
export const writtenSince = async (
  client: pg.Client,
  { schema, table, by, shape }: Omit<Rows, 'columns'>,
  keys: Keys,
  since: string,
): Promise<string[][]> => {
  if (keys.length === 0) return [];
  const { from, on } = joined(shape.types, by);
  const rows = await textRows(
    client,
    `SELECT ${by.map((c) => `t.${ident(c)}`).join(', ')} FROM ${qualified(schema, table)} t JOIN ${from} ON ${on}
     WHERE (t.xmin::text::bigint - $${by.length + 1}::bigint % 4294967296 + 4294967296) % 4294967296 < 2147483648`,
    [...arrays(by, keys), since],
  );
  return rows.map((row) => row.map((value) => value ?? ''));
};

/** `later`: written since the last whole verification, or there was none. */
export type Line = RowHash & { key: readonly string[]; text: string; later: boolean };

/** The same rows as lines, locked until the transaction ends. `verifiedAt`: as `Verified.since`. */
export const readLines = async (
  client: pg.Client,
  hash: XXHashAPI,
  spec: Omit<Rows, 'also'> & { keyColumns: number; buckets: number; verifiedAt: string | undefined },
  keys: Keys,
): Promise<Line[]> => {
  const also = spec.verifiedAt === undefined ? 'true' : isLater(spec.verifiedAt);
  const rows = await rowsWith(client, { ...spec, also }, keys, ' FOR UPDATE OF t');
  const places = spec.by.map((column) => spec.columns.indexOf(column));
  return rows.map((row) => {
    const later = row.pop() === 't';
    const text = encodeLine(row).slice(0, -1);
    return {
      key: places.map((at) => row[at] ?? ''),
      text,
      later,
      ...hashRow(hash, Buffer.from(text), spec.keyColumns, spec.buckets),
    };
  });
};

/**
 * Keys of rows referenced only by each other or by the tables in `apart`. Queries for references instead of
 * attempting the delete, which might silently cascade or set NULL.
 */
export const unreferenced = async (
  client: pg.Client,
  spec: { schema: string; table: string; key: Columns; shape: Shape; apart: readonly string[] },
  keys: Keys,
): Promise<string[][]> => {
  if (keys.length === 0) return [];
  const { from, on } = joined(spec.shape.types, spec.key);
  const isOwn = (r: Reference): boolean => r.table === spec.table;
  const others = spec.shape.references.filter((r) => !spec.apart.includes(r.table));
  const goesToo = `(${spec.key.map((c) => `r.${ident(c)}`).join(', ')}) IN (SELECT ${spec.key.map((c, i) => `k${i}::${spec.shape.types.get(c) ?? 'text'}`).join(', ')} FROM ${from})`;
  const free = others.map(
    (r) =>
      `NOT EXISTS (SELECT FROM ${qualified(spec.schema, r.table)} r WHERE ${r.columns.map((c, i) => `r.${ident(c)} = t.${ident(r.to[i] ?? '')}`).join(' AND ')}${isOwn(r) ? ` AND NOT ${goesToo}` : ''})`,
  );
  const sql = `SELECT ${spec.key.map((c) => `t.${ident(c)}`).join(', ')} FROM ${qualified(spec.schema, spec.table)} t JOIN ${from} ON ${[on, ...free].join(' AND ')}`;
  for (let going = keys; ;) {
    const rows = await textRows(client, sql, arrays(spec.key, going));
    const left = rows.map((row) => row.map((value) => value ?? ''));
    // A row that must stay also retains the rows it references.
    if (left.length === 0 || left.length === going.length || !others.some(isOwn)) return left;
    going = left;
  }
};

/** Returns the number of deleted rows; a target trigger may skip some. */
export const deleteRows = async (
  client: pg.Client,
  spec: { schema: string; table: string; by: Columns; shape: Shape; where?: string },
  keys: Keys,
): Promise<number> => {
  if (keys.length === 0) return 0;
  const { from, on } = joined(spec.shape.types, spec.by);
  const { rowCount } = await client.query(
    `DELETE FROM ${qualified(spec.schema, spec.table)} t USING ${from} WHERE ${on} AND ${spec.where ?? 'true'}`,
    arrays(spec.by, keys),
  );
  return rowCount ?? 0;
};
