/** The schema of a PostgreSQL database in the form all engines share. Source: PostgreSQL documentation, "System Catalogs". */

import type {
  ColumnInfo,
  ForeignKey,
  SchemaInfo,
  TableInfo,
  ValueKind,
} from '@perennial/domain/delivery/migration/schema-info/rules';
import { msg } from '@perennial/messages/message';
import type pg from 'pg';
import { isOwnObject } from '../own-objects.ts';
import type { CatalogPart } from '../ports.ts';
import { setupFault } from '../source-error.ts';
import { cachedTables } from './catalog-cache.ts';
import { surveyCatalog } from './features.ts';
import { isOneOf, isUserSchema, literal, nameOf, nameSql, placeOf } from './identifier.ts';
import { inventory, notOfExtension } from './inventory.ts';
import { names } from './names.ts';
import { textRows } from './session.ts';

export const kinds: Readonly<Record<string, ValueKind>> = {
  text: 'text',
  varchar: 'text',
  bpchar: 'text',
  char: 'text',
  name: 'text',
  int2: 'integer',
  int4: 'integer',
  int8: 'integer',
  oid: 'integer',
  numeric: 'decimal',
  // Read as a number, because its text format depends on the locale.
  money: 'decimal',
  float4: 'float',
  float8: 'float',
  bool: 'boolean',
  date: 'date',
  time: 'time',
  timetz: 'time',
  timestamp: 'timestamp',
  timestamptz: 'timestamptz',
  bytea: 'bytes',
  bit: 'bits',
  varbit: 'bits',
  uuid: 'uuid',
  json: 'json',
  jsonb: 'json',
};

/** Catalogue columns missing on old servers: partitions and identity (10), INCLUDE (11), generated (12). */
const versionedColumns = [
  'relispartition',
  'attidentity',
  'attgenerated',
  'conparentid',
  'indnkeyatts',
] as const;

/** A column of `lately` as text, empty where the server has none. */
type VersionedColumn = (row: string, column: (typeof versionedColumns)[number]) => string;

/** `wanted`: a condition on `pg_class c` in `pg_namespace n`. */
type Query = { of: VersionedColumn; schema: string; wanted: string };

const isListed = ({ of, wanted }: Query): string =>
  `${wanted} AND c.relkind IN ('r', 'p', 'f', 'v', 'm') AND ${of('c', 'relispartition')} <> 'true'`;

/** Resolves a domain to its base type, which determines its output format. */
const columnsSql = ({ of, schema, wanted }: Query): string => `
  WITH RECURSIVE beneath AS (
    SELECT oid, typbasetype, typtypmod, typnotnull FROM pg_type WHERE typtype = 'd'
    UNION ALL
    SELECT d.oid, t.typbasetype, t.typtypmod, d.typnotnull OR t.typnotnull FROM beneath d JOIN pg_type t ON t.oid = d.typbasetype AND t.typtype = 'd'
  )
  SELECT ${nameSql(schema)}, a.attname,
         format_type(coalesce(base.oid, a.atttypid), CASE WHEN base.oid IS NULL THEN a.atttypmod ELSE d.typtypmod END),
         coalesce(base.typname, t.typname),
         NOT (a.attnotnull OR d.typnotnull IS TRUE), a.atthasdef OR ${of('a', 'attidentity')} <> '',
         ${of('a', 'attgenerated')} <> '' OR ${of('a', 'attidentity')} = 'a',
         coalesce(d.typtypmod, a.atttypmod),
         ${of('a', 'attidentity')} = 'a',
         (SELECT json_agg(e.enumlabel ORDER BY e.enumsortorder) FROM pg_enum e WHERE e.enumtypid = coalesce(base.oid, t.oid)),
         CASE WHEN coalesce(base.typname, t.typname) = 'money' THEN array_to_json(ARRAY[1234567, -1234567]::numeric[]::money[]::text[]) END
  FROM pg_class c
  JOIN pg_namespace n ON n.oid = c.relnamespace
  JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
  JOIN pg_type t ON t.oid = a.atttypid
  LEFT JOIN (beneath d JOIN pg_type base ON base.oid = d.typbasetype AND base.typtype <> 'd') ON d.oid = t.oid
  WHERE ${isListed({ of, schema, wanted })}
  ORDER BY c.oid, a.attnum`;

