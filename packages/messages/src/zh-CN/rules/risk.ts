import type { risk as en } from '../../en/rules/risk.ts';
import type { Translation } from '../../translate.ts';

export const risk = {
  'risk.state': '审批 {no} 的状态为“{approvalState}”。',
} satisfies Translation<typeof en>;
