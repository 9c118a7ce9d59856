import type { oversight as en } from '../../en/errors/oversight.ts';
import type { Translation } from '../../translate.ts';

export const oversight = {
  'oversight.involved': '您参与过工单 {ticket} 的处理，须由他人复核。',
} satisfies Translation<typeof en>;
