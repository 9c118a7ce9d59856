/** The workers of the `worker` process: one for workflows and their short activities, and one for slow activities. */

import { readFileSync } from 'node:fs';
import { reportActivities } from '@perennial/activities/contracts/quarterly-report/create';
import { restoreHoldActivities, unlessHeld } from '@perennial/activities/customers/recovery/restore-hold';
import { selfHealing } from '@perennial/activities/customers/recovery/self-healing';
import { unlessStale } from '@perennial/activities/customers/recovery/stale-runs';
import { migrationSteps } from '@perennial/activities/delivery/migration/create';
import { recordActivities } from '@perennial/activities/delivery/migration/record';
import { sealReport } from '@perennial/activities/delivery/migration/seal-report';
import { answerMigrationJob } from '@perennial/activities/delivery/migration-job/answer';
import { jobHandlers } from '@perennial/activities/delivery/migration-job/handlers';
import { siteSteps } from '@perennial/activities/delivery/site-upgrade/create';
import { siteRecords } from '@perennial/activities/delivery/site-upgrade/record';
import { upgradeSteps } from '@perennial/activities/delivery/upgrade/create';
import { upgradeRecords } from '@perennial/activities/delivery/upgrade/record';
import { ticketActivities } from '@perennial/activities/desk/ticket/create';
import { origin } from '@perennial/activities/origin';
import { completed } from '@perennial/activities/platform/approval/completed';
import { approvalActivities } from '@perennial/activities/platform/approval/create';
import { backgroundActivities } from '@perennial/activities/platform/background/create';
import { queryActivities } from '@perennial/activities/prevention/bi/queries';
import { runCheckAt } from '@perennial/activities/prevention/probe/run-check';
import type { CheckRequest } from '@perennial/domain/prevention/probe/rules';
import type { TestForPlan } from '@perennial/features/background';
import { queryRunner } from '@perennial/features/prevention/check-set/actions/run-queries';
import { jobs } from '@perennial/features/registry/jobs';
import type { Logger } from '@perennial/service-kit/logger';
import { workerIdentity } from '@perennial/temporal/workers';
import { Worker, type WorkflowBundleOption } from '@temporalio/worker';
import { baseOf, stepDepsOf, type WorkerDeps } from './options.ts';
import { traceSinks } from './telemetry/spans.ts';

export type FlowDeps = WorkerDeps & {
  logger: Logger;
  queues: { flow: string; io: string };
  workflowBundle: WorkflowBundleOption;
};

/** One thread runs them in order of arrival. A backlog must stay on the server, which serves the vendors in turns. */
export const workflowTasksAtOnce = 10;

export const createWorkers = async (deps: FlowDeps): Promise<Worker[]> => {
  const { queues, workflowBundle, connectors } = deps;
  const store = selfHealing(deps.store);
  const base = baseOf(deps);
  const activities = ticketActivities({
    tickets: store.tickets,
    registers: store.registers,
    calendars: store.calendars,
    checkSets: store.checkSets,
    connectors,
  });
  const notifying = { ...store, now: Date.now, consoleUrl: deps.paging?.consoleUrl ?? '' };
  const approvals = approvalActivities(notifying);
  const { planClocks, wakeUpDelay, callStep, draftApproval, projectTicket, ...io } = activities;
  const steps = stepDepsOf(deps);
  const records = recordActivities({ ...notifying, ...steps, origin });
  const testing = { store: deps.store, connectors, now: Date.now };
  const siteTests = jobs.flatMap((work) => work.testForPlan?.(testing) ?? []);
  const testSite: TestForPlan = async (...args) =>
    (await Promise.all(siteTests.map((test) => test(...args)))).flat();
  const upgrading = { store, connectors, origin, now: Date.now, testSite };
  const reports = reportActivities(notifying);
  const sites = siteRecords(upgrading);
  const upgrades = upgradeRecords(upgrading);
  const answerJob = answerMigrationJob({ jobs: store.migrationJobs, handlers: jobHandlers(steps) });
  const { startQueries, runQueries } = queryActivities(queryRunner(deps));
  const useCases = { store: deps.store, connectors, now: Date.now, logger: deps.logger };
  return Promise.all([
    Worker.create({
      ...base,
      taskQueue: queues.flow,
      workflowBundle,
      identity: workerIdentity(
        'code' in workflowBundle ? workflowBundle.code : readFileSync(workflowBundle.codePath),
      ),
      sinks: traceSinks,
      activities: {
        planClocks,
        wakeUpDelay,
        callStep,
        projectTicket,
        startQueries,
        ...approvals,
        ...records,
        ...reports,
        ...sites,
        ...upgrades,
        ...unlessStale(store, { openSite: sites.openSite, openWave: upgrades.openWave }),
        draftApproval: completed(store.approvals, draftApproval),
        draftGateApproval: completed(store.approvals, records.draftGateApproval),
        draftUpgradeApproval: completed(store.approvals, upgrades.draftUpgradeApproval),
        draftLossApproval: completed(store.approvals, sites.draftLossApproval),
        askForReview: completed(store.approvals, reports.askForReview),
        ...restoreHoldActivities(store),
      },
      maxCachedWorkflows: deps.maxCachedWorkflows ?? 2_000,
      maxConcurrentWorkflowTaskExecutions: workflowTasksAtOnce,
    }),
    Worker.create({
      ...base,
      taskQueue: queues.io,
      activities: {
        ...io,
        ...backgroundActivities(useCases, deps.paging),
        ...unlessHeld(store, 'migration', unlessStale(store, migrationSteps(steps))),
        tryCheck: (request: CheckRequest) => runCheckAt({ store, connectors }, request),
        runQueries,
        sealReport: sealReport(steps),
        answerMigrationJob: answerJob,
        ...unlessHeld(
          store,
          'upgrade',
          unlessStale(store, { ...siteSteps(upgrading), ...upgradeSteps(upgrading) }),
        ),
      },
      // A step at a site may take an hour, in which the worker only waits: nobody else may have to wait for that.
      maxConcurrentActivityTaskExecutions: 200,
    }),
  ]);
};
