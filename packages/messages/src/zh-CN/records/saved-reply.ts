import type { savedReply as en } from '../../en/records/saved-reply.ts';
import type { Translation } from '../../translate.ts';

export const savedReply = {
  'singular': '快捷回复',
  'plural': '快捷回复',
  'field.title': '名称',
  'field.text': '内容',
  'state.active': '启用',
  'state.retired': '已停用',
  'field.action': '发送后',
  'field.assignee': '指派给',
  'field.tags': '添加标签',
  'action.answer': '解决工单',
  'action.hold': '挂起等待客户',
} satisfies Translation<typeof en>;
