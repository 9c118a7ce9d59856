import type { reminder as en } from '../../en/records/reminder.ts';
import type { Translation } from '../../translate.ts';

export const reminder = {
  'subject': '[{id}] 已逾期（期限 {due}）：{title}',
  'body':
    '{type} {id} 应于 {due} 前完成，目前尚未关闭，责任人为 {owner}。\n\n{title}\n\n在关闭或改期之前，您每周都会收到提醒。请在控制台更新，或执行：{command}\n',
} satisfies Translation<typeof en>;
