import type { widget as en } from '../../en/pages/widget.ts';
import type { Translation } from '../../translate.ts';

export const widget = {
  'title': '在线客服',
  'open': '打开在线客服',
  'openUnread': '打开在线客服：有新回复',
  'close': '关闭在线客服',
  'log': '对话',
  'message': '消息',
  'placeholder': '输入问题，可直接粘贴截图',
  'send': '发送',
  'user': '我',
  'assistant': '自助助手',
  'agent': '人工客服',
  'automated': '自助助手',
  'withPerson': '人工服务中',
  'offline': '暂时无法连接服务台，请重试。',
  'attach': '添加图片',
  'remove': '移除',
  'notPicture': '只能发送 PNG、JPEG、GIF 或 WebP 图片。',
  'tooLarge': '图片不能超过 {max} MB。',
  'tooMany': '每条消息最多 {max} 张图片。',
} satisfies Translation<typeof en>;
