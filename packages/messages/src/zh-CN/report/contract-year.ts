import type { contractYear as en } from '../../en/report/contract-year.ts';
import type { Translation } from '../../translate.ts';

export const contractYear = {
  'kind.version-plan': '版本计划',
  'kind.health-check': '巡检',
  'kind.drill': '灾备演练',
  'kind.security-review': '安全审查',
  'kind.training': '培训',
  'kind.document-review': '文件评审',
  'kind.assessment': '咨询评估',
  'kind.survey': '满意度调查',
  'kind.quarterly-report': '季度评估报告',
  'kind.annual-review': '年度评估',
  'kind.renewal': '续约',

  'needs.version-plan': '版本计划中有本期的条目',
  'needs.health-check': '覆盖全部站点且已签署的巡检报告',
  'needs.drill': '演练通过且报告已签署',
  'needs.security-review': '客户已签署的安全审查',
  'needs.training': '已完成的培训',
  'needs.document-review': '已签署的受控文件评审',
  'needs.assessment': '已签署的评估报告',
  'needs.survey': '已结束的满意度调查',
  'needs.quarterly-report': '报告已发送给客户',
  'needs.annual-review': '已签署的年度报告',
  'needs.renewal': '续约方案已有结论',

  'state.open': '待完成',
  'state.overdue': '已逾期',
  'state.done': '已完成',
  'state.late': '逾期完成',
  'state.missed': '未完成',
  'state.untracked': '未纳入跟踪',
  'state.cancelled': '已取消',
  'basis.signed': '已签署',
  'basis.measured': '实测',
  'basis.recorded': '有记录',

  'due': '截止日期',
  'obligation': '履约事项',
  'state': '状态',
  'owner': '责任人',
  'evidence': '证据',
  'leads': '各组组长',
  'demo': '演示历史',
  'counts':
    '已完成 {done} 项，待完成 {open} 项，逾期或未完成 {overdue} 项{untracked, plural, =0 {} other {，未纳入跟踪 # 项}}',
  'next': '下一项：{what}，{due} 截止',
  'untilEnd': '没有待办事项，等待年度结束',
  'promised': '约定',
  'used': '已用',
  'unlimited': '不限',
  'excluded': '不包含',
  'notCounted': '不计量',
  'amount':
    '{unit, select, days {{value, number} 天} hours {{value, number} 小时} other {{value, number} 次}}',

  'evidence.healthCheck':
    '巡检 {no}：{passed, number} 项正常，{failed, number} 项异常，{inconclusive, number} 项无法判定',
  'evidence.availability': '{sites, number} 个站点的可用率为 {percent}%，实测时间占 {share}%',
  'evidence.manualDrill': '{site} 人工灾备演练 {no}：{outcome, select, passed {通过} other {未通过}}',
  'evidence.drill': '{site} 灾备演练 {no}：{outcome, select, passed {通过} failed {未通过} other {无法判定}}',
  'evidence.securityReview': '{site} 安全审查 {no}：{whole, number} 项中完成检查 {measured, number} 项',
  'evidence.tickets': '已关闭 {count, number} 张工单',
  'evidence.earlierTickets': '已解决 {count, number} 张历史工单',
  'evidence.upgrade': '升级 {no}：{site} 已升级至 {version}',
  'evidence.report': '{period} 评估报告',
  'evidence.versionPlan': '版本计划：{date} 起使用 {product} {version}',

  'mail.reminder': '{customer} 的{what}将于 {due} 截止',
  'mail.overdue': '已逾期：{customer} 的{what}应于 {due} 前完成',
  'mail.escalation': '逾期上报：{customer} 的{what}应于 {due} 前完成，至今未完成',
  'mail.text':
    '合同：{contract}（{customer}）\n履约事项：{what}\n截止日期：{due}\n责任人：{owner}\n完成条件：{evidence}。\n\n{url}',
  'unnamedSite.subject': '[{no}] {site} 不在任何合同的服务范围内',
  'unnamedSite.text':
    '{site} 提交了 {level} 工单 {no}：{title}\n\n生效中的合同均未列入该站点，因此本工单不计 SLA。如需纳入服务范围，请将该站点加入合同（如《{contract}》）。\n',
  'uncovered.subject': '{no} 不在服务期内：《{contract}》已到期',
  'uncovered.text':
    '{site} 提交了工单 {no}（{level}）：{title}\n\n《{contract}》已于 {to} 到期。工单已受理，但不计 SLA。请与客户商定续约或单独计费。',
  'basis.entered': '我司登记',
  'usedWithEntered': '{amount}（其中服务商录入 {entered}）',
} satisfies Translation<typeof en>;
