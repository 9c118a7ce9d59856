import type { change as en } from '../../en/mail/change.ts';
import type { Translation } from '../../translate.ts';

export const change = {
  'changeNotice.subject': '[{no}] 变更预告：{title}',
  'changeNotice.text':
    '您好！我们计划对以下站点实施变更：{title}\n站点：{sites}\n影响：{impact}\n最早开始时间：{start}；实际时间在各站点约定的维护窗口内。\n请于 {acknowledgeBy} 前确认收到，可告知您的客户经理，或打开以下链接确认：\n{url}',
  'changeNotice.downtime': '停机时长：每个站点不超过 {time}',
  'changeCancelled.subject': '[{no}] 变更取消：{title}',
  'changeCancelled.text':
    '您好！此前预告的变更（最早 {start} 开始）已取消：{title}\n站点：{sites}\n如另行安排，我们会重新预告。',
  'unacknowledged.subject': '[{no}] 客户 {customer} 尚未确认变更预告',
  'unacknowledged.text': '客户 {customer} 尚未确认变更预告 {no}：{title}',
  'unacknowledged.noContact': '客户 {customer} 没有登记邮箱联系人，变更预告 {no} 未能送达：{title}',
  'unacknowledged.action':
    '变更最早于 {start} 开始。请联系客户，并登记答复：perennial notice acknowledge {no} --note "..."',
  'assessment.subject': '[{no}] 请评估变更效果',
  'assessment.text':
    '变更 {no}（{title}）已到效果评估时间。请确认是否达到预期目的，并登记结果：\nperennial change assess {no} --result effective --note "..."\n',

  'regulation.upcoming': '[{id}] {title}：距生效还有 {days} 天',
  'regulation.inForce': '[{id}] {title}：已生效，仍有未完成事项',
  'regulation.summary': '{source}，{day} 起生效。未完成 {open} 项：',
  'regulation.site': '- {site}：站点尚未落实',
  'regulation.document': '- {title}（{owner}）：文件待更新',
  'regulation.reader': '- {person}：待阅读',
  'regulation.footer': '详情：perennial regulation trace {id}',
} satisfies Translation<typeof en>;
