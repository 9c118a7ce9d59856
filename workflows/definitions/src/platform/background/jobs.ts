/** The workflows of queued jobs. Their state is in the store, so a new run continues where a lost one ended. */
import {
  type Job,
  type JobKind,
  type JobProgress,
  wakeSignal,
} from '@perennial/domain/platform/background/rules';
import {
  condition,
  continueAsNew,
  defineSignal,
  proxyActivities,
  setCurrentDetails,
  setHandler,
  workflowInfo,
} from '@temporalio/workflow';
import type {
  GenericJobActivities,
  JobActivities,
  RecordJobActivities,
  ReportJobActivities,
} from './contract.ts';
import { activityOptions } from './options.ts';

const wake = defineSignal(wakeSignal);

type Steps = JobActivities & RecordJobActivities & ReportJobActivities;

/** `args` are the arguments of both the workflow and its activity. */
const runSteps = async <Args extends unknown[]>(
  step: (...args: Args) => Promise<JobProgress>,
  ...args: Args
): Promise<void> => {
  let woken = false;
  setHandler(wake, () => {
    woken = true;
  });
  for (;;) {
    woken = false;
    const { status, waitMs } = await step(...args);
    setCurrentDetails(status);
    // A wake-up during the last step may mean that the row was queued again.
    if (waitMs === undefined && !woken) return;
    if (waitMs) await condition(() => woken, waitMs, { summary: status });
    if (workflowInfo().continueAsNewSuggested) await continueAsNew(...args);
  }
};

const runJob = (job: Job, activity: keyof Steps, summary: string): Promise<void> =>
  runSteps(proxyActivities<Steps>(activityOptions(summary))[activity], job);

/** Runs every kind of job that has no workflow type of its own. */
export const genericJob = (job: Job, kind: JobKind): Promise<void> =>
  runSteps(proxyActivities<GenericJobActivities>(activityOptions(kind)).stepJob, job, kind);

export const erasure = (job: Job): Promise<void> => runJob(job, 'erasePerson', 'Erase personal data');

export const slaRecalculation = (job: Job): Promise<void> =>
  runJob(job, 'recalculateSlas', 'Apply the new terms to open tickets');

export const migrationIssue = (job: Job): Promise<void> =>
  runJob(job, 'trackMigrationIssue', "Open or end the issue's ticket");

export const changeNotice = (job: Job): Promise<void> =>
  runJob(job, 'sendChangeNotice', 'Queue the notifications that are due');

export const healthCheck = (job: Job): Promise<void> =>
  runJob(job, 'stepHealthCheck', 'Check the next site, or follow the signature');

export const customization = (job: Job): Promise<void> =>
  runJob(job, 'followCustomization', 'Follow the customer’s signature');

export const dashboardDelivery = (job: Job): Promise<void> =>
  runJob(job, 'deliverDashboard', 'Send the dashboard if it is due');

export const assessment = (job: Job): Promise<void> =>
  runJob(job, 'followAssessment', 'Request or follow the signature');

export const paging = (job: Job): Promise<void> =>
  runJob(job, 'pageNext', 'Page on the next channel, unless somebody has acknowledged');

export const annualReview = (job: Job): Promise<void> =>
  runJob(job, 'followAnnualReview', 'Request or follow the signatures of the report or the renewal');
