/** What a ticket had come to at an instant, told by its events alone: what is written later changes nothing of it. */
import type { TicketEvent } from '../audit/rules.ts';
import type { MarkKind } from '../oversight/rules.ts';
import type { TicketRecord } from '../ticket/record/rules.ts';
import { faultClasses, levels, ticketChannels, ticketTypes } from '../ticket/rules.ts';
import type { TicketFact } from './rules.ts';

/** All that a fact is made of. */
export type TicketHappening = Pick<TicketEvent, 'kind' | 'at' | 'data'>;

/** The events, and the fields of their data, that this file reads. The store fetches no others. */
export const factKinds: TicketEvent['kind'][] = [
  'opened',
  'triaged',
  'releveled',
  'responded',
  'message-received',
  'held',
  'resumed',
  'resolved',
  'accepted',
  'reopened',
  'cancelled',
  'closed',
  'clock-breached',
  'breach-withdrawn',
  'retyped',
  'corrected',
];
export const factData = [
  'channel',
  'level',
  'class',
  'on',
  'heldMs',
  'rating',
  'kind',
  'clock',
  'mergedInto',
  'answered',
  'type',
  'oldType',
  'oldModule',
];

const oneOf = <T extends string>(all: readonly T[], value: unknown): T | undefined =>
  all.find((one) => one === value);

/** What oversight looks at. `broken`: clocks whose promise to the customer was not kept so far. */
const mark = (fact: TicketFact, broken: Set<string>, { kind, at, data }: TicketHappening): void => {
  const add = (found: MarkKind): void => {
    fact.marks = [...(fact.marks ?? []), { kind: found, at }];
  };
  if (kind === 'releveled' || kind === 'held' || kind === 'reopened') add(kind);
  if (kind === 'retyped' && data.oldType !== 'question') add(kind);
  if (kind === 'cancelled') add(data.mergedInto === undefined ? 'cancelled' : 'merged');
  if (kind === 'clock-breached' && data.kind === 'sla') broken.add(String(data.clock));
  if (kind === 'breach-withdrawn') broken.delete(String(data.clock));
  if (kind === 'closed' && broken.size > 0) add('closed-late');
};

const follow = (fact: TicketFact, { kind, at, data }: TicketHappening): void => {
  const last = fact.solutions.at(-1);
  switch (kind) {
    case 'triaged': {
      const found = oneOf(faultClasses, data.class);
      if (found) fact.class = found;
      return;
    }
    case 'releveled':
      fact.level = oneOf(levels, data.level) ?? fact.level;
      return;
    case 'retyped':
      fact.type = oneOf(ticketTypes, data.type) ?? fact.type;
      if (fact.type === 'question') delete fact.class;
      return;
    case 'responded':
      fact.respondedAt ??= at;
      return;
    case 'message-received':
      if (!last) fact.asked += 1;
      return;
    case 'resumed':
      if (data.on === 'customer') fact.waitedMs += Number(data.heldMs ?? 0);
      return;
    case 'resolved':
      if (data.answered === true) fact.respondedAt ??= at;
      fact.solutions.push({ at });
      return;
    case 'accepted':
      if (typeof data.rating === 'number') fact.rated = { at, value: data.rating };
      return;
    case 'reopened':
      // A rating was of the solution that did not hold.
      delete fact.rated;
      if (!last) return;
      last.reopenedAt = at;
      fact.waitedMs += at - last.at;
      return;
    case 'cancelled':
      fact.cancelledAt = at;
      return;
    default:
  }
};

export type Told = Pick<
  TicketRecord,
  'no' | 'type' | 'module' | 'level' | 'group' | 'openedAt' | 'imported'
> & {
  /** Whole, in the order of their `seq`. */
  events: readonly TicketHappening[];
};

/** `undefined` for a ticket that was not there yet. `until` is not included. */
export const ticketFact = (ticket: Told, until: number): TicketFact | undefined => {
  const { no, group, openedAt, events } = ticket;
  if (openedAt >= until) return undefined;
  const first = events.find((event) => event.kind === 'opened');
  const channel = oneOf(ticketChannels, first?.data.channel);
  const type = oneOf(ticketTypes, events.find(({ kind }) => kind === 'retyped')?.data.oldType) ?? ticket.type;
  const movedLater = events.find(({ at, data }) => at >= until && data.oldModule !== undefined);
  const module = String(movedLater?.data.oldModule ?? ticket.module);
  const fact: TicketFact = {
    no,
    type,
    module,
    level: oneOf(levels, first?.data.level) ?? ticket.level,
    ...(group === undefined ? {} : { group }),
    ...(channel && { channel }),
    openedAt,
    ...(ticket.imported && { imported: true }),
    solutions: [],
    waitedMs: 0,
    asked: 0,
  };
  const broken = new Set<string>();
  for (const event of events) {
    if (event.at >= until) continue;
    follow(fact, event);
    mark(fact, broken, event);
  }
  return fact;
};

/** The solution that holds, if there is one. */
export const resolvedAt = ({ solutions }: TicketFact): number | undefined => {
  const last = solutions.at(-1);
  return last?.reopenedAt === undefined ? last?.at : undefined;
};
