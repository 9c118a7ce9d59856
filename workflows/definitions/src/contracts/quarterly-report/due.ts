import { summaryLine } from '@perennial/domain/text/rules';
import { proxyActivities, startChild } from '@temporalio/workflow';
import { isAlreadyStarted } from '../../platform/flow/approvals.ts';
import {
  type DueReport,
  type QuarterlyReportActivities,
  type QuarterlyReportInput,
  quarterlyReportWorkflow,
} from './contract.ts';

const { dueReports } = proxyActivities<QuarterlyReportActivities>({
  startToCloseTimeout: '5m',
  retry: { initialInterval: '1s', maximumInterval: '5m' },
});

const begin = async (of: DueReport): Promise<boolean> => {
  const { tenant, contract, period } = of;
  try {
    await startChild(quarterlyReportWorkflow, {
      workflowId: `quarterly-report/${tenant}/${contract}.${period}`,
      args: [of],
      parentClosePolicy: 'ABANDON',
      searchAttributes: { Tenant: [tenant], Kind: ['quarterly-report'] },
      staticSummary: summaryLine(contract, period),
      priority: { priorityKey: 4, fairnessKey: tenant.slice(0, 64) },
    });
    return true;
  } catch (e) {
    // It is under way, and has not got as far as to say so in the store.
    if (isAlreadyStarted(e)) return false;
    throw e;
  }
};

/** Run by a Schedule, or for `only` the report that somebody has just sealed. Returns how many were started. */
export async function dueQuarterlyReports(only?: QuarterlyReportInput): Promise<number> {
  const due = (await dueReports()).filter(
    ({ tenant, contract, period }) =>
      !only || (tenant === only.tenant && contract === only.contract && period === only.period),
  );
  const begun = await Promise.all(due.map(begin));
  return begun.filter(Boolean).length;
}
