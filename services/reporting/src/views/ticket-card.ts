import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import {
  type CommandName,
  type Level,
  nextCommands,
  type TicketStateName,
  type TicketType,
} from '@perennial/domain/desk/ticket/rules';
import { type TicketTurn, turnOf } from '@perennial/domain/desk/ticket/turn/rules';
import { iso } from '@perennial/domain/time/iso';
import { type ClockChip, clockChip } from './clock-chip.ts';

/** A ticket in a list, on a board and in a live event. `cardsOf` removes what a customer may not see. */
export type TicketCard = {
  no: string;
  type: TicketType;
  state: TicketStateName;
  turn: TicketTurn;
  level: Level;
  title: string;
  requester: string;
  customer: string;
  site: string;
  module: string;
  /** `module` holds only a default. */
  isModuleUnknown?: boolean;
  isSiteUnknown?: boolean;
  assignee?: string;
  group?: string;
  tags?: string[];
  majorIncident?: string;
  mergedInto?: string;
  /** By the lead's command, or by the signatures of approval `no`. */
  pendingApproval?: { role?: 'lead'; no?: string; since: string };
  openedAt: string;
  updatedAt: string;
  rev: number;
  next: CommandName[];
  clocks: ClockChip[];
  /** The ticking clock that is due first, and how long that is from now; negative once it is breached. */
  urgent?: { clock: ClockChip['name']; toBreachMs: number };
};

/** Of the clocks that can still be lost, the one due first. Paused ones have no due instant and count only as last. */
const urgentOf = (chips: ClockChip[], now: number): TicketCard['urgent'] =>
  chips
    .flatMap(({ name, ticking, dueAt }) =>
      ticking && dueAt !== null ? [{ clock: name, toBreachMs: Date.parse(dueAt) - now }] : [],
    )
    .sort((a, b) => a.toBreachMs - b.toBreachMs)[0];

const pendingOf = ({
  role,
  no,
  since,
}: NonNullable<TicketRecord['pendingApproval']>): TicketCard['pendingApproval'] => ({
  ...(role === undefined ? {} : { role }),
  ...(no === undefined ? {} : { no }),
  since: iso(since),
});

export const ticketCard = (record: TicketRecord, now: number, calendars?: CalendarLookup): TicketCard => {
  const clocks = record.clocks.map((clock) => clockChip(clock, now, calendars));
  const urgent = urgentOf(clocks, now);
  return {
    no: record.no,
    type: record.type,
    state: record.state,
    turn: turnOf(record),
    level: record.level,
    title: record.title,
    requester: record.requester.name,
    customer: record.customer,
    site: record.site,
    module: record.module,
    ...(record.sources?.site === 'unknown' && { isSiteUnknown: true }),
    ...(record.sources?.module === 'unknown' && { isModuleUnknown: true }),
    ...(record.assignee === undefined ? {} : { assignee: record.assignee }),
    ...(record.group === undefined ? {} : { group: record.group }),
    ...(record.tags === undefined ? {} : { tags: record.tags }),
    ...(record.majorIncident === undefined ? {} : { majorIncident: record.majorIncident }),
    ...(record.merged === undefined ? {} : { mergedInto: record.merged.into }),
    ...(record.pendingApproval === undefined ? {} : { pendingApproval: pendingOf(record.pendingApproval) }),
    openedAt: iso(record.imported?.openedAt ?? record.openedAt),
    updatedAt: iso(record.updatedAt),
    rev: record.rev,
    next: nextCommands(record),
    clocks,
    ...(urgent === undefined ? {} : { urgent }),
  };
};
