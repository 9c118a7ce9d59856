import type { approval as en } from '../../en/findings/approval.ts';
import type { Translation } from '../../translate.ts';

export const approval = {
  'approval.notFound': '审批 {no} 不存在。',
} satisfies Translation<typeof en>;
