import type { email as en } from '../../en/mail/email.ts';
import type { Translation } from '../../translate.ts';

export const email = {
  'subscription.offer': '订阅或退订同事的工单邮件：',
  'subscription.title': '工单邮件订阅',
  'subscription.invalid': '链接已失效。请使用最新邮件中的链接，或联系服务台。',
  'subscription.own': '仅我报告或抄送给我的工单',
  'subscription.all': '{of}的全部工单',
  'subscription.current': '{name}当前接收：{choice}。',
  'subscription.save': '保存',
  'subscription.saved': '已保存，今后接收：{choice}。',
  'subscription.busy': '联系人信息正被他人修改，未能保存，请重试。',
  'subscription.reason': '联系人通过邮件中的链接自行设置',
  'subscription.always':
    '变更通知和服务报告不受此设置影响。告警等工单如在贵司没有其他接收人，仍可能发送给您。',
  'email.filesLeftOut': '以下文件未作为附件保存，可在邮件原文中查看：{names}',
  'email.stillInMailbox': '该邮件未能完整收取，原件仍保留在邮箱 {address} 中。',
  'email.filesOnTicket': '以下附件过大，请在工单中下载：{names}',
  'email.unopened.damaged': '{name} 无法解析，已按原样保留为附件。',
  'email.unopened.nested': '{name} 嵌套层级过多，已按原样保留为附件。',
  'email.unopened.encrypted': '{name} 已加密，无法读取，已按原样保留为附件。',
  'email.replyIs.public': '直接回复本邮件（不添加其他收件人），内容将作为公开回复发送给客户。',
  'email.replyIs.copied':
    '抄送公开回复的接收人，仍为公开回复；仅抄送同事，或抄送了其他外部人员，则记为内部备注。',
  'email.replyIs.held': '您没有处理工单的角色，回复本邮件将进入待分拣列表，客户不可见。',
  'email.replyIs.internal': '直接回复本邮件，内容将记为工单的内部备注，客户不可见。',
} satisfies Translation<typeof en>;
