import type { TicketRecord } from '../../desk/ticket/record/rules.ts';
import type { TicketEvent } from '../audit/rules.ts';

/**
 * Whether a colleague's answer to the notification of this event goes to the customer. That holds only for the customer's
 * own words. The news of a P1 arrives beside its page, and is answered like one.
 */
export const invitesPublicReply = ({ kind }: TicketEvent, { type, run, level }: TicketRecord): boolean =>
  kind === 'message-received' ||
  (kind === 'opened' && type !== 'alert' && run === undefined && level !== 'P1');
