import { explained } from '@perennial/domain/delivery/migration/message';
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import { msg } from '@perennial/messages/message';
import type pg from 'pg';
import { acrossSessions, minTablesInParallel } from '../../postgres/across-sessions.ts';
import type { TableDdl } from '../../postgres/alter-tables.ts';
import { ident, literal, qualified } from '../../postgres/identifier.ts';
import { names } from '../../postgres/names.ts';
import { tableParams, withParts } from '../../postgres/relations.ts';
import { openSession, textRows } from '../../postgres/session.ts';
import { decoderOf, type StrictDecoder } from '../../text-decoder.ts';
import { CannotFollow, type CapturedTable, type ChangeSource, type Fingerprints } from '../ports.ts';
import { postgresFingerprints } from './postgres-fingerprints.ts';
import {
  type ChangeLog,
  type ChangeLogBatch,
  type ChangeLogEntry,
  changeLogTable,
  checkName,
  parseEntries,
  type TriggerLogOptions,
  triggerLog,
  triggerName,
} from './trigger-log.ts';
import { alterPostgres } from './when-unlocked.ts';
import { wholeRowSql } from './whole-row.ts';

const opOf = (text: string | null | undefined): ChangeLogEntry['op'] => {
  if (text === 'I' || text === 'U' || text === 'D' || text === 'T') return text;
  throw new RangeError(`"${text}" is no kind of change`);
};

/**
 * `format` prints values as COPY does, including padding, and the settings match the reader's session.
 * SECURITY DEFINER lets the application write without privileges on the change log.
 */
const functionSql = (
  schema: string,
  name: string,
  { table, key }: CapturedTable,
  { timeZone, decoder }: Pick<ChangeLogOptions, 'timeZone' | 'decoder'>,
): string => {
  const notes = qualified(schema, changeLogTable(name));
  const texts = (row: 'NEW' | 'OLD') =>
    key.length === 0 ? wholeRowSql(row, notes) : key.map((column) => `format('%s', ${row}.${ident(column)})`);
  const asNoted = (text: string) =>
    decoder === undefined ? text : `encode(convert_to(${text}, 'SQL_ASCII'), 'hex')`;
  const keyIn = (row: 'NEW' | 'OLD') => `json_build_array(${texts(row).map(asNoted).join(', ')})::text`;
  const [newKey, oldKey] = [keyIn('NEW'), keyIn('OLD')];
  const keepsKey = key.length === 0 ? 'false' : `${newKey} = ${oldKey}`;
  const insert = `INSERT INTO ${notes} (name, key, op) VALUES (${literal(table)}`;
  const note = (noted: string, op: ChangeLogEntry['op']) => `${insert}, ${noted}, '${op}');`;
  const body = `BEGIN
      IF TG_OP = 'TRUNCATE' THEN ${note("'[]'", 'T')}
      ELSIF TG_OP = 'INSERT' THEN ${note(newKey, 'I')}
      ELSIF TG_OP = 'DELETE' THEN ${note(oldKey, 'D')}
      ELSIF ${keepsKey} THEN ${note(newKey, 'U')}
      ELSE ${note(oldKey, 'D')} ${note(newKey, 'I')}
      END IF;
      RETURN NULL;
    END`;
  return `CREATE OR REPLACE FUNCTION ${qualified(schema, triggerName(name, table, 'fn'))}() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog SET DateStyle = 'ISO, YMD' SET IntervalStyle = 'postgres'
    SET TimeZone = ${literal(timeZone)} SET extra_float_digits = '1' SET bytea_output = 'hex' AS ${literal(body)}`;
};

type Options = TriggerLogOptions & {
  /** Also captures keyless tables. Their changes carry the row instead of a key; see `wholeRowOf`. */
  wholeRows?: boolean;
  /** Installs many tables' triggers in two sessions. For a database without users, who would meet twice the locks. */
  idle?: boolean;
};

