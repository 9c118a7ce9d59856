import type { approval as en } from '../../en/rules/approval.ts';
import type { Translation } from '../../translate.ts';

export const approval = {
  'approval.state.closed': '该审批已结束，如有需要请重新发起。',
} satisfies Translation<typeof en>;
