import { type TicketFilter, ticketFilter } from '../search.ts';

/** `lanes`: a row for each customer. `wall`: for a screen that hangs on a wall, read from afar and touched by nobody. */
export type BoardSearch = TicketFilter & { lanes?: 'customer'; wall?: true };

export const boardSearch = (given: Record<string, unknown>): BoardSearch => ({
  ...ticketFilter(given),
  ...(given.lanes === 'customer' ? { lanes: 'customer' } : {}),
  ...(given.wall === true ? { wall: true } : {}),
});
