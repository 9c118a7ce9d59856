import type { record as en } from '../../en/errors/record.ts';
import type { Translation } from '../../translate.ts';

export const record = {
  'record.exists': '{id} 已存在，请直接编辑，或改用其他编号。',
  'record.ownOnly': '您只能完成由自己负责的记录。如需修改 {id}，请联系组长。',
  'record.notFound': '记录 {id} 不存在。',
  'record.nothingToChange': '请至少提供以下字段之一：{fields}。',
  'record.illegalTransition': '{id} 的状态不能从 {from} 改为 {to}。',
  'problem.record.illegalTransition': '记录的当前状态不允许此操作',
} satisfies Translation<typeof en>;
