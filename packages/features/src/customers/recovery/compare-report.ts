import { quarterlyReportWorkflow } from '@perennial/definitions/contracts/quarterly-report/contract';
import { summaryLine } from '@perennial/domain/text/rules';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { taskQueues } from '@perennial/temporal/task-queues';
import { statusOf } from './compare.ts';
import { type Note, type Reconciling, scopeOf, type Workflow } from './context.ts';
import { signalOutcome } from './restart.ts';

type AskedReport = { contract: string; period: string; approval: string };

/** The workflow's report, if it waits for signatures. */
export const askedReportOf = async (
  { store }: Reconciling,
  { tenant, no }: Workflow,
): Promise<AskedReport | undefined> => {
  // Both parts may contain dots, as in `acme.erp.2026-02-15..2026-05-14`.
  const [, contract = '', period = ''] = /^(.*[^.])\.(\d{4}.*)$/.exec(no) ?? [];
  const { review } = (await store.quarterlyReports.read(scopeOf(tenant), { contract, period })) ?? {};
  return review?.state === 'asked' ? { contract, period, approval: review.approval } : undefined;
};

/** The schedule starts no workflow for a report that waits for signatures, so without one it would never be sent. */
export const compareReport = async (context: Reconciling, workflow: Workflow, note: Note): Promise<void> => {
  const { store, client, dryRun, taskQueue = taskQueues.flow } = context;
  const { workflowId, tenant } = workflow;
  const report = await askedReportOf(context, workflow);
  if (!report) return;
  const { contract, period, approval } = report;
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
