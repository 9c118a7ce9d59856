import { encodingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { Encoding, TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import { countTables } from '../count-tables.ts';
import { mysqlFreezing } from '../cutover/freeze-mysql.ts';
import { mariadbSequences } from '../cutover/standalone-sequences.ts';
import type { ReadSpec, RowBatch, SourcePort } from '../ports.ts';
import { inspectMysql } from '../probe/inspect-mysql.ts';
import { setupFault } from '../source-error.ts';
import { addressOf } from './address.ts';
import { type AsClient, refuseWarnings } from './as-client.ts';
import { linesOf } from './block-lines.ts';
import { catalogColumns } from './catalog.ts';
import { advanceCounters, readCounters } from './counters.ts';
import { qualified } from './identifier.ts';
import { introspect } from './introspect.ts';
import { type KeyColumn, keyColumn } from './key-column.ts';
import { conditionsOf, orderOf } from './keyset.ts';
import type { CatalogColumn } from './kinds.ts';
import { parentSpeller } from './parent-spelling.ts';
import { queryMysql } from './query.ts';
import { isVerbatim } from './read-column.ts';
import { type FieldReader, type RowBlock, readRow } from './row-block.ts';
import { columnIn, selectRows } from './select-rows.ts';
import { mysqlServer } from './server.ts';
import { textRows } from './session.ts';
import { SessionPool } from './session-pool.ts';
import { streamRows } from './stream-rows.ts';

export type MysqlSourceOptions = TextSettings & {
  connectionString: string;
  /** Defaults to the connection string's database. */
  schema?: string;
  /** Actual encoding of latin1 and ascii columns. Defaults to latin1. */
  encoding?: Encoding;
  /** Absent in a run that an earlier release began: its SQL runs in UTC, and its floats ignore their scale. */
  asClient?: AsClient | undefined;
};

export const batchOf = ({ bytes, ends }: RowBlock, readers: readonly FieldReader<Field>[]): RowBatch => {
  const startOf = (index: number): number => (index === 0 ? 0 : (ends[index - 1] ?? 0));
  return {
    length: ends.length,
    lines: () => (readers.length > 0 && readers.every(isVerbatim) ? linesOf({ bytes, ends }) : undefined),
    each: (take) => {
      const text = bytes.toString('latin1');
      for (let i = 0; i < ends.length; i++) take(readRow(bytes, startOf(i), readers, text), i);
    },
    row: (index) => {
      const row = bytes.subarray(startOf(index), ends[index]);
      return readRow(row, 0, readers, row.toString('latin1'));
    },
    raw: (index) => bytes.subarray(startOf(index), ends[index]),
  };
};

const snapshotStatements = [
  'SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ',
  'START TRANSACTION WITH CONSISTENT SNAPSHOT',
];

/**
 * Tables with a key are read in chunks. MySQL has no row IDs, so a keyless table is one chunk, written in one
 * transaction, with no upper bound to exclude concurrent inserts.
 */
export const mysqlSource = async (options: MysqlSourceOptions): Promise<SourcePort> => {
  const { connectionString, asClient } = options;
  const database = options.schema ?? addressOf(connectionString).database;
  if (database === undefined) throw setupFault(msg('source.databaseRequired'));
  const pool = new SessionPool(connectionString);
  // Fail early on a bad connection string.
  await pool.use(async () => undefined);
  const catalog = new Map<string, Promise<Map<string, CatalogColumn>>>();
  const columnsOf = (table: string): Promise<Map<string, CatalogColumn>> => {
    const there = catalog.get(table);
    if (there !== undefined) return there;
    const asked = pool
      .use((client) => catalogColumns(client, database, table))
      .then((all) => {
        if (all.length === 0) throw setupFault(msg('source.noTable', { table, database }));
        return new Map(all.map((column) => [column.name, column]));
      });
    catalog.set(table, asked);
    asked.catch(() => catalog.delete(table));
    return asked;
  };
  const encodingOf = encodingsOf(options, 'latin1');
  const spellingOf = parentSpeller(pool, database, options.parentSpelling);
  const keyColumnsOf = async (spec: ReadSpec): Promise<KeyColumn[]> => {
    const all = await columnsOf(spec.table);
    return spec.key.map((name) => keyColumn(columnIn(spec.table, all, name)));
  };
  const from = ({ table }: Pick<ReadSpec, 'table'>): string => ` FROM ${qualified(database, table)}`;
  const clientPool = new SessionPool(connectionString, asClient);
  const isZoned = (spec?: ReadSpec): boolean => Boolean(asClient && spec?.hasUserSql);
  const poolOf = (spec?: ReadSpec): SessionPool => (isZoned(spec) ? clientPool : pool);
  /** After `holdSnapshot`, a pool of one session each replaces `pool` and `clientPool` for reading. */
  const snapshotPools = new Map<SessionPool, SessionPool>();
  const readPoolOf = (spec: ReadSpec): SessionPool => snapshotPools.get(poolOf(spec)) ?? poolOf(spec);
  const rowsOf = (sql: string, spec?: ReadSpec) => poolOf(spec).use((client) => textRows(client, sql));
  const listOf = (key: readonly KeyColumn[]): string => key.map((column) => column.select).join(', ');
  const values = (row: readonly (string | null)[] | undefined) => row?.map((value) => value ?? '');

  return {
    introspect: (only) => pool.use((client) => introspect(client, database, only)),
    upperBound: async (spec) => {
      const key = await keyColumnsOf(spec);
      const list = key.length === 0 ? '1' : listOf(key);
      const [row] = await rowsOf(
        `SELECT ${list}${from(spec)}${conditionsOf(key, {}, spec.where)}${orderOf(key, 'DESC')} LIMIT 1`,
        spec,
      );
      return row === undefined || key.length > 0 ? values(row) : [];
    },
    cut: async (spec, after, upTo, rows) => {
      const key = await keyColumnsOf(spec);
      if (key.length === 0) return undefined;
      const range = { upTo, ...(after === undefined ? {} : { after }) };
      // The offset counts from the chunk's beginning, so that no chunk looks at more than its own rows.
      const found = await rowsOf(
        `SELECT ${listOf(key)}${from(spec)}${conditionsOf(key, range, spec.where)}${orderOf(key)} LIMIT 2 OFFSET ${rows - 1}`,
        spec,
      );
      return found.length < 2 ? undefined : values(found[0]);
    },
    read: async function* (spec, range, signal): AsyncGenerator<RowBatch> {
      const key = await keyColumnsOf(spec);
      const { select, readers } = await selectRows(spec, {
        database,
        columnsOf,
        encodingOf,
        spellingOf,
        isZoned: isZoned(spec),
        showsScale: asClient !== undefined,
      });
      const sql = `${select}${conditionsOf(key, range, spec.where)}${orderOf(key)}`;
      const { client, giveBack } = await readPoolOf(spec).take();
      let whole = false;
      try {
        for await (const block of streamRows(client, sql, signal)) yield batchOf(block, readers);
        if (isZoned(spec)) await refuseWarnings(client);
        whole = true;
      } finally {
        giveBack(whole);
      }
    },
    holdSnapshot: async () => {
      snapshotPools.set(pool, new SessionPool(connectionString));
      snapshotPools.set(clientPool, new SessionPool(connectionString, asClient));
      // Connects first, so that both snapshots are taken at nearly the same time.
      for (const statement of snapshotStatements)
        for (const held of snapshotPools.values()) await held.use((client) => textRows(client, statement));
    },
    count: async (spec) => {
      const [row] = await rowsOf(`SELECT COUNT(*)${from(spec)}${conditionsOf([], {}, spec.where)}`, spec);
      return BigInt(row?.[0] ?? 0);
    },
    countTables: (tables) => countTables(tables, (table) => from({ table }), rowsOf),
    ask: (sql, limit, timeoutMs) =>
      queryMysql(connectionString, database, { sql, limit, timeoutMs, asClient }),
    collationOf: async (table, column) => (await columnsOf(table)).get(column)?.collation,
    inspect: (tables) => pool.use((client) => inspectMysql(client, database, tables)),
    server: mysqlServer(pool),
    freezing: mysqlFreezing(connectionString, database),
    sequences: mariadbSequences(pool, database),
    counters: {
      read: (tables) => pool.use((client) => readCounters(client, database, tables)),
      advance: (tables, issued) =>
        advanceCounters(
          connectionString,
          database,
          issued.filter(({ table }) => tables.includes(table)),
        ),
    },
    close: async () =>
      void (await Promise.all([pool, clientPool, ...snapshotPools.values()].map((one) => one.close()))),
  };
};
