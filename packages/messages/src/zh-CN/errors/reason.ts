import type { reason as en } from '../../en/errors/reason.ts';
import type { Translation } from '../../translate.ts';

export const reason = {
  'reason.encoding': '请求头 {header} 须按 UTF-8 进行百分号编码，例如 %E6%97%A7。',
  'reason.repeated': '原因只能填写一次，请使用 {header} 或 ?reason= 之一。',
  'reason.required': '请填写原因。',
} satisfies Translation<typeof en>;
