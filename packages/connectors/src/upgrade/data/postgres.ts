import type { Method } from '@perennial/domain/delivery/upgrade/data/schema';
import { replicaQueries } from '../../probe/sql.ts';
import { type Catalogue, modulus, type Query, replica, tablesIn } from './catalogue.ts';

/** Fixes how values are printed. With row security off, a query fails instead of hiding rows. */
export const settings = `SET LOCAL row_security = off; SET LOCAL TimeZone = 'UTC'; SET LOCAL DateStyle = 'ISO';
  SET LOCAL IntervalStyle = 'postgres'; SET LOCAL extra_float_digits = 3; SET LOCAL bytea_output = 'hex'; SET LOCAL jit = off;`;

/** Faster than printing them. */
const binaryTimestamps =
  "WHEN atttypid IN ('timestamp'::regtype, 'timestamptz'::regtype) THEN (SELECT typsend FROM pg_type WHERE oid = atttypid)::text || '('";

/** Partitions are read through their parent. Large objects count as one table. */
const columns = (method: Method): string => `
  SELECT CASE WHEN nspname = 'public' AND relname NOT LIKE '%.%' THEN relname::text ELSE nspname || '.' || relname END,
    format('%s %I.%I', CASE relkind WHEN 'r' THEN 'ONLY' END, nspname, relname),
    attname::text,
    CASE WHEN atttypid = 'bytea'::regtype THEN 'sha256(' ${method === 1 ? '' : binaryTimestamps} ELSE '(' END || quote_ident(attname) || ')::text',
    (attnum = ANY (conkey))::int
  FROM pg_class c
  JOIN pg_namespace n ON n.oid = relnamespace
  LEFT JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
  LEFT JOIN pg_constraint ON conrelid = c.oid AND contype = 'p'
  WHERE relkind IN ('r', 'p') AND NOT relispartition AND nspname !~ '^(pg_|information_schema$)'
  UNION ALL
  SELECT 'pg_largeobject', 'pg_largeobject_metadata', *
  FROM (VALUES ('oid', 'oid::text', 1), ('data', 'sha256(lo_get(oid))::text', 0)) v
  WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
  ORDER BY 1, 3`;

const hash = (value: string, seed: string): string => `hashtextextended(${value} COLLATE "C", ${seed})`;

export const postgresCatalogue = async (query: Query, method: Method): Promise<Catalogue> => ({
  database: (await query('SELECT current_database()'))[0]?.[0] ?? '',
  position:
    (await query('SELECT txid_snapshot_xmax(txid_current_snapshot()) % 4294967296'))[0]?.[0] ?? undefined,
  tables: tablesIn(await query(columns(method))),
  unreadable: (await query(replicaQueries.postgresql)).map(() => replica),
  hashes: ({ source, columns: all }, key, since) => {
    // Writing to a large object leaves its catalogue row as it is.
    const position = source === 'pg_largeobject_metadata' ? undefined : since;
    const values = key.map(({ value }) => value).join(', ');
    // Seeding each value's hash with its row's key makes values that change rows count as a difference.
    const seed = hash(key.length === 1 ? `coalesce(${values}, '')` : `ROW(${values})::text`, '0');
    const isWritten =
      position === undefined ? 'NULL::boolean' : `age(xmin) BETWEEN 0 AND age('${position}'::xid)`;
    const cells = [
      `${seed} AS seed`,
      `${isWritten} AS written`,
      ...all.map(({ value }, i) => `${value} AS c${i}`),
    ];
    return {
      // The planner cannot know that there are few groups, and would sort the table.
      setup: `${settings} SET LOCAL enable_sort = off;`,
      // OFFSET 0 keeps the planner from computing the seed again for each column.
      from: `(SELECT ${cells.join(', ')} FROM ${source} OFFSET 0) t`,
      id: 'seed',
      spread: '(seed >> 32)::int',
      ...(position !== undefined && { written: 'written::int' }),
      cells: all
        .map((_, i) => hash(`c${i}`, 'seed'))
        .map((cell) => (method === 1 ? cell : `${cell} & ${modulus - 1}`)),
    };
  },
});
