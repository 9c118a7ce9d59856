import { type TicketFilter, ticketFilter } from '../search.ts';

/** `lanes` groups by customer. `wall` is the wallboard mode. */
export type BoardSearch = TicketFilter & { lanes?: 'customer'; wall?: true };

export const boardSearch = (given: Record<string, unknown>): BoardSearch => ({
  ...ticketFilter(given),
  ...(given.lanes === 'customer' ? { lanes: 'customer' } : {}),
  ...(given.wall === true ? { wall: true } : {}),
});
