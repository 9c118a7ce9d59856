import type { Connection } from 'mysql2';
import { dialRoute } from '../link/dial.ts';
import { isSetupFault, sourceError } from '../source-error.ts';
import { type Address, addressOf } from './address.ts';
import { connectMysql } from './connect.ts';

export type MysqlSession = Connection;

/**
 * A read-only session that returns text as stored bytes and timestamps in UTC. The empty sql_mode allows zero
 * dates. Long timeouts keep a reader connected while it waits for the target.
 */
const settings = [
  'SET NAMES utf8mb4',
  "SET character_set_results = NULL, time_zone = '+00:00', sql_mode = '', net_write_timeout = 3600, wait_timeout = 28800",
  'SET SESSION TRANSACTION READ ONLY',
];

/** Identifies Perennial's queries in the process list. */
export const ourQuery = '/* perennial */';

const textOf = (field: unknown): string | null => {
  if (field === null) return null;
  if (!Buffer.isBuffer(field)) throw new TypeError('the server sent something that is no text');
  return field.toString();
};

/** Rows as arrays of text, NULL as null; for what is known to be UTF-8, as the catalogue is. */
export const textRows = (client: MysqlSession, sql: string): Promise<(string | null)[][]> =>
  new Promise((resolve, reject) => {
    client.query(
      { sql: `${ourQuery} ${sql}`, rowsAsArray: true, typeCast: false },
      (error: unknown, rows: unknown) => {
        if (error !== null) return reject(sourceError(error, 'the MySQL server refused'));
        resolve(Array.isArray(rows) ? rows.map((row) => (Array.isArray(row) ? row.map(textOf) : [])) : []);
      },
    );
  });

/** Like `textRows`, but by column name, for results whose columns vary between servers. */
export const namedRows = (client: MysqlSession, sql: string): Promise<Record<string, string | null>[]> =>
  new Promise((resolve, reject) => {
    client.query({ sql: `${ourQuery} ${sql}`, typeCast: false }, (error: unknown, rows: unknown) => {
      if (error !== null) return reject(sourceError(error, 'the MySQL server refused'));
      const all: object[] = Array.isArray(rows) ? rows : [];
      resolve(
        all.map((row) =>
          Object.fromEntries(Object.entries(row).map(([name, value]) => [name, textOf(value)])),
        ),
      );
    });
  });

/** Errors include the server's message but never the connection string. */
export const openSession = async (
  connectionString: string,
  connectTimeoutMs = 10_000,
): Promise<{ client: MysqlSession; address: Address }> => {
  const address = addressOf(connectionString);
  const client = await connectMysql(
    connectionString,
    { charset: 'utf8mb4_general_ci', connectTimeout: connectTimeoutMs },
    (endpoint) => dialRoute(connectionString, endpoint, connectTimeoutMs),
  ).catch((error: unknown) => {
    if (isSetupFault(error)) throw error;
    throw sourceError(error, 'cannot connect to the MySQL server', [
      connectionString,
      address.password ?? '',
    ]);
  });
  try {
    for (const sql of settings) await textRows(client, sql);
  } catch (error) {
    client.destroy();
    throw error;
  }
  return { client, address };
};

export const endSession = (client: MysqlSession): Promise<void> =>
  new Promise((resolve) => client.end(() => resolve()));
