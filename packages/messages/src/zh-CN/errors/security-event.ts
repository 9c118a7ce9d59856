import type { securityEvent as en } from '../../en/errors/security-event.ts';
import type { Translation } from '../../translate.ts';

export const securityEvent = {
  'securityEvent.aboutYou': '该事件涉及您本人，须由他人复核。',
  'securityEvent.reviewed': '该事件已由 {by} 复核，本次未作修改。',
  'securityEvent.notFound': '安全事件 {id} 不存在。',
} satisfies Translation<typeof en>;
