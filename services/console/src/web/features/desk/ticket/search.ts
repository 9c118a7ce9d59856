/** URL search parameters shared by the board and the list. */
import { type ClockState, clockStates } from '@perennial/domain/contracts/sla/rules';
import { type Level, levels } from '@perennial/domain/desk/ticket/rules';
import { someOf, textIn } from '../../../parts/search.ts';

export type TicketFilter = {
  level?: Level[];
  customer?: string;
  site?: string;
  module?: string;
  assignee?: string;
  tag?: string;
};

export const ticketFilter = (given: Record<string, unknown>): TicketFilter => {
  const { customer, site, module, assignee } = given;
  // The router parses `?tag=2026` as a number.
  const tag = typeof given.tag === 'number' ? `${given.tag}` : given.tag;
  const level = someOf(levels, given.level);
  return { ...(level.length > 0 ? { level } : {}), ...textIn({ customer, site, module, assignee, tag }) };
};

/** Lists can also be narrowed to tickets with a clock in one state. */
export const slaIn = ({ sla }: Record<string, unknown>): { sla?: ClockState } => {
  const [known] = someOf(clockStates, sla);
  return known ? { sla: known } : {};
};
