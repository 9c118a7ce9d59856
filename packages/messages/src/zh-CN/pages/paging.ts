import type { paging as en } from '../../en/pages/paging.ts';
import type { Translation } from '../../translate.ts';

export const paging = {
  'paging.title': '值班呼叫',
  'paging.running': '正在呼叫 {person}。下一步：',
  'paging.starting': '正在呼叫值班人员。',
  'paging.acknowledge': '确认呼叫',
  'paging.earlier': '显示更早的 {count} 次呼叫',
  'paging.channel.wecom': '企业微信',
  'paging.channel.sms': '短信',
  'paging.channel.voice': '语音电话',
  'paging.channel.email': '邮件',
  'paging.result.limited': '未发送：已达频率上限',
  'paging.result.failed': '发送失败：{error}',
  'paging.ended.acknowledged': '{person} 已确认',
  'paging.ended.lowered': '已停止：不再是 P1',
  'paging.ended.closed': '已停止：工单已解决或取消',
  'paging.ended.expired': '24 小时内无人确认',
  'paging.ended.nobody': '没有可呼叫的人员。请检查值班表及人员的联系方式。',
} satisfies Translation<typeof en>;
