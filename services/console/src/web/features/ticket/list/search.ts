import type { ClockState } from '@perennial/domain/sla/rules';
import { textIn } from '../../../parts/search.ts';
import { slaIn, type TicketFilter, ticketFilter } from '../search.ts';

/** `closed`: those that are closed or cancelled, page by page, in place of the open ones by time to breach. */
export type TicketsSearch = TicketFilter & { sla?: ClockState; closed?: true; cursor?: string };

export const ticketsSearch = (given: Record<string, unknown>): TicketsSearch => ({
  ...ticketFilter(given),
  ...slaIn(given),
  ...(given.closed === true ? { closed: true, ...textIn({ cursor: given.cursor }) } : {}),
});
