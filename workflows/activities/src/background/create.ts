import { providerChannels } from '@perennial/channels/providers';
import type { JobActivities, JobStep, ScheduledActivities } from '@perennial/definitions/background/contract';
import { remindOfArticles } from '@perennial/features/article/actions/notify';
import { addShippedHolidays } from '@perennial/features/calendar/actions/shipped-holidays';
import type { UseCaseDeps } from '@perennial/features/deps';
import { queueDigests } from '@perennial/features/digest/actions/queue-digests';
import { erasePerson } from '@perennial/features/erasure/actions/erase';
import { checkDrift } from '@perennial/features/fleet/actions/check-drift';
import { remindOfTriage } from '@perennial/features/inbound/actions/answers';
import { trackMigrationIssue } from '@perennial/features/migration/actions/track-issue';
import { pageNext } from '@perennial/features/paging/actions/step';
import { remindOfRegulations } from '@perennial/features/regulation/actions/remind';
import { sendChangeNotice } from '@perennial/features/reminder/actions/change-notice';
import { warnOfHolidayData } from '@perennial/features/reminder/actions/holiday-data';
import { remindOfOverdueRecords } from '@perennial/features/reminder/actions/overdue-records';
import { remindOfAssessments } from '@perennial/features/reminder/actions/queue-reminders';
import { warnOfRotaGaps } from '@perennial/features/rota/actions/warn-of-gaps';
import { recalculateSlas } from '@perennial/features/sla/actions/recalculate';
import { sweepSurveys } from '@perennial/features/survey/actions/sweep';
import { sweepTraining } from '@perennial/features/training/actions/sweep';
import { commandTicket } from '@perennial/temporal/command-ticket';
import { Context } from '@temporalio/activity';
import { withHeartbeat } from '../migration/heartbeat.ts';
import { reportStoppedRuns } from './stopped-runs.ts';

/** Runs one step of a tenant at a time. Two recalculations that meet at a ticket would otherwise both send it new terms. */
const onePerTenant = (step: JobStep): JobStep => {
  const last = new Map<string, Promise<unknown>>();
  return (job) => {
    const run = () => step(job);
    const next = last.get(job.tenant)?.then(run, run) ?? run();
    last.set(job.tenant, next);
    return next;
  };
};

/** Rejects only after all tasks have ended. */
const runAll = async (tasks: Record<string, () => Promise<void>>): Promise<void> => {
  const running = Object.values(tasks).map((task) => task());
  await Promise.allSettled(running);
  await Promise.all(running);
};

/** Pages link to the console. `allow` is as for webhooks. */
export type PagingOptions = { consoleUrl: string; allow: readonly string[] };

export const backgroundActivities = (
  given: Pick<UseCaseDeps, 'store' | 'now' | 'logger'>,
  { consoleUrl, allow }: PagingOptions = { consoleUrl: '', allow: [] },
): JobActivities & ScheduledActivities => {
  const deps: UseCaseDeps = {
    ...given,
    command: (workflowId, envelope) => commandTicket(Context.current().client, workflowId, envelope),
    // The relay runs in intake and finds new starts at its next poll.
    wake: () => {},
  };
  const activity =
    <Args extends unknown[], Result>(useCase: (deps: UseCaseDeps, ...args: Args) => Promise<Result>) =>
    (...args: Args): Promise<Result> =>
      withHeartbeat(() => useCase(deps, ...args));
  const recalculate = onePerTenant((job) => recalculateSlas(deps, job));
  const paging = { ...deps, consoleUrl, senders: providerChannels(deps.store, allow) };
  const reminders = {
    remindOfOverdueRecords: activity(remindOfOverdueRecords),
    remindOfTriage: activity(remindOfTriage),
    remindOfArticles: activity(remindOfArticles),
    sweepTraining: activity(() => sweepTraining({ ...deps, consoleUrl })),
    sweepSurveys: activity(() => sweepSurveys({ ...deps, consoleUrl })),
    warnOfRotaGaps: activity(warnOfRotaGaps),
  };
  const warnings = {
    checkHolidayData: activity(warnOfHolidayData),
    reportStoppedRuns: activity(() => {
      const { client, info } = Context.current();
      return reportStoppedRuns(deps, client, info.taskQueue.replace(/-io$/, '-flow'));
    }),
  };
  return {
    pageNext: (job) => withHeartbeat(() => pageNext(paging, job)),
    erasePerson: activity(erasePerson),
    recalculateSlas: (job) => withHeartbeat(() => recalculate(job)),
    trackMigrationIssue: activity(trackMigrationIssue),
    sendChangeNotice: activity(sendChangeNotice),
    checkDrift: activity(checkDrift),
    queueDigests: activity(async () => void (await queueDigests(deps))),
    addShippedHolidays: activity(addShippedHolidays),
    remindOfAssessments: activity(remindOfAssessments),
    remindOfRegulations: activity(remindOfRegulations),
    ...reminders,
    ...warnings,
    // The `reminders` workflow calls several tasks by each of these two names.
    remindOfImprovements: () => runAll(reminders),
    warnOfHolidayData: () => runAll(warnings),
  };
};
