import type { reload as en } from '../../en/pages/reload.ts';
import type { Translation } from '../../translate.ts';

export const reload = {
  'reload': '重新载入',
  'aboutRehearsal': '按当前源数据重新演练，未完成的审批将作废。',
  'aboutLoad': '将新建一次迁移，获批后先另存再替换已载入的数据，ID 保持不变，不另占合同额度。',
  'replaces': '替换 {no}',
  'replacedBy': '已由 {no} 重新载入',
  'changes': '与上次载入的差异',
  'rehearsedChanges': '与上次载入的差异（演练结果）',
  'table': '表',
  'added': '新增',
  'changed': '修改',
  'removed': '删除',
  'unchanged': '未变',
  'files': '源文件',
  'file': '文件',
  'bytes': '字节数',
} satisfies Translation<typeof en>;
