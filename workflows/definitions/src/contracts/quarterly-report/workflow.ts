import { defaultDisplay } from '@perennial/domain/platform/flow/display/rules';
import {
  ApplicationFailure,
  condition,
  defineSignal,
  proxyActivities,
  setCurrentDetails,
  setHandler,
} from '@temporalio/workflow';
import { type Outcome, outcomeSignal } from '../../platform/approval/contract.ts';
import { openApproval } from '../../platform/flow/approvals.ts';
import { detailsWriter } from '../../platform/flow/details.ts';
import type { DueReport, QuarterlyReportActivities } from './contract.ts';

const { askForReview, endReview } = proxyActivities<QuarterlyReportActivities>({
  startToCloseTimeout: '5m',
  retry: { initialInterval: '1s', maximumInterval: '5m' },
});

/** Freezes the report, waits for its signatures, and has it sent; answers whether it was signed. */
export async function quarterlyReport({
  display = defaultDisplay,
  ...of
}: DueReport): Promise<{ signed: boolean }> {
  const { t, render } = detailsWriter(display);
  const showState = (zh: string, en: string): void =>
    setCurrentDetails(render([of.contract, of.period], [[t('状态', 'State'), t(zh, en)]], Date.now()));
  showState('正在生成季度报告', 'Preparing the quarterly report');
  const record = await askForReview(of);
  let signed: boolean | undefined;
  setHandler(defineSignal<[Outcome]>(outcomeSignal), ({ no, state }) => {
    if (no === record.no && state !== 'pending') signed = state === 'approved';
  });
  const { failed } = await openApproval(record.no, async () => record, display);
  if (failed !== undefined) throw ApplicationFailure.retryable(failed, 'report.approval');
  showState(`等待审批 ${record.no} 签署`, `Waiting for the signatures of approval ${record.no}`);
  await condition(() => signed !== undefined);
  await endReview({ ...of, approval: record.no, signed: signed === true });
  if (signed) showState('已签署并发送给客户', 'Signed, and sent to the customer');
  else showState('已退回；重新封存后再次发起审批', 'Returned; sealing it again starts a new approval');
  return { signed: signed === true };
}
