import type { assist as en } from '../../en/errors/assist.ts';
import type { Translation } from '../../translate.ts';

export const assist = {
  'chat.tooFast': '您在 {minutes} 分钟内已发送 {max} 条消息，请稍后再试',
  'chat.textOrChoice': 'text 和 choice 必须且只能填写一个',
  'widget.notFound': '在线客服未配置或已停用',
  'widget.badToken': '在线客服令牌无效：{detail}',
  'widget.sharedKey': '另一家客户的挂件使用了相同的签名密钥，请为每家客户设置独立的密钥',
  'widget.expired': '在线客服会话已过期，请刷新页面',
  'widget.badOrigin': '请填写不含路径和通配符的来源，例如 https://erp.example.com',
} satisfies Translation<typeof en>;
