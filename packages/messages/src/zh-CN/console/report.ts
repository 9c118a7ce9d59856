import type { report as en } from '../../en/console/report.ts';
import type { Translation } from '../../translate.ts';

export const report = {
  'reportImprovement.add': '新增措施',
  'reportImprovement.empty': '暂无改进措施。可针对报告中的问题新增措施，并指定责任人和期限。',

  'reportEvidence.truncated': '仅显示前 {n} 条，共 {all} 条，完整数据请下载文件',
  'reportEvidence.empty': '暂无记录',
  'reportEvidence.yes': '是',
  'reportEvidence.no': '否',

  'oversight.sign': '复核并签署',
  'oversight.note': '复核内容与发现',
  'oversight.empty': '本期没有需要复核的工单。',

  'reportReview.none': '已封存，未发起签署。只有合同季度的报告需要签署并发给客户。',
  'reportReview.open': '已封存，正在发起签署。签署完成后自动发给客户。',
  'reportReview.asked': '等待签署，签署完成后自动发给客户。',
  'reportReview.returned': '报告已退回，未发给客户。原因见签署详情。',
  'reportReview.sent': '已签署并发给客户。',
  'reportReview.approval': '签署详情',
  'reportReview.again': '重新发起签署',
  'reportPage.emptyHint': '导入合同后，其季度报告会显示在这里。',
  'reportPage.seal': '封存报告',
  'reportPage.sealHint': '期间已结束。封存后，数据和报告不再变化；季度报告随即发起签署，签署后发给客户。',
  'reportSend.open': '发送给客户',
  'reportSend.submit': '发送报告',
  'reportSend.hint': '本季度已结束，报告尚未发给客户。',
  'reportSend.intro': '报告的专属链接将通过邮件发给：{recipients}。发出的报告即已封存，数据不再变化。',
  'reportSend.nobody': '如需发送报告，请先在客户页面添加负责人及其邮箱。',
  'reportSend.held': '该客户的通知尚未启用，暂时收不到邮件。请到客户页面启用。',
  'reportSend.withdraws': '本报告无须签署，发送后将撤回已发起的签署请求。',
  'reportSend.sent': '已发给客户。',
} satisfies Translation<typeof en>;
