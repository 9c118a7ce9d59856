import { explained } from '@perennial/domain/delivery/migration/message';
import type pg from 'pg';
import { dialRoute } from '../link/dial.ts';
import { setupFault } from '../source-error.ts';
import { connectPostgres } from './connect.ts';
import { ident } from './identifier.ts';

/** Fixes the output formats regardless of server and role defaults. The checksums depend on it. */
const settings = (timeZone: string): Record<string, string> => ({
  DateStyle: 'ISO, YMD',
  IntervalStyle: 'postgres',
  TimeZone: timeZone,
  // Lossless floats: any positive value suffices since version 12, but older servers need 3.
  extra_float_digits: '3',
  bytea_output: 'hex',
  xmloption: 'content',
  standard_conforming_strings: 'on',
});

export const policies = 'row_security';

export type SessionOptions = {
  connectionString: string;
  /** The application name shown in pg_stat_activity. */
  name: string;
  /** Zone in which timestamps without one are printed and read; UTC unless given. */
  timeZone?: string;
  /** SQL_ASCII returns raw bytes, the only way to read a SQL_ASCII database. */
  clientEncoding?: 'UTF8' | 'SQL_ASCII';
  /** The search_path, which the target's triggers also use. Defaults to pg_catalog only. */
  schema?: string;
  connectTimeoutMs?: number;
};

/**
 * A pooler in transaction mode would hand our session settings on to the application's connections. It gives itself away
 * by announcing a process id that is not the server's. Its mode cannot be asked, so the user has to declare a safe one.
 */
const refusePooler = async (client: pg.Client, connectionString: string): Promise<void> => {
  if (/[?&]pool_mode=session([&#]|$)/.test(connectionString)) return;
  const [row] = await textRows(client, 'SELECT pg_catalog.pg_backend_pid()');
  if ('processID' in client && `${client.processID}` === row?.[0]) return;
  await client.end();
  throw setupFault(explained('capture.pooler', {}));
};

/** Opens a connection that returns all values as text. Errors never include the connection string. */
export const openSession = async (options: SessionOptions): Promise<pg.Client> => {
  const {
    connectionString,
    name,
    timeZone = 'UTC',
    clientEncoding = 'UTF8',
    schema,
    connectTimeoutMs = 10_000,
  } = options;
  const client = await connectPostgres(
    {
      connectionString,
      application_name: name,
      connectionTimeoutMillis: connectTimeoutMs,
      types: { getTypeParser: () => (raw: string) => raw },
    },
    (endpoint) => dialRoute(connectionString, endpoint, connectTimeoutMs),
  );
  await refusePooler(client, connectionString);
  const wanted = {
    ...settings(timeZone),
    client_encoding: clientEncoding,
    // A frozen database may default to read-only, but Perennial must write the ledger and unfreeze it.
    default_transaction_read_only: 'off',
    search_path: schema === undefined ? 'pg_catalog' : ident(schema),
  };
  await client.query(
    `SELECT ${Object.keys(wanted)
      .map((_, i) => `set_config($${2 * i + 1}, $${2 * i + 2}, false)`)
      .join(', ')}`,
    Object.entries(wanted).flat(),
  );
  // JIT-compiling a catalogue query or a union of many counts takes longer than running it. With row_security
  // off, a query fails instead of silently omitting rows. That setting exists since 9.5.
  await client.query(
    `SELECT set_config(name, 'off', false) FROM pg_catalog.pg_settings WHERE name IN ('${policies}', 'jit')`,
  );
  return client;
};

/** Switches role for the rest of the transaction, with row-level security applied. */
export const takeRole = async (client: pg.Client, role: string): Promise<void> => {
  await client.query(`SET LOCAL ROLE ${ident(role)}`);
  await client.query(`SET LOCAL ${policies} = on`);
};

/** Returns rows as arrays of text or null. Without `values`, `text` may hold several statements. */
export const textRows = async (
  client: pg.Client,
  text: string,
  values: readonly unknown[] = [],
): Promise<(string | null)[][]> => {
  const { rows } = await client.query<(string | null)[]>({ text, values: [...values], rowMode: 'array' });
  return rows;
};

/**
 * Like `textRows`, for user-supplied SQL. The extended protocol rejects multiple statements, so the SQL
 * cannot escape the enclosing transaction.
 */
export const oneStatement = async (client: pg.Client, text: string): Promise<(string | null)[][]> => {
  const query: pg.QueryArrayConfig & { queryMode: 'extended' } = {
    text,
    rowMode: 'array',
    queryMode: 'extended',
  };
  const { rows } = await client.query<(string | null)[]>(query);
  return rows;
};
