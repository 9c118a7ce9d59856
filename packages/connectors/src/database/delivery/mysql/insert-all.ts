import { setTimeout } from 'node:timers/promises';
import { inBatches } from '../batches.ts';
import type { Batch, Problem } from '../port.ts';
import {
  type Inserted,
  type Into,
  insertBatch,
  insertRows,
  type Prepared,
  sendBatch,
} from './insert-batch.ts';
import { insertSql } from './insert-sql.ts';
import { withoutDigest } from './rows.ts';
import type { Session } from './session.ts';
import { batchTable, createCopy } from './temporary-copy.ts';

/** Builds each batch's statement while the server is busy with the previous one. */
async function* prepared({ session, layout }: Into, batches: AsyncIterable<Batch>): AsyncGenerator<Prepared> {
  const source = batches[Symbol.asyncIterator]();
  const prepare = async (): Promise<Prepared | undefined> => {
    await setTimeout(1);
    const { done, value: rows } = await source.next();
    return done ? undefined : { rows, sql: insertSql(layout, rows, session.offsetMinutes) };
  };
  try {
    for (let batch = await prepare(); batch;) {
      const next = Promise.allSettled([prepare()]);
      yield batch;
      const [outcome] = await next;
      if (outcome.status === 'rejected') throw outcome.reason;
      batch = outcome.value;
    }
  } finally {
    await source.return?.();
  }
}

/** Yields after each batch, inside a transaction that the caller ends. */
export async function* insertAll(into: Into, batches: AsyncIterable<Batch>): AsyncGenerator<Inserted> {
  const { session, table, layout } = into;
  const isKeyless = layout.keys === 0;
  const first = isKeyless ? { ...into, layout: { ...layout, table: batchTable } } : into;
  if (isKeyless) await createCopy(session, table.name, batchTable);
  for await (const batch of prepared(first, batches)) {
    if (isKeyless) await session.query(`TRUNCATE ${batchTable}`);
    await session.query('BEGIN');
    const { stored, problems } = await insertBatch(first, batch);
    if (isKeyless) {
      // With the defaults that MySQL has filled in, so that the rows keep their digests.
      const whole = {
        table,
        session: { ...session, offsetMinutes: 0 },
        layout: { ...layout, sent: layout.columns.length },
      };
      for await (const rows of inBatches([stored.map((row) => withoutDigest(layout, row))]))
        await insertRows(whole, rows, problems);
    }
    yield { stored, problems };
  }
}

/**
 * For a table with a key. One session inserts while the other reads its batch back and commits. Only one inserts at a time
 * and they commit in order, so an earlier batch never waits for a later one. `commit` returns the batch's problems.
 */
export const insertInTurns = async (
  first: Into,
  second: Session,
  batches: AsyncIterable<Batch>,
  commit: (session: Session, inserted: Inserted) => Promise<Problem[]>,
): Promise<Problem[]> => {
  let [into, other] = [first, { ...first, session: second }];
  let last: Promise<Problem[]> = Promise.resolve([]);
  let free = last;
  const finish = async (
    { session }: Into,
    readBack: () => Promise<Inserted>,
    earlier: Promise<Problem[]>,
  ): Promise<Problem[]> => {
    const [inserted, problems] = await Promise.all([readBack(), earlier]);
    if (problems.length === 0) return commit(session, inserted);
    await session.query('ROLLBACK');
    return problems;
  };
  for await (const batch of prepared(first, batches)) {
    if ((await free).length > 0) break;
    await into.session.query('BEGIN');
    const finished = finish(into, await sendBatch(into, batch), last);
    // It is awaited a turn later.
    finished.catch(() => undefined);
    [free, last] = [last, finished];
    [into, other] = [other, into];
  }
  return last;
};
