import type { TicketRecord } from '../../desk/ticket/record/rules.ts';
import { isStricter } from '../../desk/ticket/rules.ts';
import type { TicketEvent } from '../audit/rules.ts';
import type { Audience } from './rules.ts';

/** Each answered question is a correction, so one is mailed only to those for whom it changes something. */
export const hearsOfCorrection = (
  audience: Audience,
  { data }: Pick<TicketEvent, 'data'>,
  { assignee, level }: Pick<TicketRecord, 'assignee' | 'level'>,
): boolean => {
  const changed = Array.isArray(data.changed) ? data.changed : [];
  const hasNewSite = data.located === true;
  switch (audience) {
    case 'requester':
      return changed.includes('requester');
    case 'cc':
      return false;
    case 'customerContact':
      return hasNewSite;
    case 'assignee':
      return hasNewSite || changed.length > 0;
    case 'group':
      return !assignee && isStricter(level, 'P3') && (hasNewSite || changed.includes('impact'));
    default:
      return true;
  }
};
