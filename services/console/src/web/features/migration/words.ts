import { causedByWords } from '../../parts/form/caused-by.ts';
import { words } from '../../words/words.ts';

export const migrationFormWords = words({
  ...causedByWords,
  reason: ['原因', 'Reason'],
  note: ['备注', 'Note'],
  ticket: ['工单编号', 'Number of the ticket'],
  plan: ['迁移方案（YAML）', 'Plan (YAML)'],
  lanes: ['最多并行通道数', 'Lanes at work at once, at most'],
  rowsPerSecond: [
    '每秒最多读取行数（两项均留空：按方案执行）',
    'Rows a second, at most (both empty: as planned)',
  ],
  checklist: ['逐项确认后方可切换', 'Confirm each item before the cut-over'],
});
