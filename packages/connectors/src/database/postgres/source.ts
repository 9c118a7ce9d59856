import type { Encoding, TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import type pg from 'pg';
import { countTables } from '../count-tables.ts';
import { freezeDatabase, holdFreeze, limitFreeze, unfreezeDatabase, writersOf } from '../cutover/freeze.ts';
import { readCounters, setSequences } from '../cutover/sequences.ts';
import { postgresSequences } from '../cutover/standalone-sequences.ts';
import { largeObjectStore } from '../large-objects/store.ts';
import type { ReadSpec, RowBatch, SourcePort } from '../ports.ts';
import { inspectSource } from '../probe/inspect-source.ts';
import { queryPostgres } from '../verify/verify-invariant.ts';
import { copyOut } from './copy-text/copy-out.ts';
import { literal, qualified } from './identifier.ts';
import { introspect } from './introspect.ts';
import { conditionsOf, ctid, keyList, orderOf } from './keyset.ts';
import { rolesAndGrants } from './roles.ts';
import { rowDecoder } from './row-decoder.ts';
import { postgresServer } from './server.ts';
import { openSession, textRows } from './session.ts';
import { tableSql } from './table-sql.ts';

export type PostgresSourceOptions = TextSettings & {
  connectionString: string;
  /** `public` unless given. */
  schema?: string;
  /**
   * Text encoding of a SQL_ASCII database; defaults to UTF-8. Other databases convert to UTF-8 themselves.
   */
  encoding?: Encoding;
  timeZone?: string;
  /** Shows in pg_stat_activity. */
  name?: string;
};

const blockOf = (address: string): number => Number(/^\((\d+),/.exec(address)?.[1] ?? 0);

/** Connections are opened as they are needed and kept for the next use; `close` ends them all. */
export const postgresSource = async (options: PostgresSourceOptions): Promise<SourcePort> => {
  const { connectionString, schema = 'public', timeZone, name = 'perennial-migration' } = options;
  const open = (clientEncoding: 'UTF8' | 'SQL_ASCII') =>
    openSession({
      connectionString,
      name,
      schema,
      clientEncoding,
      ...(timeZone === undefined ? {} : { timeZone }),
    });
  const control = await open('UTF8');
  const { raw, decode } = await rowDecoder(control, options);
  const idle: pg.Client[] = [];
  const takeReader = async (): Promise<pg.Client> => idle.pop() ?? open(raw ? 'SQL_ASCII' : 'UTF8');
  const sql = tableSql(control, schema, raw);
  const one = async (text: string): Promise<string[] | undefined> => {
    const [row] = await textRows(control, text);
    return row?.map((value) => value ?? '');
  };
  const blocksOf = async (spec: ReadSpec): Promise<number> => {
    const of = `${literal(qualified(schema, spec.table))}::regclass`;
    const size = await one(`SELECT pg_relation_size(${of}) / current_setting('block_size')::bigint`);
    return Number(size?.[0] ?? 0);
  };
  /** Samples the first blocks, since statistics may be stale or missing. */
  const rowsInBlock = async (spec: ReadSpec): Promise<number> => {
    const blocks = Math.min(await blocksOf(spec), 50);
    const rows = await one(`SELECT count(*)${await sql.from(spec)} WHERE ctid < '(${blocks},0)'`);
    return Math.max(1, Number(rows?.[0] ?? 0) / Math.max(1, blocks));
  };

  return {
    introspect: (only, skip) => introspect(control, schema, only, skip),
    upperBound: async (spec) => {
      const key = await sql.key(spec);
      if (key[0] === ctid) {
        const blocks = await blocksOf(spec);
        return blocks === 0 ? undefined : [`(${blocks - 1},65535)`];
      }
      return one(
        `SELECT ${keyList(key)}${await sql.from(spec)}${conditionsOf(key, {}, spec.where)}${orderOf(key, 'DESC')} LIMIT 1`,
      );
    },
    cut: async (spec, after, upTo, rows) => {
      const key = await sql.key(spec);
      if (key.length === 0) return undefined;
      if (key[0] === ctid) {
        const last = blockOf(after?.[0] ?? '(-1,0)');
        const perBlock = await rowsInBlock(spec);
        const end = (after === undefined ? -1 : last) + Math.max(1, Math.round(rows / perBlock));
        return end >= blockOf(upTo[0] ?? '') ? undefined : [`(${end},65535)`];
      }
      const range = { upTo, ...(after === undefined ? {} : { after }) };
      // The offset counts from the chunk's beginning, so that no chunk looks at more than its own rows.
      const found = await textRows(
        control,
        `SELECT ${keyList(key)}${await sql.from(spec)}${conditionsOf(key, range, spec.where)}${orderOf(key)} LIMIT 2 OFFSET ${rows - 1}`,
      );
      return found.length < 2 ? undefined : found[0]?.map((value) => value ?? '');
    },
    read: async function* (spec, range, signal): AsyncGenerator<RowBatch> {
      const key = await sql.key(spec);
      const order = key[0] === ctid ? '' : orderOf(key);
      const query = `${await sql.select(spec)}${conditionsOf(key, range, spec.where)}${order}`;
      const client = await takeReader();
      let whole = false;
      try {
        yield* decode(copyOut(client, query, signal), spec);
        whole = true;
      } finally {
        if (whole) idle.push(client);
        else await client.end();
      }
    },
    holdSnapshot: async () => {
      // The next read takes the session that was returned last.
      const client = await takeReader();
      idle.push(client);
      await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT 1');
    },
    count: async (spec) =>
      BigInt(
        (await one(`SELECT count(*)${await sql.from(spec)}${conditionsOf([], {}, spec.where)}`))?.[0] ?? 0,
      ),
    countTables: async (tables) =>
      countTables(tables, await sql.fromAny(), (text) => textRows(control, text)),
    ask: (sql, limit, timeoutMs) => queryPostgres(control, timeoutMs)(sql, limit),
    inspect: (tables) => inspectSource(control, schema, tables),
    server: postgresServer(control),
    freezing: {
      freeze: (statements, tables = [], limitMs) =>
        freezeDatabase(control, statements, { schema, tables, limitMs }),
      hold: () => holdFreeze(control),
      limit: (limitMs) => limitFreeze(control, limitMs),
      unfreeze: (statements) => unfreezeDatabase(control, statements),
      writers: () => writersOf(control),
    },
    sequences: postgresSequences(control, schema),
    roles: () => rolesAndGrants(control, schema),
    largeObjects: largeObjectStore(control, schema),
    counters: {
      read: (tables) => readCounters(control, schema, tables),
      advance: async (tables, counters) => void (await setSequences(control, schema, tables, { counters })),
    },
    close: async () => {
      await Promise.all([control, ...idle.splice(0)].map((client) => client.end()));
    },
  };
};
