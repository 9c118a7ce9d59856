/**
 * Creating or dropping a trigger needs a lock on its table, and while it waits for one, the application's own queries
 * queue behind it. It therefore waits only briefly, lets them through, and tries again.
 */
import { setTimeout as wait } from 'node:timers/promises';
import { explained } from '@perennial/domain/delivery/migration/message';
import type pg from 'pg';
import { type MysqlSession, textRows } from '../../mysql/session.ts';
import { alterTables, type TableDdl, tryDdl } from '../../postgres/alter-tables.ts';
import { SourceError } from '../../source-error.ts';
import { CannotFollow } from '../ports.ts';

const pauseMs = 2_000;
const attempts = 40;

const whenUnlocked = async (table: string, attempt: () => Promise<boolean>): Promise<void> => {
  for (let count = 1; count <= attempts; count += 1) {
    if (await attempt()) return;
    await wait(pauseMs);
  }
  throw new CannotFollow(explained('capture.tableBusy', { table }));
};

/** @throws CannotFollow when a table stays in use for about two minutes. */
export const alterPostgres = (client: pg.Client, all: readonly TableDdl[]): Promise<void> =>
  alterTables(client, all, ({ table, sql }) => whenUnlocked(table, () => tryDdl(client, sql)));

export const isMysqlLockTimeout = (error: unknown): boolean =>
  error instanceof SourceError &&
  (error.code === 'ER_LOCK_WAIT_TIMEOUT' || error.code === 'ER_LOCK_DEADLOCK');

/** How long a moment without any lock on the table is looked for. */
const idleSearchMs = 30_000;

/**
 * DDL that waits for a lock can close a cycle with the application's transactions, and the server then aborts one of those.
 * So it first tries without waiting, which only MariaDB can: MySQL waits at least 1 s.
 * @throws CannotFollow as `alterPostgres` does.
 */
export const alterMysql = async (client: MysqlSession, { table, sql }: TableDdl): Promise<void> => {
  const attempt = async (waitSeconds: number): Promise<boolean> => {
    await textRows(
      client,
      `SET @perennial_wait = @@lock_wait_timeout, lock_wait_timeout = IF(VERSION() LIKE '%MariaDB%', ${waitSeconds}, 1)`,
    );
    try {
      await textRows(client, sql);
      return true;
    } catch (error) {
      if (!isMysqlLockTimeout(error)) throw error;
      return false;
    } finally {
      await textRows(client, 'SET lock_wait_timeout = @perennial_wait');
    }
  };
  for (const until = Date.now() + idleSearchMs; Date.now() < until;) {
    const begun = Date.now();
    if (await attempt(0)) return;
    await wait(Date.now() - begun < 500 ? 10 : pauseMs);
  }
  await whenUnlocked(table, () => attempt(1));
};
