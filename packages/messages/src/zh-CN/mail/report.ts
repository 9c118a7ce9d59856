import type { report as en } from '../../en/mail/report.ts';
import type { Translation } from '../../translate.ts';

export const report = {
  'digest.subject': '服务台日报 {day}',
  'digest.tickets': '未关闭工单（按剩余时限排序）',
  'digest.credits': '待确认的服务抵扣',
  'digest.approvals': '待签署的审批',
  'digest.none': '无',
  'digest.paused': '已挂起或无时限',
  'digest.left': '剩余 {time}，截止 {due}',
  'digest.overdue': '已超时 {time}，应于 {due} 完成',
  'digest.more': '另有 {count} 项未列出',
  'digest.awaiting': '待签署：{missing}',
  'digest.awaitingYou': '待签署：{missing}；需要您签署',
  'digest.checkpoint': '审计检查点',
  'digest.keep': '请留存本邮件，日后可凭此行核对审计日志是否被改动。',
  'digest.noCheckpoint': '暂无',
  'digest.unsubscribe': '您作为组长收到本日报。如需退订，请在人员主数据中将 digest 设为 off。',

  'reportSent.subject': '{customer}季度评估报告（{period}{kind, select, correction {，更正版} other {}}）',
  'reportNoContact.subject': '已签署但未发送：{title} {period} 季度评估报告',
  'reportNoContact.text': '该客户没有登记邮箱联系人。请在客户主数据中补充，并自行送交本期报告：{command}\n',
  'reportReturned.subject': '未发送：{title} {period} 季度评估报告',
  'reportReturned.rejected': '{by} 驳回了该报告。',
  'reportReturned.expired': '该报告未在期限内签署。',
  'reportReturned.action': '处理后请重新提请签署：{command} --seal',
} satisfies Translation<typeof en>;
