import type { report as en } from '../../en/cli/report.ts';
import type { Translation } from '../../translate.ts';

export const report = {
  'report.overdue': '已逾期',
  'report.feeAgreed': '合同约定',
  'report.noFormula': '合同未约定年费调整公式。',
  'report.adjustedFee': '调整后年费',
  'report.notMeasured': '尚未采集',
  'report.noData': '无',
  'report.noTargets': '该期间没有应达的 SLA 指标。',
  'report.tickets': '{count, number} 张工单',
  'report.noBreaches': '没有超时。',
  'report.noGroup': '未指派',
  'report.awaitingReview': '待复核',
  'report.counted': '是',
  'report.notCounted': '否',
  'report.nothingDue': '{levels} 没有到期的 SLA 指标。',
  'report.sent': '报告已封存，将通过邮件发给客户。重复执行不会再次发送。',
  'report.notSent': '已封存，但不会发出：只有合同季度的报告才签署并发给客户，可使用 --period last-quarter。',
} satisfies Translation<typeof en>;
