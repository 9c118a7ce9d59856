import type pg from 'pg';
import { literal } from '../postgres/identifier.ts';

/** Rolls back on any error; an error of the rollback itself (the connection is gone) does not hide the first one. */
export const inTransaction = async <T>(client: pg.Client, work: () => Promise<T>): Promise<T> => {
  await client.query('BEGIN');
  try {
    const result = await work();
    await client.query('COMMIT');
    return result;
  } catch (error) {
    await client.query('ROLLBACK').catch(() => undefined);
    throw error;
  }
};

/**
 * Runs `work` in one snapshot: a new one, or the one that another session has `exported`. The rollback is not awaited,
 * because an aborted COPY leaves the session unresponsive.
 */
export const inSnapshot = async <T>(
  client: pg.Client,
  work: () => Promise<T>,
  exported?: string,
): Promise<T> => {
  await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY');
  try {
    if (exported !== undefined) await client.query(`SET TRANSACTION SNAPSHOT ${literal(exported)}`);
    const result = await work();
    await client.query('COMMIT');
    return result;
  } catch (error) {
    void client.query('ROLLBACK').catch(() => undefined);
    throw error;
  }
};
