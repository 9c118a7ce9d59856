import { randomUUID } from 'node:crypto';
import { batched } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import { failRow, leaseRowsFairly } from '../../core/queue.ts';
import type { DelayedSignal, LocalRelay, StartRow } from './port.ts';
import { type StartJob, startJob, startJobs, startKey, startOf } from './row.ts';

const kind = 'start';

/** The longest delay from a row's `createdAt` to its commit, in a healthy store. */
const commitMs = 1_000;

/** The jobs that start or signal a workflow. Rows are leased, so several relays can run. */
export const startOutbox = (context: StoreContext) => {
  const jobs = startJobs(context.rows);
  const oldestCreatedAt = async (): Promise<number> => {
    const options = { sort: { createdAt: 1 }, projection: { _id: 0, createdAt: 1 } } as const;
    return (await jobs.findOne({ kind, state: 'queued' }, options))?.createdAt ?? Infinity;
  };
  /** Nothing that waits is older. Every opening asks about an earlier instant, and most need no query. */
  let noneBefore = -Infinity;
  const readOldest = batched(async (callers: null[]): Promise<number[]> => {
    const asked = context.now();
    const oldest = await oldestCreatedAt();
    noneBefore = Math.min(oldest, asked - commitMs);
    return callers.map(() => oldest);
  });
  const end = batched(async (ids: string[]): Promise<null[]> => {
    // No sync of the journal: if a crash loses this, the start is only sent again.
    await jobs.deleteMany({ _id: { $in: ids.map(startKey) } }, { writeConcern: { w: 1, journal: false } });
    return ids.map(() => null);
  });
  const insert = batched(async (added: StartJob[]): Promise<null[]> => {
    await jobs.insertMany(added);
    return added.map(() => null);
  });
  return {
    /** Undefined detaches it. */
    async attach(relay: LocalRelay | undefined): Promise<void> {
      context.relay = relay;
    },
    /** Stores a signal that is sent at `dueAt` unless its row is deleted first. Returns the row's id. */
    async signalLater({ tenant, dueAt, ...signal }: DelayedSignal): Promise<string> {
      const id = `${signal.workflowId}/later/${randomUUID()}`;
      await insert({
        ...startJob({ id, tenant, input: { kind: 'signal', ...signal }, dueAt }, {}),
        leaseId: id,
      });
      return id;
    },
    /** Whether such a signal to the workflow is still to be sent. */
    async hasDelayedSignal(workflowId: string): Promise<boolean> {
      const prefix = startKey(`${workflowId}/later/`);
      return (await jobs.findOne({ _id: { $gt: prefix, $lt: `${prefix}~` }, state: 'queued' })) !== null;
    },
    async lease(now: number, leaseMs: number, limit: number): Promise<StartRow[]> {
      return (await leaseRowsFairly(jobs, now, leaseMs, limit, { only: { kind } })).map(startOf);
    },
    async done(id: string): Promise<void> {
      await end(id);
    },
    /** Puts the row back for later; parks it when `park` is set. */
    failed: (id: string, error: string, retryAt: number, park: boolean): Promise<void> =>
      failRow(jobs, startKey(id), { error, retryAt, park }),
    /** Whether this start is still to be sent (or parked). */
    pending: async (id: string): Promise<boolean> => (await jobs.findOne({ _id: startKey(id) })) !== null,
    /** Whether the relay is still trying to send this start. */
    isQueued: async (id: string): Promise<boolean> =>
      (await jobs.findOne({ _id: startKey(id), state: 'queued' })) !== null,
    /** Whether a row that is neither sent nor parked was stored before this instant. Cheap however many there are. */
    async waitingSince(instant: number): Promise<boolean> {
      if (instant <= noneBefore && noneBefore <= context.now()) return false;
      return (await readOldest(null)) < instant;
    },
    /** Age in ms of the oldest row not sent and not parked; 0 when there is none. */
    oldestAgeMs: async (now: number): Promise<number> => Math.max(0, now - (await oldestCreatedAt())),
    async parked(limit: number): Promise<(StartRow & { error: string })[]> {
      const found = await jobs
        .find({ kind, state: 'parked' })
        .sort({ dueAt: 1, _id: 1 })
        .limit(limit)
        .toArray();
      return found.map((row) => ({ ...startOf(row), error: row.error ?? '' }));
    },
  };
};

export type StartOutbox = ReturnType<typeof startOutbox>;
