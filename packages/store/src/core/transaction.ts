import { setTimeout as wait } from 'node:timers/promises';
import { backOffMs } from '@perennial/domain/time/back-off';
import { MongoServerError } from 'mongodb';
import type { mongo } from 'mongoose';
import { forgetVersions } from '../platform/reference/unit.ts';
import { renewVersions } from '../platform/reference/version.ts';
import { CommitUnknown, hasLabel, isOutage } from './outage.ts';

export type Session = mongo.ClientSession;

/** `budgetMs`: how long conflicts are retried; default 8000. */
export type Transact = <T>(work: (session: Session) => Promise<T>, budgetMs?: number) => Promise<T>;

const defaultBudgetMs = 8_000;

const isAborted = (e: unknown): boolean =>
  e instanceof MongoServerError && e.hasErrorLabel('TransientTransactionError');

/** Whether another transaction won a conflict, so that this one can be retried from its start. */
export const isConflict = (e: unknown): boolean =>
  hasLabel(e, 'TransientTransactionError') ||
  (e instanceof Error && 'code' in e && (e.code === 112 || e.code === 11000));

/**
 * The driver's rule: a commit whose result is unknown is sent again, which the server applies at most once. The work
 * itself is repeated only when the server says that the transaction was aborted.
 * @throws CommitUnknown when there is still no result at the deadline.
 */
const commit = async (session: Session, deadline: number): Promise<void> => {
  for (;;) {
    try {
      return await session.commitTransaction();
    } catch (e) {
      const unknown = hasLabel(e, 'UnknownTransactionCommitResult');
      if (!unknown && (isAborted(e) || !isOutage(e))) throw e;
      if (Date.now() > deadline) throw new CommitUnknown(e);
    }
    await wait(100);
  }
};

/**
 * Runs `work` in one transaction, which is durable on return. A conflict or a duplicate key retries it from the start,
 * so `work` must do the reads that it depends on inside the transaction.
 */
export const transactor = (client: mongo.MongoClient): Transact => {
  return async (work, budgetMs = defaultBudgetMs) => {
    const began = Date.now();
    const deadline = began + budgetMs;
    for (let attempt = 1; ; attempt += 1) {
      const session = client.startSession();
      try {
        session.startTransaction({
          readConcern: { level: 'snapshot' },
          writeConcern: { w: 'majority', j: true },
        });
        const result = await work(session);
        const isRenewed = await renewVersions(session);
        await commit(session, began + Math.max(budgetMs, defaultBudgetMs));
        if (isRenewed) forgetVersions();
        return result;
      } catch (e) {
        if (session.inTransaction()) await session.abortTransaction().catch(() => undefined);
        if (!isConflict(e) || Date.now() > deadline || attempt >= 60) throw e;
      } finally {
        await session.endSession();
      }
      await wait(Math.random() * backOffMs(attempt, { firstMs: 4, maxMs: 100 }));
    }
  };
};
