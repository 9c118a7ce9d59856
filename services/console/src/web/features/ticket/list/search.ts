import type { ClockState } from '@perennial/domain/sla/rules';
import { textIn } from '../../../parts/search.ts';
import { slaIn, type TicketFilter, ticketFilter } from '../search.ts';

/** `closed` lists closed and cancelled tickets, page by page. */
export type TicketsSearch = TicketFilter & {
  requestType?: string;
  /** `key=value` of a custom field. */
  field?: string;
  sla?: ClockState;
  closed?: true;
};

export const ticketsSearch = (given: Record<string, unknown>): TicketsSearch => ({
  ...ticketFilter(given),
  ...slaIn(given),
  ...textIn({ requestType: given.requestType, field: given.field }),
  ...(given.closed === true ? { closed: true } : {}),
});
