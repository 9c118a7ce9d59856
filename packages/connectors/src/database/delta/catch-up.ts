import { type ApplyDelta, applyDelta, retryQuarantined } from './apply-delta.ts';
import type { DeltaFor } from './lazy-delta.ts';
import type { OpenDelta } from './open-delta.ts';
import type { ChangeSource } from './ports.ts';

export type Progress = { changes: number; lagMs?: number; lagBytes?: number };

export type CatchUp = ApplyDelta & {
  changes: ChangeSource;
  /** Changes per target transaction. Defaults to 2,000. */
  limit?: number;
  beat?: (progress: Progress) => void;
};

/** Tables written in one transaction, which can hold only a few thousand locks. */
const maxTables = 200;

/** Peek, apply, confirm. A crash between steps only repeats idempotent work. */
const step = async (deltaFor: DeltaFor, job: CatchUp): Promise<number> => {
  const { changes, limit = 2_000, signal, beat } = job;
  signal.throwIfAborted();
  const { items, cursor, ...lag } = await changes.changes(limit);
  // A TRUNCATE names no rows. It changes the table's fingerprint, so the table is compared again.
  const byTable = [
    ...Map.groupBy(
      items.filter(({ op }) => op !== 'truncate'),
      ({ table }) => table,
    ).values(),
  ];
  for (let at = 0; at < byTable.length; at += maxTables) {
    const some = byTable.slice(at, at + maxTables).flat();
    await applyDelta(await deltaFor(some), job, some);
  }
  await changes.confirm(cursor);
  beat?.({ changes: items.length, ...lag });
  return items.length;
};

/** Each write or delete may unblock another row. Rows that remain need manual review. */
export const settleWaiting = async (deltaFor: DeltaFor, job: ApplyDelta): Promise<void> => {
  for (let more = true; more;) {
    const results = await retryQuarantined(await deltaFor([]), job);
    more = results.some(({ written, removed }) => written + removed > 0);
  }
};

/**
 * Applies all changes committed at the source before the call, and retries rows blocked by other rows.
 * Returns the number of changes. If the source is frozen, both sides are equal afterwards.
 */
export const catchUp = async (delta: OpenDelta | DeltaFor, job: CatchUp): Promise<number> => {
  const deltaFor = typeof delta === 'function' ? delta : async () => delta;
  const mark = await job.changes.barrier();
  let told = 0;
  do told += await step(deltaFor, job);
  while (!(await job.changes.passed(mark)));
  await settleWaiting(deltaFor, job);
  return told;
};
