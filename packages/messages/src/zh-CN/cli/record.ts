import type { record as en } from '../../en/cli/record.ts';
import type { Translation } from '../../translate.ts';

export const record = {
  'record.add': '新增记录',
  'record.list': '列出记录',
  'record.show': '查看一条记录',
  'record.update': '修改记录的状态或字段',
  'record.number': '记录编号',
  'record.newState': '新状态',
  'record.reason': '完成情况或变更原因',
} satisfies Translation<typeof en>;
