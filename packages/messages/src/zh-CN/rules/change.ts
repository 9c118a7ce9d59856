import type { change as en } from '../../en/rules/change.ts';
import type { Translation } from '../../translate.ts';

export const change = {
  'change.wrongState': '变更的当前状态不允许此操作。',
  'change.checksMissing': '须先通过功能验证、数据一致性和回归测试。',
  'change.checkFailed': '有检查未通过，请回退变更，或补录一次通过的同类检查。',
  'change.executorVerifies': '变更的实施人不能验证该变更。',
} satisfies Translation<typeof en>;
