import type { change as en } from '../../en/cli/change.ts';
import type { Translation } from '../../translate.ts';

export const change = {
  'change.evidenceFormat': '格式应为“测试内容 | 结果”，或“测试内容 | 结果 | SHA256 SHA256”。',
  'change.documentFormat': '格式应为“ID | 标题 | 责任人”，如“manual | 用户手册 | li.wei”。',
  'change.releaseFormat': '格式应为“产品@版本号”，如 erp@1.4.0。',
  'change.done': '已完成',
  'change.open': '未完成',
} satisfies Translation<typeof en>;
