import type { fieldWork as en } from '../../en/records/field-work.ts';
import type { Translation } from '../../translate.ts';

export const fieldWork = {
  'visit.singular': '现场服务',
  'visit.plural': '现场服务',
  'remote-session.singular': '远程协助',
  'remote-session.plural': '远程协助',
} satisfies Translation<typeof en>;
