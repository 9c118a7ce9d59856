import type { service as en } from '../../en/rules/service.ts';
import type { Translation } from '../../translate.ts';

export const service = {
  'service.numberConflict':
    '该编号在数据库和 Temporal 中对应不同的记录，可能由备份恢复引起。请联系运维人员执行 `perennial reconcile`。',
  'service.workflowBehind': '本次操作未保存：该记录的工作流状态已过期。系统正在自动恢复，请一分钟后重试。',
} satisfies Translation<typeof en>;
