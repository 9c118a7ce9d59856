import type { reason as en } from '../../en/rules/reason.ts';
import type { Translation } from '../../translate.ts';

export const reason = {
  'reason.required': '请填写原因。',
} satisfies Translation<typeof en>;
