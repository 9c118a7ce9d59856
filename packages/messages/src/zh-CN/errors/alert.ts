import type { alert as en } from '../../en/errors/alert.ts';
import type { Translation } from '../../translate.ts';

export const alert = {
  'alert.partlyAccepted': '{total} 条告警中已接收 {accepted} 条。{cause}',
} satisfies Translation<typeof en>;
