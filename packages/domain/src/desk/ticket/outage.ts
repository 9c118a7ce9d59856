/** Tickets that report that a site's whole system is down. */
import { sourceOf } from './context/rules.ts';
import type { TicketRecord } from './record/rules.ts';
import { isUnresolved } from './rules.ts';

/** A later report pages again: by then it may be a new outage, or another person's shift. */
export const sameOutageMs = 2 * 3_600_000;

/** Whether its requester is offered to confirm an outage. */
export const takesOutageConfirmation = (ticket: TicketRecord): boolean =>
  isUnresolved(ticket) &&
  ticket.level !== 'P1' &&
  !ticket.uncovered &&
  ticket.run === undefined &&
  ticket.type !== 'alert';

/** What the acknowledgement asks the requester to supply or check. */
export const questionsForRequester = (ticket: TicketRecord): ('site' | 'module' | 'impact')[] =>
  isUnresolved(ticket) && ticket.type !== 'alert'
    ? (['site', 'module', 'impact'] as const).filter((field) => sourceOf(ticket, field) !== 'stated')
    : [];