type ChangeLogOptions = Options & {
  schema: string;
  timeZone: string;
  connect: () => Promise<pg.Client>;
  /**
   * For SQL_ASCII databases. Keys are logged as bytes, since JSON may mistake a trail byte for a backslash.
   */
  decoder: StrictDecoder | undefined;
};

type TableState = { owned: boolean; columns: string[]; triggers: string[] };

const triggers = [
  ['row', 'INSERT OR UPDATE OR DELETE', 'ROW'],
  ['all', 'TRUNCATE', 'STATEMENT'],
] as const;

class PostgresChangeLog implements ChangeLog {
  readonly #client: pg.Client;
  readonly #schema: string;
  readonly #name: string;
  readonly #tables: readonly CapturedTable[];
  readonly #options: ChangeLogOptions;

  constructor(client: pg.Client, options: ChangeLogOptions) {
    this.#client = client;
    this.#schema = options.schema;
    this.#name = options.name;
    this.#tables = options.tables;
    this.#options = options;
  }

  async install(): Promise<void> {
    const found = await textRows(
      this.#client,
      `${withParts} SELECT name, pg_has_role(c.relowner, 'USAGE'),
         (SELECT json_agg(attname) FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped),
         (SELECT json_agg(tgname) FROM pg_trigger WHERE tgrelid = c.oid)
       FROM root JOIN pg_class c USING (oid)`,
      tableParams(this.#schema, this.#names),
    );
    const states = new Map(
      found.map(([table, owned, columns, triggers]) => [
        table,
        { owned: owned === 't', columns: names(columns), triggers: names(triggers) },
      ]),
    );
    const hasTriggers = [...states].some(([table, state]) =>
      state.triggers.includes(triggerName(this.#name, table ?? '', 'row')),
    );
    const working: Fingerprints = hasTriggers ? await this.fingerprints() : new Map();
    const ddl = this.#tables.map((followed) =>
      this.#ddlOf(followed, states.get(followed.table), working.has(followed.table)),
    );
    await this.#client.query(
      `CREATE TABLE IF NOT EXISTS ${this.#notes} (id bigserial PRIMARY KEY, name text NOT NULL,
         key text NOT NULL, op char(1) NOT NULL, at timestamptz NOT NULL DEFAULT clock_timestamp())`,
    );
    // Creating a trigger waits for the table's writers, so that no change falls between the copy and the change log.
    const inParallel = this.#options.idle && ddl.length >= minTablesInParallel;
    await (inParallel ? this.#alterInParallel(ddl) : alterPostgres(this.#client, ddl));
  }

  async #alterInParallel(ddl: readonly TableDdl[]): Promise<void> {
    const second = await this.#options.connect();
    await acrossSessions([this.#client, second], ddl, alterPostgres).finally(() => second.end());
  }

  fingerprints(): Promise<Fingerprints> {
    return postgresFingerprints(
      this.#client,
      this.#schema,
      this.#names,
      `SELECT concat_ws(':', g.oid, g.xmin, md5(f.prosrc)) || (SELECT relfilenode FROM pg_class WHERE oid = to_regclass($4))
       FROM pg_trigger g JOIN pg_proc f ON f.oid = g.tgfoid
       WHERE g.tgrelid = c.oid AND g.tgenabled = 'A' AND g.tgname = $3::jsonb->>p.name`,
      [
        JSON.stringify(
          Object.fromEntries(this.#names.map((table) => [table, triggerName(this.#name, table, 'row')])),
        ),
        this.#notes,
      ],
    );
  }

  async remove(): Promise<void> {
    // CASCADE finds the triggers also on a table that has been renamed.
    const ddl = this.#names.map((table) => ({
      table,
      sql: `DROP FUNCTION IF EXISTS ${this.#functionOf(table)} CASCADE`,
    }));
    await alterPostgres(this.#client, ddl);
    await this.#client.query(`DROP TABLE IF EXISTS ${this.#notes}`);
  }

  async read(limit: number): Promise<ChangeLogBatch> {
    const rows = await textRows(
      this.#client,
      `SELECT id, name, key, op, round(extract(epoch FROM clock_timestamp() - at) * 1000) FROM ${this.#notes} ORDER BY id LIMIT $1`,
      [limit],
    );
    const { notes, ...rest } = parseEntries(rows, opOf);
    const { decoder } = this.#options;
    if (decoder === undefined) return { notes, ...rest };
    const textOf = (table: string, hex: string): string => {
      try {
        return decoder.decode(Buffer.from(hex, 'hex'));
      } catch {
        throw new CannotFollow(msg('capture.keyEncoding', { table, hex }));
      }
    };
    return {
      notes: notes.map((note) => ({ ...note, key: note.key.map((hex) => textOf(note.table, hex)) })),
      ...rest,
    };
  }

  async forget(ids: readonly string[]): Promise<void> {
    await this.#client.query(`DELETE FROM ${this.#notes} WHERE id = ANY ($1::bigint[])`, [ids]);
  }

  async highest(): Promise<string> {
    const [row] = await textRows(this.#client, `SELECT coalesce(max(id), 0) FROM ${this.#notes}`);
    return row?.[0] ?? '0';
  }

  async anyUpTo(id: string): Promise<boolean> {
    const [row] = await textRows(this.#client, `SELECT EXISTS (SELECT FROM ${this.#notes} WHERE id <= $1)`, [
      id,
    ]);
    return row?.[0] === 't';
  }

  close(): Promise<void> {
    return this.#client.end();
  }

  get #notes(): string {
    return qualified(this.#schema, changeLogTable(this.#name));
  }

  get #names(): string[] {
    return this.#tables.map(({ table }) => table);
  }

  #functionOf(table: string): string {
    return `${qualified(this.#schema, triggerName(this.#name, table, 'fn'))}()`;
  }

