import { type Job, type JobKind, jobPriority } from '@perennial/domain/platform/background/rules';
import type { mongo } from 'mongoose';

/** Exists for as long as the job has work to do. */
export type QueuedJobRow = Job & {
  /** `{kind}/{tenant}/{id}` */
  _id: string;
  kind: JobKind;
  state: 'queued';
  priority: number;
  /** When the relay next wakes the workflow, or starts it if it is not running. */
  dueAt: number;
  /** Makes every wake-up a real write. MongoDB neither locks a row nor detects a conflict for an update that changes nothing. */
  writes?: number;
};

/**
 * The same collection holds three kinds of job that run no job's workflow: `start`, `notice` and `index`. Each has its own
 * row type, and its ids begin with its kind.
 */
export const jobsOf = <Row extends { _id: string; kind: string }>(rows: {
  jobs: mongo.Collection<QueuedJobRow>;
}): mongo.Collection<Row> => rows.jobs as unknown as mongo.Collection<Row>;

/** Among the queued jobs. The notification service takes the notices. */
export const relayedJobs: object = { kind: { $ne: 'notice' } };

export const defaultPriority = 3;

/** Format 6 queued drills and security reviews in `protectionJobs`. The set-up moves these rows to `jobs`. */
export type ProtectionJobRow = Pick<QueuedJobRow, '_id' | 'tenant' | 'kind' | 'state' | 'dueAt'> & {
  no: string;
};

export const jobKey = (kind: JobKind, { tenant, id }: Job): string => `${kind}/${tenant}/${id}`;

/** The job of a row whose key is `{tenant}/{id}`. */
export const jobOfRow = ({ _id, tenant }: { _id: string; tenant: string }): Job => ({
  tenant,
  id: _id.slice(tenant.length + 1),
});

export const jobFields = (kind: JobKind, { tenant, id }: Job, dueAt: number): Omit<QueuedJobRow, '_id'> => ({
  kind,
  tenant,
  id,
  state: 'queued',
  priority: jobPriority(kind),
  dueAt,
});
