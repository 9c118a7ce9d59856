import { randomUUID } from 'node:crypto';
import { batched } from '../core/batch.ts';
import type { StoreContext } from '../core/context.ts';
import { failRow, leaseRowsFairly } from '../core/queue.ts';
import type { StartOutbox } from './port.ts';
import { type StartJob, startJob, startJobs, startKey, startOf } from './row.ts';

const kind = 'start';

/** The longest delay from a row's `createdAt` to its commit, in a healthy store. */
const commitMs = 1_000;

export const startOutbox = (context: StoreContext): StartOutbox => {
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
    async attach(relay) {
      context.relay = relay;
    },
    async signalLater({ tenant, dueAt, ...signal }) {
      const id = `${signal.workflowId}/later/${randomUUID()}`;
      await insert({
        ...startJob({ id, tenant, input: { kind: 'signal', ...signal }, dueAt }, {}),
        leaseId: id,
      });
      return id;
    },
    async hasDelayedSignal(workflowId) {
      const prefix = startKey(`${workflowId}/later/`);
      return (await jobs.findOne({ _id: { $gt: prefix, $lt: `${prefix}~` }, state: 'queued' })) !== null;
    },
    async lease(now, leaseMs, limit) {
      return (await leaseRowsFairly(jobs, now, leaseMs, limit, { only: { kind } })).map(startOf);
    },
    async done(id) {
      await end(id);
    },
    failed: (id, error, retryAt, park) => failRow(jobs, startKey(id), { error, retryAt, park }),
    pending: async (id) => (await jobs.findOne({ _id: startKey(id) })) !== null,
    isQueued: async (id) => (await jobs.findOne({ _id: startKey(id), state: 'queued' })) !== null,
    async waitingSince(instant) {
      if (instant <= noneBefore && noneBefore <= context.now()) return false;
      return (await readOldest(null)) < instant;
    },
    oldestAgeMs: async (now) => Math.max(0, now - (await oldestCreatedAt())),
    async parked(limit) {
      const found = await jobs
        .find({ kind, state: 'parked' })
        .sort({ dueAt: 1, _id: 1 })
        .limit(limit)
        .toArray();
      return found.map((row) => ({ ...startOf(row), error: row.error ?? '' }));
    },
  };
};