/** Omits INCLUDE columns and WITHOUT OVERLAPS keys. Flags deferrable keys, which an upsert cannot use. */
const keysSql = ({ of, schema, wanted }: Query): string => `
  SELECT ${nameSql(schema)}, i.indisprimary,
         (SELECT json_agg(a.attname ORDER BY k.at) FROM unnest(i.indkey) WITH ORDINALITY AS k(num, at)
          JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = k.num
          WHERE k.at <= coalesce(nullif(${of('i', 'indnkeyatts')}, '')::int, i.indnatts)),
         NOT i.indimmediate
  FROM pg_index i
  JOIN pg_class c ON c.oid = i.indrelid
  JOIN pg_namespace n ON n.oid = c.relnamespace
  WHERE ${wanted} AND i.indisunique AND NOT i.indisexclusion AND i.indpred IS NULL AND i.indexprs IS NULL AND i.indisvalid
  ORDER BY c.relname, i.indexrelid`;

/** Without the keys of a rehearsal's copy that refer to live tables. */
const foreignSql = ({ of, schema, wanted }: Query): string => `
  SELECT ${nameSql(schema)}, ${nameSql(schema, 'fn.nspname', 'f.relname')},
         (SELECT json_agg(a.attname ORDER BY k.at) FROM unnest(con.conkey) WITH ORDINALITY AS k(num, at)
          JOIN pg_attribute a ON a.attrelid = con.conrelid AND a.attnum = k.num),
         (SELECT json_agg(a.attname ORDER BY k.at) FROM unnest(con.confkey) WITH ORDINALITY AS k(num, at)
          JOIN pg_attribute a ON a.attrelid = con.confrelid AND a.attnum = k.num)
  FROM pg_constraint con
  JOIN pg_class c ON c.oid = con.conrelid
  JOIN pg_class f ON f.oid = con.confrelid
  JOIN pg_namespace n ON n.oid = c.relnamespace
  JOIN pg_namespace fn ON fn.oid = f.relnamespace
  WHERE ${wanted} AND ${isUserSchema(schema, 'fn.nspname')} AND con.contype = 'f' AND ${of('con', 'conparentid')} IN ('', '0')
  ORDER BY c.relname, con.conname`;

/**
 * A table without statistics (e.g. after a restore) is estimated by size, at the planner's 32 bytes per text.
 */
const rowsSql = `
  CASE WHEN c.reltuples > 0 OR c.relkind <> 'r' THEN c.reltuples ELSE pg_relation_size(c.oid) /
    (SELECT 28 + coalesce(sum(CASE WHEN a.attlen > 0 THEN a.attlen ELSE 32 END), 0) FROM pg_attribute a
     WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped) END`;

