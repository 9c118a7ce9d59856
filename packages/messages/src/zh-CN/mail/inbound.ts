import type { inbound as en } from '../../en/mail/inbound.ts';
import type { Translation } from '../../translate.ts';

export const inbound = {
  'inbound.noSubject': '（无主题）',
  'inbound.filesOnly': '见附件。',
  'inbound.followUp': '此工单是已关闭工单 {no} 的后续。',
  'inbound.moreFiles': '另有 {count} 个附件，见原始消息。',
  'inbound.outage': '客户报告系统不可用。',
  'inbound.waiting': '您的消息已收到，客服人员将尽快在此回复您。',
  'inbound.statusSubject': '您的工单进度',
  'inbound.statusNone': '您目前没有处理中的工单。',
  'inbound.statusUnknown': '未在您的工单中找到 {no}。',
  'inbound.statusLine': '{no} {title}（{level}）：{state}',
  'inbound.statusDue': '{line}，{clock}时限为 {due}。',
  'inbound.floodSubject': '{address} 发来的消息过多',
  'inbound.floodText':
    '{address} 发来的消息已超过上限。后续消息将进入待分拣列表，可由客服人员转为工单或忽略。',
  'inbound.overdueSubject': '待分拣列表中有 {count} 条消息已超时',
  'inbound.overdueText': '以下消息已等待超过 {minutes} 分钟。转为工单后，SLA 从消息到达时开始计算。',
} satisfies Translation<typeof en>;
