import { quarterlyReportWorkflow } from '@perennial/definitions/quarterly-report/contract';
import { summaryLine } from '@perennial/domain/text/rules';
import type { AskedReport } from '@perennial/store/backup/survey';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { taskQueues } from '@perennial/temporal/task-queues';
import { statusOf } from './compare.ts';
import { type Note, type Reconciling, scopeOf } from './context.ts';
import { signalOutcome } from './restart.ts';

export const reportWorkflowId = ({ tenant, contract, period }: AskedReport): string =>
  `quarterly-report/${tenant}/${contract}.${period}`;

/** The schedule starts no workflow for a report that waits for signatures, so without one it would never be sent. */
export const compareReport = async (context: Reconciling, report: AskedReport, note: Note): Promise<void> => {
  const { store, client, dryRun, taskQueue = taskQueues.flow } = context;
  const { tenant, contract, period, approval } = report;
  const workflowId = reportWorkflowId(report);
  if ((await statusOf(context, workflowId)) === 'RUNNING') return;
  if (!dryRun) {
    const display = await vendorDisplays(store)(tenant);
    await client.workflow.start(quarterlyReportWorkflow, {
      workflowId,
      taskQueue,
      args: [{ tenant, contract, period, display }],
      searchAttributes: { Tenant: [tenant], Kind: [quarterlyReportWorkflow] },
      staticSummary: summaryLine(contract, period),
    });
    await signalOutcome(client, workflowId, await store.approvals.get(scopeOf(tenant), approval));
  }
  note('restarted', `its workflow was missing while it waited for ${approval}`);
};
