/**
 * Writes to the outbox. A row is added and removed in the transaction that changes the job's subject, never because a
 * workflow has ended. A change that arrives while the workflow finishes therefore leaves its job due.
 */
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { followedRecords, type Job, type JobKind } from '@perennial/domain/platform/background/rules';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import { jobFields, jobKey } from './row.ts';

export const scheduleJob = async (
  rows: Collections,
  session: Session,
  kind: JobKind,
  job: Job,
  dueAt: number,
): Promise<void> => {
  const update = { $set: jobFields(kind, job, dueAt), $inc: { writes: 1 } };
  await rows.jobs.updateOne({ _id: jobKey(kind, job) }, update, { session, upsert: true });
};

export const removeJob = async (
  rows: Collections,
  session: Session,
  kind: JobKind,
  job: Job,
): Promise<void> => {
  await rows.jobs.deleteOne({ _id: jobKey(kind, job) }, { session });
};

/** Schedules the job if its subject is `queued`, and removes it otherwise. */
export const syncJob = (
  rows: Collections,
  session: Session,
  kind: JobKind,
  job: Job,
  { state, dueAt }: { state: string; dueAt: number },
): Promise<void> =>
  state === 'queued' ? scheduleJob(rows, session, kind, job, dueAt) : removeJob(rows, session, kind, job);

/** Does nothing if the job has finished. */
export const setJobDue = async (
  rows: Collections,
  kind: JobKind,
  job: Job,
  dueAt: number,
  session?: Session,
): Promise<void> => {
  await rows.jobs.updateOne(
    { _id: jobKey(kind, job) },
    { $set: { dueAt }, $inc: { writes: 1 } },
    { session },
  );
};

/** Makes all of a tenant's jobs of one kind due. Only for kinds with few jobs. */
export const wakeJobs = async (
  rows: Collections,
  session: Session,
  kind: JobKind,
  tenant: string,
): Promise<void> => {
  const prefix = jobKey(kind, { tenant, id: '' });
  await rows.jobs.updateMany(
    { _id: { $gt: prefix, $lt: `${prefix}\uffff` } },
    { $set: { dueAt: 0 }, $inc: { writes: 1 } },
    { session },
  );
};

/** Makes the jobs of a saved record due, or removes them if it is closed. */
export const syncRecordJobs = async (
  rows: Collections,
  session: Session,
  typeName: string,
  { tenant, id, isOpen }: Job & { isOpen: boolean },
): Promise<void> => {
  for (const { kind } of followedRecords.filter(({ record }) => record === typeName)) {
    const job = { tenant, id };
    if (isOpen) await scheduleJob(rows, session, kind, job, 0);
    else await removeJob(rows, session, kind, job);
  }
};

/** Makes the jobs that wait for an approval's decision due. */
export const wakeSubject = async (
  rows: Collections,
  session: Session,
  { tenant, subject, state }: ApprovalRecord,
): Promise<void> => {
  if (state === 'pending') return;
  for (const { kind } of followedRecords.filter((one) => one.subject === subject.type))
    await setJobDue(rows, kind, { tenant, id: subject.id }, 0, session);
};