/** A partitioned table's size is the sum of its partitions, or unknown if that of a foreign partition is. */
const tablesSql = ({ of, schema, wanted }: Query, withSizes: boolean): string => `
  WITH RECURSIVE part AS (
    SELECT c.oid AS whole, c.oid, c.relkind, c.reltuples::double precision AS rows FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE ${wanted} AND c.relkind = 'p'
    UNION ALL
    SELECT p.whole, c.oid, c.relkind, (${rowsSql})::double precision FROM part p JOIN pg_inherits i ON i.inhparent = p.oid JOIN pg_class c ON c.oid = i.inhrelid
  ), size AS (
    SELECT whole, CASE WHEN min(rows) < 0 THEN -1 ELSE sum(rows) END AS rows, ${withSizes ? 'sum(pg_total_relation_size(oid))' : '0'} AS bytes
    FROM part WHERE relkind <> 'p' GROUP BY whole
  )
  SELECT ${nameSql(schema)}, coalesce(size.rows, ${rowsSql})::bigint, ${withSizes ? 'coalesce(size.bytes, pg_total_relation_size(c.oid))' : 'NULL'},
         (SELECT json_agg(${nameSql(schema, 'kn.nspname', 'k.relname')} ORDER BY k.relname) FROM pg_inherits i JOIN pg_class k ON k.oid = i.inhrelid
          JOIN pg_namespace kn ON kn.oid = k.relnamespace WHERE i.inhparent = c.oid AND c.relkind <> 'p'),
         (SELECT json_agg(r.rulename ORDER BY r.rulename) FROM pg_rewrite r WHERE r.ev_class = c.oid AND r.ev_type IN ('2', '3')),
         (SELECT json_agg(t.tgname ORDER BY t.tgname) FROM pg_trigger t WHERE t.tgrelid = c.oid AND t.tginitdeferred AND NOT t.tgisinternal AND t.tgenabled <> 'D'),
         c.relkind IN ('v', 'm'),
         c.relpersistence = 'u' OR c.relkind = 'f' OR c.oid IN (
           SELECT p.whole FROM part p JOIN pg_class k ON k.oid = p.oid WHERE k.relpersistence = 'u' OR k.relkind = 'f'),
         EXISTS (SELECT FROM pg_attribute a WHERE a.attrelid = c.oid AND ${of('a', 'attgenerated')} <> '' AND (
           c.relreplident = 'f' AND current_setting('server_version_num')::int >= 180000
           OR EXISTS (SELECT FROM pg_index i WHERE i.indrelid = c.oid AND (i.indisprimary OR i.indisreplident) AND a.attnum = ANY (i.indkey)))),
         c.relkind IN ('r', 'p') AND c.relreplident IN ('d', 'n') AND current_setting('wal_level') = 'logical'
           AND (SELECT rolreplication OR rolsuper FROM pg_roles WHERE rolname = current_user)
           AND (c.relreplident = 'n' OR NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = c.oid AND i.indisprimary AND i.indimmediate))
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace LEFT JOIN size ON size.whole = c.oid
  WHERE ${isListed({ of, schema, wanted })}
  ORDER BY n.nspname <> ${literal(schema)}, n.nspname, c.relname`;

/** Lengths and scales as `atttypmod` packs them. */
export const sizes = (typname: string, mod: number): Pick<ColumnInfo, 'length' | 'precision' | 'scale'> => {
  if (typname === 'money') return { precision: 19, scale: 2 };
  if (mod < 0) return {};
  if (typname === 'varchar' || typname === 'bpchar') return { length: mod - 4 };
  if (typname === 'bit' || typname === 'varbit') return { length: mod };
  if (typname === 'numeric') {
    const packed = mod - 4;
    // Since PostgreSQL 15 a scale may be negative: eleven bits with their sign.
    const scale = ((packed & 0x7ff) ^ 0x400) - 0x400;
    return { precision: (packed >> 16) & 0xffff, scale };
  }
  return {};
};

const columnOf = ([, name, type, typname, nullable, hasDefault, generated, mod, numbered, labels, money]: (
  | string
  | null
)[]): ColumnInfo => ({
  name: name ?? '',
  type: type ?? '',
  kind: kinds[typname ?? ''] ?? 'other',
  nullable: nullable === 't',
  ...sizes(typname ?? '', Number(mod)),
  hasDefault: hasDefault === 't',
  generated: generated === 't',
  ...(numbered === 't' ? { numbered: true } : {}),
  ...(typeof labels === 'string' ? { labels: names(labels) } : {}),
  ...(typeof money === 'string' ? { moneySamples: names(money) } : {}),
});

const groupBy = (rows: (string | null)[][]): Map<string, (string | null)[][]> =>
  Map.groupBy(rows, ([table]) => table ?? '');

const besidesTables = async (
  client: pg.Client,
  { schema, of }: Query,
  skip: readonly CatalogPart[],
): Promise<Pick<SchemaInfo, 'objects' | 'features'>> => {
  if (skip.includes('objects')) return {};
  if (skip.includes('features')) return { objects: await inventory(client, schema) };
  const { features, definitions } = await surveyCatalog(client, schema, (column) => of('a', column));
  return {
    objects: [...(await inventory(client, schema)), ...definitions],
    ...(features.length > 0 && { features }),
  };
};

