/** What a ticket had come to at an instant, according to its events. Only a correction of its module applies to the past. */

import { reportedPlace } from '../../desk/ticket/context/rules.ts';
import type { TicketRecord } from '../../desk/ticket/record/rules.ts';
import { faultClasses, levels, ticketChannels, ticketTypes } from '../../desk/ticket/rules.ts';
import { isByCustomer } from '../../desk/ticket/text-readers.ts';
import type { TicketEvent } from '../../platform/audit/rules.ts';
import type { MarkKind } from '../../platform/oversight/rules.ts';
import type { TicketFact } from './rules.ts';

/** All that a fact is made of. */
export type TicketHappening = Pick<TicketEvent, 'kind' | 'at' | 'data'> & { actor: { kind: string } };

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

const follow = (fact: TicketFact, { kind, at, data, actor }: TicketHappening): void => {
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
      fact.solutions.push({ at, ...(data.answered === true && { answered: true }) });
      return;
    case 'accepted':
      if (typeof data.rating === 'number' && isByCustomer({ actor })) fact.rated = { at, value: data.rating };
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
  | 'no'
  | 'type'
  | 'module'
  | 'level'
  | 'group'
  | 'openedAt'
  | 'imported'
  | 'sources'
  | 'refiledFrom'
  | 'enteredAt'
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
  const fact: TicketFact = {
    no,
    type,
    module: reportedPlace(ticket, 'module'),
    level: oneOf(levels, first?.data.level) ?? ticket.level,
    ...(group === undefined ? {} : { group }),
    ...(channel && { channel }),
    openedAt,
    ...(ticket.imported && { imported: true }),
    solutions: [],
    waitedMs: 0,
    asked: 0,
  };
  const refiledAt = ticket.enteredAt ?? openedAt;
  if (ticket.refiledFrom && refiledAt < until) fact.marks = [{ kind: 'refiled', at: refiledAt }];
  const broken = new Set<string>();
  for (const event of events) {
    if (event.at >= until) continue;
    follow(fact, event);
    mark(fact, broken, event);
  }
  // Mail arrives as an incident. It was no fault if an answer resolved it and triage found none.
  if (fact.type === 'incident' && !fact.class && isAnswered(fact)) fact.type = 'question';
  return fact;
};

/** Whether the solution that holds is an answer, with no fix or verification. */
export const isAnswered = (fact: TicketFact): boolean =>
  resolvedAt(fact) !== undefined && fact.solutions.at(-1)?.answered === true;

/** The solution that holds, if there is one. */
export const resolvedAt = ({ solutions }: TicketFact): number | undefined => {
  const last = solutions.at(-1);
  return last?.reopenedAt === undefined ? last?.at : undefined;
};
