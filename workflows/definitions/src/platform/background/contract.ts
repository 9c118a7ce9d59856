import type { Job, JobKind, JobProgress } from '@perennial/domain/platform/background/rules';

/** Does the next part of a job, as the store describes it. Safe to repeat. */
export type JobStep = (job: Job) => Promise<JobProgress>;

export type GenericJobActivities = { stepJob: (job: Job, kind: JobKind) => Promise<JobProgress> };

export type JobActivities = Record<
  'erasePerson' | 'recalculateSlas' | 'trackMigrationIssue' | 'sendChangeNotice' | 'pageNext',
  JobStep
>;

export type RecordJobActivities = Record<'stepHealthCheck' | 'followCustomization', JobStep>;

export type ReportJobActivities = Record<
  'deliverDashboard' | 'followAssessment' | 'followAnnualReview',
  JobStep
>;

/** Each covers all tenants and is safe to repeat. */
export type ScheduledActivities = Record<
  | 'checkDrift'
  | 'queueDigests'
  | 'addShippedHolidays'
  | 'remindOfAssessments'
  | 'remindOfRegulations'
  | 'remindOfImprovements'
  | 'warnOfHolidayData',
  () => Promise<void>
>;
