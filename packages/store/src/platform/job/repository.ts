import type { Job, JobKind } from '@perennial/domain/platform/background/rules';
import type { StoreContext } from '../../core/context.ts';
import { leaseRowsFairly } from '../../core/queue.ts';
import type { Session } from '../../core/transaction.ts';
import { type StartRow, startLeaseMs } from '../start/port.ts';
import { type StartJob, startOf } from '../start/row.ts';
import { jobsOf, type QueuedJobRow, relayedJobs } from './row.ts';
import { removeJob, scheduleJob, setJobDue, wakeJobs } from './write.ts';

export type DueJob = (Job & { kind: JobKind }) | (StartRow & { kind: 'start' });

export const jobOutbox = ({ rows, transact, now }: StoreContext) => ({
  /** What the relay sends, or else one kind. Tenants take turns, and each tenant's urgent jobs come first. */
  async lease(at: number, leaseMs: number, limit: number, only?: JobKind): Promise<DueJob[]> {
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
  /** Does nothing if the job has finished. Postpone a job before reading its record, so that no change in between is missed. */
  setDue: (kind: JobKind, job: Job, at: number): Promise<void> => setJobDue(rows, kind, job, at),
  /** Queues a one-off job in the caller's transaction. Each job needs a new id: `finish` would drop a second request. */
  queue: (session: Session, kind: JobKind, job: Job): Promise<void> =>
    scheduleJob(rows, session, kind, job, now()),
  /** Makes all of a tenant's jobs of this kind due, in the caller's transaction. */
  wake: (session: Session, kind: JobKind, tenant: string): Promise<void> =>
    wakeJobs(rows, session, kind, tenant),
  /** Removes a one-off job. A job that follows a record ends when the record is closed. */
  finish: (kind: JobKind, job: Job): Promise<void> =>
    transact((session) => removeJob(rows, session, kind, job)),
});
