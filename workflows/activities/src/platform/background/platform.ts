/** The handlers of the platform's own jobs and periodic tasks. */

import { providerChannels } from '@perennial/channels/providers';
import type { JobActivities } from '@perennial/definitions/platform/background/contract';
import { platformJobs } from '@perennial/domain/platform/background/rules';
import { platformTasks } from '@perennial/domain/platform/periodic/rules';
import {
  type BackgroundWork,
  defineJobs,
  type HandlersOf,
  type StepHandler,
} from '@perennial/features/background';
import { addShippedHolidays } from '@perennial/features/contracts/calendar/actions/shipped-holidays';
import { sendChangeNotice } from '@perennial/features/contracts/reminder/actions/change-notice';
import { warnOfHolidayData } from '@perennial/features/contracts/reminder/actions/holiday-data';
import { remindOfClauses } from '@perennial/features/contracts/reminder/actions/other-clauses';
import { remindOfOverdueRecords } from '@perennial/features/contracts/reminder/actions/overdue-records';
import { remindOfAssessments } from '@perennial/features/contracts/reminder/actions/queue-reminders';
import { checkDrift } from '@perennial/features/delivery/fleet/actions/check-drift';
import { trackMigrationIssue } from '@perennial/features/delivery/migration/actions/track-issue';
import { remindOfArticles } from '@perennial/features/desk/article/actions/notify';
import { queueDigests } from '@perennial/features/desk/digest/actions/queue-digests';
import { remindOfTriage } from '@perennial/features/desk/inbound/actions/answers';
import { pageNext } from '@perennial/features/desk/paging/actions/step';
import { warnOfRotaGaps } from '@perennial/features/desk/rota/actions/warn-of-gaps';
import { recalculateSlas } from '@perennial/features/desk/ticket/actions/recalculate-slas';
import { warnOfMissingSigners } from '@perennial/features/platform/approval/actions/warn-of-missing-signers';
import { erasePerson } from '@perennial/features/platform/erasure/actions/erase';
import type { Store } from '@perennial/features/store';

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
