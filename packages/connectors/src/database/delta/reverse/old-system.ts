/**
 * Transactional writes to the old system. Unmapped columns are left unchanged. An epoch stored there fences
 * superseded writers.
 */

import { msg } from '@perennial/messages/message';
import type { Reference } from '../target-rows.ts';
import { applyTogether } from './apply-together.ts';
import type { OldKey, Operation, Refusal } from './operation.ts';
import type { AppTriggers, WriteSession } from './write-session.ts';

export class ReverseFenced extends Error {
  constructor(run: string) {
    super(`the way back of ${run} is gone by another`);
    this.name = 'ReverseFenced';
  }
}

export type OldSystem = {
  sideEffects: AppTriggers['sideEffects'];
  /** Rejects if the table is missing, unreadable or locked. A reader would wait for the lock without a limit. */
  probe: (table: string) => Promise<void>;
  /** Applies all in one transaction, skipping and returning the rejected ones. Throws `ReverseFenced`. */
  apply: <Of>(operations: readonly Operation<Of>[]) => Promise<Refusal<Of>[]>;
  /** Removes Perennial's objects from the old system. */
  end: () => Promise<void>;
  close: () => Promise<void>;
};

const fence = 'perennial_reverse';

/** Fences the previous writer. */
export const openOldSystem = async (session: WriteSession, run: string): Promise<OldSystem> => {
  const { ident, qualified } = session;
  const table = qualified(fence);
  if (!/^[A-Za-z0-9_./-]{1,60}$/.test(run)) throw new RangeError(`"${run}" cannot name a run`);
  const mine = `run = '${run}'`;
  await session.run(
    `CREATE TABLE IF NOT EXISTS ${table} (run varchar(60) NOT NULL PRIMARY KEY, epoch bigint NOT NULL)`,
  );
  const inTransaction = async <T>(work: () => Promise<T>): Promise<T> => {
    await session.run('START TRANSACTION');
    try {
      const result = await work();
      await session.run('COMMIT');
      return result;
    } catch (error) {
      await session.run('ROLLBACK').catch(() => undefined);
      throw error;
    }
  };
  const epochNow = async (): Promise<number | undefined> => {
    const [row] = await session.run(`SELECT epoch FROM ${table} WHERE ${mine} FOR UPDATE`);
    return row === undefined ? undefined : Number(row[0]);
  };
  const epoch = await inTransaction(async () => {
    const before = await epochNow();
    // `end` deletes the row, so start from the clock to avoid reusing an earlier writer's epoch.
    const next = (before ?? Date.now()) + 1;
    if (before === undefined)
      await session.run(`INSERT INTO ${table} (run, epoch) VALUES ('${run}', ${next})`);
    else await session.run(`UPDATE ${table} SET epoch = ${next} WHERE ${mine}`);
    return next;
  });
  const references = new Map<string, Promise<readonly Reference[]>>();
  const referencesTo = (to: string): Promise<readonly Reference[]> => {
    const asked = references.get(to) ?? session.references(to);
    references.set(to, asked);
    return asked;
  };

  const whereKey = (to: string, { columns, values }: OldKey, prefix = ''): string =>
    columns
      .map((column, i) => `${prefix}${ident(column)} = ${session.keyValue(to, column, values[i] ?? '')}`)
      .join(' AND ');

  const sqlOf = <Of>(operation: Operation<Of>): string => {
    const { table: to } = operation;
    if (operation.kind === 'drop') return `DELETE FROM ${qualified(to)} WHERE ${whereKey(to, operation.key)}`;
    const columns = [...operation.values.keys()].map(ident);
    const values = [...operation.values].map(([column, value]) => session.value(to, column, value));
    return operation.kind === 'insert'
      ? `INSERT INTO ${qualified(to)} (${columns.join(', ')})${session.ownNumbers} VALUES (${values.join(', ')})`
      : `UPDATE ${qualified(to)} SET ${columns.map((column, i) => `${column} = ${values[i]}`).join(', ')} WHERE ${whereKey(to, operation.key)}`;
  };

  /** Queries for references instead of attempting the delete, which might cascade. */
  const referredBy = async (
    to: string,
    key: OldKey,
    apart: readonly { table: string; key: OldKey }[] = [],
  ): Promise<string | undefined> => {
    for (const reference of await referencesTo(to)) {
      const on = reference.columns.map((c, i) => `r.${ident(c)} = t.${ident(reference.to[i] ?? '')}`);
      for (const other of apart)
        if (other.table === reference.table) on.push(`NOT (${whereKey(other.table, other.key, 'r.')})`);
      const found = await session.run(
        `SELECT 1 FROM ${qualified(to)} t JOIN ${qualified(reference.table)} r ON ${on.join(' AND ')} WHERE ${whereKey(to, key, 't.')} LIMIT 1`,
      );
      if (found.length > 0) return reference.table;
    }
    return undefined;
  };

  /** Returns the reason for rejection, or undefined on success. */
  const attempt = async <Of>(operation: Operation<Of>): Promise<Omit<Refusal<Of>, 'of'> | undefined> => {
    const { table: to } = operation;
    if (operation.kind === 'insert') {
      await session.run(sqlOf(operation));
      return undefined;
    }
    const { key } = operation;
    const where = whereKey(to, key);
    if (
      !key.unique &&
      (await session.run(`SELECT 1 FROM ${qualified(to)} WHERE ${where} LIMIT 2`)).length > 1
    )
      return { code: 'ambiguous', ...msg('row.ambiguousKey') };
    if (operation.kind === 'update') {
      await session.run(sqlOf(operation));
      return undefined;
    }
    const referring = await referredBy(to, key);
    if (referring !== undefined)
      return { code: 'referenced', ...msg('row.referenced', { table: referring }) };
    await session.run(sqlOf(operation));
    return undefined;
  };

  const one = async <Of>(operation: Operation<Of>): Promise<Refusal<Of>[]> => {
    const { of } = operation;
    try {
      const refusal = await session.guarded(() => attempt(operation));
      return refusal === undefined ? [] : [{ of, ...refusal }];
    } catch (error) {
      const refusal = session.refusal(error);
      if (refusal === undefined) throw error;
      return [{ of, ...refusal }];
    }
  };

  /** Retries rejected operations, which may depend on later ones. */
  const applyAll = async <Of>(operations: readonly Operation<Of>[]): Promise<Refusal<Of>[]> => {
    for (let waiting = operations; ;) {
      const refused = new Map<Operation<Of>, Refusal<Of>>();
      for (const operation of waiting)
        for (const refusal of await one(operation)) refused.set(operation, refusal);
      if (refused.size === 0 || refused.size === waiting.length)
        return applyTogether(session, refused, {
          sqlOf,
          isReferenced: async ({ table: to, key }, among) => (await referredBy(to, key, among)) !== undefined,
        });
      waiting = [...refused.keys()];
    }
  };

  const { triggers } = session;
  // A row that a trigger also inserts has to come after the trigger's, which would fail on the duplicate.
  const isLate = ({ table: to }: { table: string }): number =>
    Number(triggers.sideEffects.some(({ into }) => into === to));

  return {
    sideEffects: triggers.sideEffects,
    probe: async (to) => void (await session.run(`SELECT 1 FROM ${qualified(to)} LIMIT 0`)),
    apply: async (operations) => {
      const tables = [...new Set(operations.map((operation) => operation.table))];
      await triggers.prepare?.(tables);
      return inTransaction(async () => {
        if ((await epochNow()) !== epoch) throw new ReverseFenced(run);
        return triggers.without(tables, () => applyAll(operations.toSorted((a, b) => isLate(a) - isLate(b))));
      });
    },
    end: async () => {
      await triggers.end?.();
      await session.run(`DELETE FROM ${table} WHERE ${mine}`);
      // Another run may be replicating into the same database.
      if ((await session.run(`SELECT 1 FROM ${table} LIMIT 1`)).length === 0)
        await session.run(`DROP TABLE IF EXISTS ${table}`);
      await session.close();
    },
    close: () => session.close(),
  };
};
