import type { Job, JobKind } from '@perennial/domain/background/rules';
import type { StoreContext } from '../core/context.ts';
import { leaseRowsFairly } from '../core/queue.ts';
import type { Session } from '../core/transaction.ts';
import { type StartRow, startLeaseMs } from '../start/port.ts';
import { type StartJob, startOf } from '../start/row.ts';
import { jobsOf, type QueuedJobRow, relayedJobs } from './row.ts';
import { removeJob, scheduleJob, setJobDue, wakeJobs } from './write.ts';

export type DueJob = (Job & { kind: JobKind }) | (StartRow & { kind: 'start' });

export interface JobOutbox {
  /** What the relay sends, or else one kind. Tenants take turns, and each tenant's urgent jobs come first. */
  lease(now: number, leaseMs: number, limit: number, only?: JobKind): Promise<DueJob[]>;
  /** Does nothing if the job has finished. Postpone a job before reading its record, so that no change in between is missed. */
  setDue(kind: JobKind, job: Job, at: number): Promise<void>;
  /** Queues a one-off job in the caller's transaction. Each job needs a new id: `finish` would drop a second request. */
  queue(session: Session, kind: JobKind, job: Job): Promise<void>;
  /** Makes all of a tenant's jobs of this kind due, in the caller's transaction. */
  wake(session: Session, kind: JobKind, tenant: string): Promise<void>;
  /** Removes a one-off job. A job that follows a record ends when the record is closed. */
  finish(kind: JobKind, job: Job): Promise<void>;
}

export const jobOutbox = ({ rows, transact, now }: StoreContext): JobOutbox => ({
  async lease(at, leaseMs, limit, only) {
    const jobs = jobsOf<QueuedJobRow | StartJob>(rows);
    const leaseMsOf = ({ kind }: { kind: string }): number => (kind === 'start' ? startLeaseMs : leaseMs);
    const leased = await leaseRowsFairly(jobs, at, leaseMsOf, limit, {
      only: only ? { kind: only } : relayedJobs,
      firstBy: { priority: 1 },
    });
    return leased.map((row) =>
      row.kind === 'start'
        ? { kind: row.kind, ...startOf(row) }
        : { kind: row.kind, tenant: row.tenant, id: row.id },
    );
  },
  setDue: (kind, job, at) => setJobDue(rows, kind, job, at),
  queue: (session, kind, job) => scheduleJob(rows, session, kind, job, now()),
  wake: (session, kind, tenant) => wakeJobs(rows, session, kind, tenant),
  finish: (kind, job) => transact((session) => removeJob(rows, session, kind, job)),
});
