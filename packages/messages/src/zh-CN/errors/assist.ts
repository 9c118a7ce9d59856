import type { assist as en } from '../../en/errors/assist.ts';
import type { Translation } from '../../translate.ts';

export const assist = {
  'chat.tooFast': '您在 {minutes} 分钟内已发送 {max} 条消息，请稍后再试',
  'chat.textOrChoice': '请填写 text 或 attachments，或者只填写 choice',
  'widget.notFound': '在线客服未配置或已停用',
  'widget.badToken': '在线客服令牌无效：{detail}',
  'widget.sharedKey': '另一家客户的挂件使用了相同的签名密钥，请为每家客户设置独立的密钥',
  'widget.expired': '在线客服会话已过期，请刷新页面',
  'widget.badOrigin': '请填写不含路径和通配符的来源，例如 https://erp.example.com',
  'widget.notPicture': '只能发送 PNG、JPEG、GIF 或 WebP 图片，请移除该文件后重新发送',
  'widget.pictureTooLarge': '图片不能超过 {max} MB，请移除后重新发送',
} satisfies Translation<typeof en>;
