/** The events of one action make one notification for each reader. */
import type { TicketEvent } from '../audit/rules.ts';
import type { EventKind } from './rules.ts';

/** A breach that a command brings to light has no request of its own, and belongs to that command. */
export const groupByAction = (events: readonly TicketEvent[]): TicketEvent[][] => {
  const actions: TicketEvent[][] = [];
  for (const event of events) {
    const current = actions.at(-1);
    const requestId = current?.[0]?.requestId;
    if (current && requestId && (event.requestId ?? requestId) === requestId) current.push(event);
    else actions.push([event]);
  }
  return actions;
};

const byImportance: readonly EventKind[] = [
  'note-added',
  'resolved',
  'cancelled',
  'update-posted',
  'message-received',
  'responded',
  'workaround-applied',
  'releveled',
  'approval-requested',
  'escalated',
  'clock-breached',
];

/** The event that names a notification. A note comes first, so that a mailed reply to it stays internal. */
export const mainEventOf = (events: readonly TicketEvent[]): TicketEvent | undefined =>
  byImportance.map((kind) => events.find((event) => event.kind === kind)).find(Boolean) ?? events[0];
