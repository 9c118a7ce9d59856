/** The handlers of the platform's own jobs and periodic tasks. */

import { providerChannels } from '@perennial/channels/providers';
import type { JobActivities } from '@perennial/definitions/background/contract';
import { platformJobs } from '@perennial/domain/background/rules';
import { platformTasks } from '@perennial/domain/periodic/rules';
import { warnOfMissingSigners } from '@perennial/features/approval/actions/warn-of-missing-signers';
import { remindOfArticles } from '@perennial/features/article/actions/notify';
import {
  type BackgroundWork,
  defineJobs,
  type HandlersOf,
  type StepHandler,
} from '@perennial/features/background';
import { addShippedHolidays } from '@perennial/features/calendar/actions/shipped-holidays';
import { queueDigests } from '@perennial/features/digest/actions/queue-digests';
import { erasePerson } from '@perennial/features/erasure/actions/erase';
import { checkDrift } from '@perennial/features/fleet/actions/check-drift';
import { remindOfTriage } from '@perennial/features/inbound/actions/answers';
import { trackMigrationIssue } from '@perennial/features/migration/actions/track-issue';
import { pageNext } from '@perennial/features/paging/actions/step';
import { sendChangeNotice } from '@perennial/features/reminder/actions/change-notice';
import { warnOfHolidayData } from '@perennial/features/reminder/actions/holiday-data';
import { remindOfClauses } from '@perennial/features/reminder/actions/other-clauses';
import { remindOfOverdueRecords } from '@perennial/features/reminder/actions/overdue-records';
import { remindOfAssessments } from '@perennial/features/reminder/actions/queue-reminders';
import { warnOfRotaGaps } from '@perennial/features/rota/actions/warn-of-gaps';
import type { Store } from '@perennial/features/store';
import { recalculateSlas } from '@perennial/features/ticket/actions/recalculate-slas';

/** Runs one step of a tenant at a time. Two recalculations that meet at a ticket would otherwise both send it new terms. */
const onePerTenant = (step: StepHandler): StepHandler => {
  const last = new Map<string, Promise<unknown>>();
  return (deps, job) => {
    const run = () => step(deps, job);
    const next = last.get(job.tenant)?.then(run, run) ?? run();
    last.set(job.tenant, next);
    return next;
  };
};

const meta = { jobs: platformJobs, periodicTasks: platformTasks };

export const platformWork = (store: Store, allow: readonly string[]): BackgroundWork => {
  const senders = providerChannels(store, allow);
  const activities: HandlersOf<JobActivities> = {
    pageNext: (deps, job) => pageNext({ ...deps, senders }, job),
    erasePerson,
    recalculateSlas: onePerTenant(recalculateSlas),
    trackMigrationIssue,
    sendChangeNotice,
  };
  return defineJobs(meta, {
    activities,
    tasks: {
      checkDrift,
      queueDigests: async (deps) => void (await queueDigests(deps)),
      addShippedHolidays,
      remindOfAssessments,
      remindOfOverdueRecords,
      remindOfClauses,
      remindOfTriage,
      remindOfArticles,
      warnOfRotaGaps,
      warnOfMissingSigners,
      checkHolidayData: warnOfHolidayData,
    },
  });
};