/** The version in `catalog-cache.ts` must cover whatever these queries read. */
const readTables = async (client: pg.Client, query: Query, withSizes: boolean): Promise<TableInfo[]> => {
  const of = async (sql: string) => groupBy(await textRows(client, sql));
  const tables = (await textRows(client, tablesSql(query, withSizes))).filter(
    ([name]) => !isOwnObject(name ?? ''),
  );
  const columns = await of(columnsSql(query));
  const keys = await of(keysSql(query));
  const foreign = await of(foreignSql(query));
  return tables.map(
    ([
      name,
      rows,
      bytes,
      children,
      rewrites,
      late,
      view,
      unlogged,
      generatedIdentity,
      noIdentity,
    ]): TableInfo => {
      const table = name ?? '';
      const unique = (keys.get(table) ?? []).map(([, primary, list, isLate]) => ({
        primary: primary === 't',
        columns: names(list),
        late: isLate === 't',
      }));
      const deferrable = unique.filter((k) => k.late).map((k) => k.columns);
      return {
        name: table,
        ...(view === 't' ? { view: true } : {}),
        ...(unlogged === 't' ? { unlogged: true } : {}),
        ...(generatedIdentity === 't' ? { generatedReplicaIdentity: true } : {}),
        ...(noIdentity === 't' ? { noReplicaIdentity: true } : {}),
        columns: (columns.get(table) ?? []).map(columnOf),
        primaryKey: unique.find((k) => k.primary)?.columns ?? [],
        uniques: unique.filter((k) => !k.primary).map((k) => k.columns),
        ...(deferrable.length > 0 ? { deferrable } : {}),
        foreignKeys: (foreign.get(table) ?? []).map(
          ([, to, from, references]): ForeignKey => ({
            columns: names(from),
            table: to ?? '',
            references: names(references),
          }),
        ),
        ...(typeof children === 'string' ? { children: names(children) } : {}),
        ...(typeof rewrites === 'string' ? { rewrites: names(rewrites) } : {}),
        ...(typeof late === 'string' ? { lateTriggers: names(late) } : {}),
        rows: Number(rows),
        ...(withSizes && { bytes: Number(bytes) }),
      };
    },
  );
};

/** Tables and views of all schemas, or `only` these. Rejects where the default `schema` does not exist, naming those that do. */
export const introspect = async (
  client: pg.Client,
  schema: string,
  only?: readonly string[],
  skip: readonly CatalogPart[] = [],
): Promise<SchemaInfo> => {
  const [about] = await textRows(
    client,
    `SELECT current_setting('server_version'), current_setting('server_encoding'), to_regnamespace(quote_ident($1)) IS NOT NULL,
            (SELECT json_agg(attname) FROM pg_attribute WHERE attname = ANY ($2)
             AND attrelid IN ('pg_class'::regclass, 'pg_attribute'::regclass, 'pg_constraint'::regclass, 'pg_index'::regclass))`,
    [schema, versionedColumns],
  );
  if (about?.[2] !== 't') {
    const all = await textRows(
      client,
      "SELECT nspname FROM pg_namespace WHERE nspname !~ '^(pg_|information_schema$)' ORDER BY 1",
    );
    throw setupFault(msg('source.noSchema', { schema, names: all.flat().map(String) }));
  }
  const there = new Set(names(about[3]));
  const ofServer: VersionedColumn = (row, column) => (there.has(column) ? `${row}.${column}::text` : `''`);
  const wanted = only
    ? isOneOf(schema, [...only, ...only.map((table) => nameOf(schema, { schema, table }))])
    : `${isUserSchema(schema)} AND ${notOfExtension('pg_class', 'c.oid')}`;
  const query = { of: ofServer, schema, wanted };
  const withSizes = !skip.includes('sizes');
  const read = () => readTables(client, query, withSizes);
  const tables = await (only || withSizes ? read() : cachedTables(client, schema, read));
  const elsewhere = [...new Set(tables.map(({ name }) => placeOf(schema, name).schema))];
  return {
    engine: 'postgres',
    version: about[0] ?? '',
    encoding: about[1] ?? '',
    ...(only || elsewhere.includes(schema) ? {} : { elsewhere }),
    ...(only ? {} : await besidesTables(client, query, skip)),
    tables,
  };
};
