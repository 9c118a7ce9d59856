/** Digests of what the new system holds outside the migrated tables and columns, which is not copied back. */
import type pg from 'pg';
import { hasLedgerTable } from '../../ledger/has-table.ts';
import { isOwnObject } from '../../own-objects.ts';
import { ident, nameSql, placeOf, qualified } from '../../postgres/identifier.ts';
import { textRows } from '../../postgres/session.ts';

/** Each written table, with its written columns. */
export type Migrated = [table: string, columns: string[]][];

/** By `table` or `table.column`. Those without entries are left out. */
export type Digests = [name: string, digest: string][];

/** `entered` is SQL for the hash of a value other than the default. A column that the database fills itself has none. */
export type CatalogColumn = { table: string; column: string; entered: string | undefined };

export type Catalog = {
  columns: CatalogColumn[];
  rowHash: (columns: readonly string[]) => string;
  select: (fields: string, table: string) => Promise<(string | null)[][]>;
};

export const unmigratedDigests = async (
  catalog: Catalog,
  migrated: Migrated,
  skipped: readonly string[],
): Promise<Digests> => {
  const writtenColumns = new Map(migrated);
  const digests: Digests = [];
  for (const [table, columns] of Map.groupBy(catalog.columns, (one) => one.table)) {
    if (isOwnObject(table) || skipped.includes(table)) continue;
    const written = writtenColumns.get(table);
    const parts = written
      ? columns.flatMap(({ column, entered }) =>
          entered === undefined || written.includes(column) || skipped.includes(`${table}.${column}`)
            ? []
            : { name: `${table}.${column}`, hash: entered },
        )
      : [{ name: table, hash: catalog.rowHash(columns.map(({ column }) => column)) }];
    if (parts.length === 0) continue;
    const [sums = []] = await catalog.select(parts.map(({ hash }) => `SUM(${hash})`).join(), table);
    for (const [i, { name }] of parts.entries()) if (sums[i]) digests.push([name, sums[i]]);
  }
  return digests;
};

const hashSql = (value: string): string => `('x' || left(md5(${value}::text), 15))::bit(60)::bigint`;

/** A literal with its casts, as `pg_get_expr` prints it. */
const constant = /^\(*(-?[\d.]+|true|false|NULL|'([^']|'')*')(\)*::[^']+)?$/;

/** The readable tables in the schemas that the plan writes to. */
export const postgresCatalog = async (
  client: pg.Client,
  schema: string,
  migrated: Migrated,
): Promise<Catalog> => {
  const rows = await textRows(
    client,
    `SELECT ${nameSql(schema)}, a.attname, format_type(a.atttypid, a.atttypmod), pg_get_expr(d.adbin, d.adrelid), a.attidentity <> ''
     FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
     JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
     LEFT JOIN pg_attrdef d ON d.adrelid = c.oid AND d.adnum = a.attnum
     WHERE n.nspname = ANY ($1) AND c.relkind IN ('r', 'p') AND NOT c.relispartition
       AND has_table_privilege(c.oid, 'SELECT') AND NOT row_security_active(c.oid)
     ORDER BY 1, a.attnum`,
    [[...new Set(migrated.map(([table]) => placeOf(schema, table).schema))]],
  );
  return {
    columns: rows.map(([table, name, type, fallback, isIdentity]) => {
      const column = name ?? '';
      const unentered = fallback ? `CAST(${fallback} AS ${type})::text` : 'NULL';
      const isFilled = isIdentity === 't' || !constant.test(fallback ?? 'NULL');
      const entered = isFilled ? undefined : hashSql(`NULLIF(${ident(column)}::text, ${unentered})`);
      return { table: table ?? '', column, entered };
    }),
    rowHash: () => hashSql('ROW(t.*)'),
    select: (fields, table) => textRows(client, `SELECT ${fields} FROM ${qualified(schema, table)} t`),
  };
};

/** `changed` has the names that differed at the last check. */
export type Baseline = { migrated: Migrated; digests: Digests; changed?: string[] };

export const saveBaseline = async (client: pg.Client, run: string, baseline: Baseline): Promise<void> => {
  await client.query(
    'CREATE TABLE IF NOT EXISTS perennial.unmigrated (run text PRIMARY KEY, baseline text NOT NULL)',
  );
  await client.query(
    'INSERT INTO perennial.unmigrated VALUES ($1, $2) ON CONFLICT (run) DO UPDATE SET baseline = excluded.baseline',
    [run, JSON.stringify(baseline)],
  );
};

export const baselineOf = async (client: pg.Client, run: string): Promise<Baseline | undefined> => {
  if (!(await hasLedgerTable(client, 'unmigrated'))) return undefined;
  const [row] = await textRows(client, 'SELECT baseline FROM perennial.unmigrated WHERE run = $1', [run]);
  return row?.[0] ? JSON.parse(row[0]) : undefined;
};
