import type { ticket as en } from '../../en/errors/ticket.ts';
import type { Translation } from '../../translate.ts';

export const ticket = {
  'ticket.notStored': '工作流 {workflowId} 已接受操作，但数据库中没有对应的工单。',
  'ticket.numberFormat': '请填写工单编号，例如 T-1001。',
  'ticket.notFound': '工单 {no} 不存在。',
} satisfies Translation<typeof en>;
