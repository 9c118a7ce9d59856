import type { customer as en } from '../../en/errors/customer.ts';
import type { Translation } from '../../translate.ts';

export const customer = {
  'customer.notFound': '客户 {customer} 不存在。',
  'customer.addFirst': '客户 {customer} 不存在，请先在主数据中新增。',
} satisfies Translation<typeof en>;
