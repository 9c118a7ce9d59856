import type { ClockState } from '@perennial/domain/contracts/sla/rules';
import { endedStates, openStates, type TicketStateName } from '@perennial/domain/desk/ticket/rules';
import { textIn } from '../../../../parts/search.ts';
import { slaIn, type TicketFilter, ticketFilter } from '../search.ts';

/** `closed` lists closed and cancelled tickets, and `all` the open ones too, page by page. */
export type TicketsSearch = TicketFilter & {
  requestType?: string;
  /** `key=value` of a custom field. */
  field?: string;
  sla?: ClockState;
  /** The requester's email address. */
  requester?: string;
  closed?: true | 'all';
};

export const ticketsSearch = (given: Record<string, unknown>): TicketsSearch => ({
  ...ticketFilter(given),
  ...slaIn(given),
  ...textIn({ requestType: given.requestType, field: given.field, requester: given.requester }),
  ...(given.closed === true || given.closed === 'all' ? { closed: given.closed } : {}),
});

export const statesOf = ({ closed }: TicketsSearch): TicketStateName[] => [
  ...(closed === true ? [] : openStates),
  ...(closed ? endedStates : []),
];
