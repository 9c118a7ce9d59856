import type { oversight as en } from '../../en/errors/oversight.ts';
import type { Translation } from '../../translate.ts';

export const oversight = {
  'oversight.involved': '您参与过工单 {ticket} 的处理，须由他人复核。',
  'oversight.noteRequired': '请填写复核内容和结论。',
  'oversight.notSampled': '工单 {ticket} 不在 {period} 的抽查样本中，请查看复核队列。',
} satisfies Translation<typeof en>;
