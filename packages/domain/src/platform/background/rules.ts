/** Jobs: work that a change queues in the store's outbox. The relay starts a job's workflow when its row is due. */
import { moduleJobs } from '../../generated/features.ts';

/** Each open record of this type has a job, which is due whenever the record is saved. */
export type FollowedRecord = {
  /** The record type's name. */
  record: string;
  /** The job is also due when an approval with this type of subject, and the record's id, is decided. */
  subject?: string;
};

export type JobDeclaration = {
  follows?: readonly FollowedRecord[];
  /** Only for a kind that is also a workflow type: the activities that it calls. Other kinds run as `job` workflows. */
  activities?: readonly string[];
  /** Goes before the tenant's other jobs, in the outbox and in Temporal. */
  urgent?: true;
};

export const platformJobs = {
  'paging': { activities: ['pageNext'], urgent: true },
  'erasure': { activities: ['erasePerson'] },
  'sla-recalculation': { activities: ['recalculateSlas'] },
  'migration-issue': { activities: ['trackMigrationIssue'] },
  'change-notice': { activities: ['sendChangeNotice'] },
} as const satisfies Record<string, JobDeclaration>;

export type JobKind = keyof typeof platformJobs | keyof typeof moduleJobs;

/** A row's kind may be missing here, if a newer build has queued it. */
const declarations: Record<string, JobDeclaration> = { ...platformJobs, ...moduleJobs };

export const jobKinds = Object.keys(declarations) as JobKind[];

export const followedRecords: readonly (FollowedRecord & { kind: JobKind })[] = jobKinds.flatMap(
  (kind) => declarations[kind]?.follows?.map((followed) => ({ ...followed, kind })) ?? [],
);

export const genericJobWorkflow = 'job';

export const hasOwnWorkflow = (kind: JobKind): boolean => declarations[kind]?.activities !== undefined;

/** On Temporal's scale: 1 goes first, and 3 is the default. */
export const jobPriority = (kind: JobKind): number => (declarations[kind]?.urgent ? 1 : 3);

/** Ids only: the data stays in the store. `id` is the person, the run, `{no}/{kind}/{about}`, the notice's number or the paging's id. */
export type Job = { tenant: string; id: string };

export type JobProgress = {
  /** One line for Temporal UI. Never contains personal data or an error's text. */
  status: string;
  /** The time until the next step; absent when the job is done. */
  waitMs?: number;
};

export const jobDone: JobProgress = { status: 'Done' };

/** Tells a job's workflow that its row is due. */
export const wakeSignal = 'wake';
