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
  'paging.channel.wecom-kf': '微信客服',
  'paging.channel.dingtalk-robot': '钉钉群机器人',
  'paging.channel.feishu-robot': '飞书群机器人',
  'paging.channel.wecom-robot': '企业微信群机器人',
  'paging.channel.webhook': 'Webhook',
  'paging.result.limited': '未发送：已达频率上限',
  'paging.result.failed': '发送失败：{error}',
  'paging.ended.acknowledged': '{person} 已确认',
  'paging.ended.lowered': '已停止：不再是 P1',
  'paging.ended.closed': '已停止：工单已解决或取消',
  'paging.ended.expired': '24 小时内无人确认',
  'paging.ended.nobody': '没有可呼叫的人员。请检查值班表及人员的联系方式。',

  'preferred.channel': '通知方式',
  'preferred.save': '保存',
  'preferred.hint': '该方式发送失败时将改发邮件。值班期间的呼叫会依次使用所有方式。',
  'preferred.onlyEmail':
    '目前只能通过邮件通知您。如需企业微信或短信通知，请管理员配置渠道，并填写您的企业微信账号或手机号。',
} satisfies Translation<typeof en>;
