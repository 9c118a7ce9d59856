/** Records the background workflows with scripted activities: `node workflows/worker/src/replay/background/testing/record.ts [NAME...]`. */
import { join } from 'node:path';
import { outcomeSignal } from '@perennial/definitions/platform/approval/contract';
import {
  hasOwnWorkflow,
  type JobKind,
  type JobProgress,
  jobDone,
  jobKinds,
} from '@perennial/domain/platform/background/rules';
import { periodicGroups, periodicWorkflow } from '@perennial/domain/platform/periodic/rules';
import { connectTemporal } from '@perennial/temporal/connect';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { startJob } from '@perennial/temporal/start-job';
import { startStack } from '@perennial/testkit/stack/start';
import { NativeConnection, Worker } from '@temporalio/worker';
import { bundleWorkflows } from '../../../bundle.ts';
import { waitFor } from '../../../testing/wait-for.ts';
import { readHistories, textOf, writeHistories } from '../../testing/history-file.ts';

const folder = join(import.meta.dirname, '../histories');
const recorded = readHistories(folder);
const named = process.argv.slice(2);
const isWanted = (name: string): boolean =>
  !recorded.has(name) && (named.length === 0 || named.includes(name));

const job = { tenant: 'north', id: '1' };
const genericKind = 'example' as JobKind;
const site = { tenant: 'north', site: 'acme-shanghai' };
const report = { tenant: 'north', contract: 'acme-2026', period: '2026-Q3' };
/** Only the fields that the parent reads. The approval's own run is not recorded here. */
const approval = {
  tenant: 'north',
  no: 'A-1001',
  customer: 'acme',
  title: 'Quarterly report',
  state: 'pending',
  policy: { id: 'quarterly-report' },
  workflow: { id: 'approval/north/A-1001' },
};
/** Retention was added after the groups lost their own workflow types. */
const groupWorkflows = Object.keys(periodicGroups).filter(
  (group) => !['retention', 'ledgers'].includes(group),
);
const inputs: Record<string, unknown[]> = {
  ...Object.fromEntries([...groupWorkflows, periodicWorkflow].map((type) => [type, []])),
  'diagnosis': [{ ...site, module: 'inventory' }],
  'erp-query': [{ ...site, queries: [] }],
  'erp-query-local': [{ ...site, queries: [] }, 500],
  'due-health-check': [job],
  'migration-job': [{ ...job, kind: 'prove' }],
  'try-check': [{ ...site, check: { probe: { how: 'http' } } }],
  'site-test': [site],
};

const stack = await startStack({ services: [] });
try {
  const { temporal: address, namespace } = stack.ready;
  const { client, connection } = await connectTemporal({ address, namespace });
  const taskQueue = 'record-flow';
  /** No wait, a timer that fires, a wake-up instead of a long wait, and the end. */
  const scripted = (kind: (typeof jobKinds)[number]) => {
    const waits = [0, 100, 3_600_000];
    return async (): Promise<JobProgress> => {
      const waitMs = waits.shift();
      if (waitMs === undefined) return jobDone;
      if (waits.length === 0) await startJob(client, kind, job, taskQueue);
      return { status: 'Working', waitMs };
    };
  };
  const done = async (): Promise<void> => {};
  const dueTasks = [['checkDrift', 'queueDigests'], [], ['sweepProtection']];
  const activities = {
    stepJob: scripted(genericKind),
    pageNext: scripted('paging'),
    erasePerson: scripted('erasure'),
    recalculateSlas: scripted('sla-recalculation'),
    trackMigrationIssue: scripted('migration-issue'),
    sendChangeNotice: scripted('change-notice'),
    checkDrift: done,
    queueDigests: done,
    addShippedHolidays: done,
    warnOfHolidayData: done,
    remindOfAssessments: done,
    remindOfRegulations: done,
    remindOfImprovements: done,
    collectCapacity: done,
    sweepContractYears: done,
    syncHealthCheckSchedules: done,
    escalateMissedChecks: done,
    sweepProblems: done,
    sweepProtection: done,
    openDueHealthCheck: done,
    answerMigrationJob: done,
    tryCheck: done,
    testSite: async () => [],
    duePeriodicTasks: async () => dueTasks.shift() ?? [],
    runPeriodicTask: done,
    runChecks: async () => [],
    followAnnualReview: scripted('annual-review'),
    runQueries: async () => [],
    deliverDashboard: scripted('dashboard-delivery'),
    followAssessment: scripted('assessment'),
    stepHealthCheck: scripted('health-check'),
    followCustomization: scripted('customization'),
  };
  const base = { connection: await NativeConnection.connect({ address }), namespace };
  const flow = await Worker.create({
    ...base,
    taskQueue,
    workflowBundle: await bundleWorkflows(),
    activities: {
      startQueries: async () => null,
      dueReports: async () => [report],
      askForReview: async () => approval,
      endReview: done,
    },
  });
  const io = await Worker.create({ ...base, taskQueue: 'record-io', activities });
  const texts = new Map<string, string>();
  const record = async (name: string, workflowId: string): Promise<void> => {
    const handle = client.workflow.getHandle(workflowId);
    await handle.result();
    texts.set(name, textOf(await handle.fetchHistory()));
  };
  const play = async (): Promise<void> => {
    for (const kind of jobKinds.filter(hasOwnWorkflow).filter(isWanted)) {
      await startJob(client, kind, job, taskQueue);
      await record(kind, jobWorkflowId(kind, job));
    }
    if (isWanted('job')) {
      await startJob(client, genericKind, job, taskQueue);
      await record('job', jobWorkflowId(genericKind, job));
    }
    for (const [name, args] of Object.entries(inputs).filter(([one]) => isWanted(one))) {
      await client.workflow.start(name.replace(/-local$/, ''), { workflowId: name, taskQueue, args });
      await record(name, name);
    }
    if (isWanted('quarterly-report')) {
      await client.workflow.execute('due-quarterly-reports', { workflowId: 'due', taskQueue });
      await record('due-quarterly-reports', 'due');
      const handle = client.workflow.getHandle('quarterly-report/north/acme-2026.2026-Q3');
      await waitFor('the approval to start', async () =>
        textOf(await handle.fetchHistory()).includes('CHILD_WORKFLOW_EXECUTION_STARTED'),
      );
      await handle.signal(outcomeSignal, { no: approval.no, state: 'approved' });
      await record('quarterly-report', handle.workflowId);
    }
  };
  await flow.runUntil(io.runUntil(play));
  writeHistories(texts, folder);
  await Promise.all([base.connection.close(), connection.close()]);
} finally {
  await stack.stop();
}
