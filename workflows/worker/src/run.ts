/** The workers of the `worker` process: one for workflows and their short activities, and one for slow activities. */

import { readFileSync } from 'node:fs';
import { completed } from '@perennial/activities/approval/completed';
import { approvalActivities } from '@perennial/activities/approval/create';
import { backgroundActivities } from '@perennial/activities/background/create';
import { queryActivities } from '@perennial/activities/bi/queries';
import { migrationSteps } from '@perennial/activities/migration/create';
import { recordActivities } from '@perennial/activities/migration/record';
import { sealReport } from '@perennial/activities/migration/seal-report';
import { answerMigrationJob } from '@perennial/activities/migration-job/answer';
import { jobHandlers } from '@perennial/activities/migration-job/handlers';
import { origin } from '@perennial/activities/origin';
import { runCheckAt } from '@perennial/activities/probe/run-check';
import { reportActivities } from '@perennial/activities/quarterly-report/create';
import { restoreHoldActivities, unlessHeld } from '@perennial/activities/recovery/restore-hold';
import { selfHealing } from '@perennial/activities/recovery/self-healing';
import { unlessStale } from '@perennial/activities/recovery/stale-runs';
import { siteSteps } from '@perennial/activities/site-upgrade/create';
import { siteRecords } from '@perennial/activities/site-upgrade/record';
import { ticketActivities } from '@perennial/activities/ticket/create';
import { upgradeSteps } from '@perennial/activities/upgrade/create';
import { upgradeRecords } from '@perennial/activities/upgrade/record';
import type { CheckRequest } from '@perennial/domain/probe/rules';
import type { TestForPlan } from '@perennial/features/background';
import { queryRunner } from '@perennial/features/check-set/actions/run-queries';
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
