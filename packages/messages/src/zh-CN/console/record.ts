import type { record as en } from '../../en/console/record.ts';
import type { Translation } from '../../translate.ts';

export const record = {
  'page.records': '台账',
  'record.add': '新增',
  'record.complete': '完成',
  'record.update': '更新',
  'record.reason': '说明（完成情况或变更原因）',
  'record.overdue': '已逾期',
  'record.empty': '暂无记录',
  'record.openedAt': '创建时间',
  'record.closedAt': '关闭时间',
  'record.outcome': '处理结果',
} satisfies Translation<typeof en>;
