import { createHash, randomUUID } from 'node:crypto';
import { msg } from '@perennial/messages/message';
import { ourMark } from '../../cutover/freeze-mysql.ts';
import { ident, literal } from '../../mysql/identifier.ts';
import { endSession, type MysqlSession, openSession, textRows } from '../../mysql/session.ts';
import { setupFault } from '../../source-error.ts';

export type Session = {
  client: MysqlSession;
  database: string;
  /** Of the server's own time zone, east of UTC. The session itself is in UTC. */
  offsetMinutes: number;
  signal: AbortSignal;
  query: (sql: string) => Promise<(string | null)[][]>;
  number: (sql: string) => Promise<number>;
};

/**
 * Zero dates stay legal, because installers use them as defaults. Foreign keys are checked by query instead, so that
 * cycles can be written and no deletion cascades.
 */
const settings = [
  'SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ WRITE',
  ourMark,
  `SET sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,ERROR_FOR_DIVISION_BY_ZERO,NO_ENGINE_SUBSTITUTION',
     character_set_results = utf8mb4, foreign_key_checks = 0, unique_checks = 1, autocommit = 1, sql_safe_updates = 0,
     sql_quote_show_create = 1, lock_wait_timeout = 60, time_zone = @@global.time_zone`,
];

export const connect = async (
  url: string,
  schema: string | undefined,
  signal: AbortSignal,
): Promise<Session> => {
  const { client, address } = await openSession(url);
  // Otherwise the driver scans each statement for placeholders.
  client.config.queryFormat = (sql: string) => sql;
  const query: Session['query'] = (sql) => {
    signal.throwIfAborted();
    return textRows(client, sql);
  };
  const number = async (sql: string): Promise<number> => Number((await query(sql))[0]?.[0] ?? 0);
  try {
    const database = schema ?? address.database;
    if (database === undefined) throw setupFault(msg('deliver.noDatabase'));
    for (const sql of [`USE ${ident(database)}`, ...settings]) await query(sql);
    const offsetMinutes = await number('SELECT TIMESTAMPDIFF(MINUTE, UTC_TIMESTAMP(), NOW())');
    await query("SET time_zone = '+00:00'");
    return { client, database, offsetMinutes, signal, query, number };
  } catch (error) {
    client.destroy();
    throw error;
  }
};

export const hasCode = (error: unknown, ...codes: string[]): boolean =>
  error instanceof Error && 'code' in error && codes.includes(String(error.code));

const lockName = (...names: string[]): string =>
  literal(`perennial ${createHash('sha256').update(JSON.stringify(names)).digest('hex').slice(0, 40)}`);

/** A killed worker's connection may outlive it by hours, with its transaction open. Any user may end its own connections. */
const seize = async ({ query, number }: Session, name: string): Promise<void> => {
  do {
    const holder = await number(`SELECT NULLIF(IS_USED_LOCK(${name}), CONNECTION_ID())`);
    if (holder > 0)
      await query(`KILL ${holder}`).catch((error: unknown) => {
        if (!hasCode(error, 'ER_NO_SUCH_THREAD')) throw error;
      });
  } while ((await number(`SELECT GET_LOCK(${name}, 2)`)) !== 1);
};

/** For a delivery's second session, so that `takeOver` ends it too. */
export const holdAsSecond = (session: Session, run: string): Promise<void> =>
  seize(session, lockName(session.database, run, 'second'));

export const takeOver = async (session: Session, run: string): Promise<void> => {
  await seize(session, lockName(session.database, run));
  await holdAsSecond(session, run);
  await session.query(`DO RELEASE_LOCK(${lockName(session.database, run, 'second')})`);
};

export const lock = async (session: Session, run: string): Promise<void> => {
  await takeOver(session, run);
  for (;;) if ((await session.number(`SELECT GET_LOCK(${lockName(session.database)}, 2)`)) === 1) return;
};

/** Two URLs may name one server in many ways, but its sessions share their locks. */
export const isSameDatabase = async (
  session: Session,
  url: string,
  schema: string | undefined,
): Promise<boolean> => {
  const name = lockName(randomUUID());
  await session.query(`DO GET_LOCK(${name}, 0)`);
  const { client, address } = await openSession(url);
  const [row] = await textRows(client, `SELECT IS_USED_LOCK(${name})`).finally(() => endSession(client));
  return Boolean(row?.[0]) && (schema ?? address.database) === session.database;
};