  #ddlOf(followed: CapturedTable, state: TableState | undefined, isWorking: boolean): TableDdl {
    const { table, key } = followed;
    if (key.length === 0 && !this.#options.wholeRows)
      throw new CannotFollow(explained('capture.noKey', { table }));
    if (state === undefined) throw new CannotFollow(msg('capture.noTable', { table }));
    const column = key.find((name) => !state.columns.includes(name));
    if (column !== undefined) throw new CannotFollow(msg('capture.noColumn', { table, column }));
    const on = qualified(this.#schema, table);
    const statements = [functionSql(this.#schema, this.#name, followed, this.#options)];
    const enabling: string[] = [];
    for (const [suffix, events, each] of triggers) {
      const name = triggerName(this.#name, table, suffix);
      if (!state.triggers.includes(name))
        statements.push(
          `CREATE TRIGGER ${ident(name)} AFTER ${events} ON ${on} FOR EACH ${each} EXECUTE PROCEDURE ${this.#functionOf(table)}`,
        );
      enabling.push(`ENABLE ALWAYS TRIGGER ${ident(name)}`);
    }
    // Otherwise session_replication_role = replica would bypass them.
    if (state.owned && !isWorking) statements.push(`ALTER TABLE ${on} ${enabling.join(', ')}`);
    return { table, sql: statements.join(';') };
  }
}

/** Needs the right to create tables and functions in the schema, and triggers on the tables. */
export const postgresTriggers = async (
  options: Options & { timeZone?: string; encoding?: Encoding },
): Promise<ChangeSource> => {
  const { connectionString, name, schema = 'public', timeZone = 'UTC', encoding = 'utf-8' } = options;
  checkName(name);
  const connect = async (): Promise<pg.Client> => {
    const session = await openSession({ connectionString, name: `perennial-${name}`, timeZone });
    // The bodies are generated, and compiling each one takes a third of the time that creates it.
    await session.query('SET check_function_bodies = off');
    return session;
  };
  const client = await connect();
  const [about] = await textRows(client, 'SHOW server_encoding');
  const decoder = about?.[0] === 'SQL_ASCII' ? decoderOf(encoding) : undefined;
  return triggerLog(new PostgresChangeLog(client, { ...options, schema, timeZone, decoder, connect }));
};
