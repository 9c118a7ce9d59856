/** Whose turn it is on a ticket. It follows from the state and the conversation, never from a clock. */
import type { TicketEvent } from '../../../platform/audit/rules.ts';
import type { EventKind } from '../../../platform/notice/rules.ts';
import type { TicketStateName, TicketType } from '../rules.ts';

/** `reply`: the customer waits for our reply. `staff`: we have replied, and the work is ours. `external`: a supplier or a window. */
export const turns = ['reply', 'staff', 'customer', 'external', 'nobody'] as const;
export type TicketTurn = (typeof turns)[number];

/** `nobody`: the description is all that has been written. */
export type Writer = 'customer' | 'staff' | 'nobody';

/** The events that carry words for the other side. */
export const exchangeKinds: readonly EventKind[] = [
  'message-received',
  'reopened',
  'update-posted',
  'responded',
  'workaround-applied',
  'held',
  'resolved',
];

export const writerOf = ({
  kind,
  actor,
}: {
  kind: EventKind;
  actor: { role: string };
}): Writer | undefined => {
  if (!exchangeKinds.includes(kind)) return undefined;
  return kind === 'message-received' || actor.role.startsWith('customer') ? 'customer' : 'staff';
};

/** Empty if the event has no words. */
export const wordsIn = ({ data, reason }: Pick<TicketEvent, 'data' | 'reason'>): string =>
  String(data.text ?? data.plan ?? data.what ?? data.summary ?? reason ?? '');

type Facts = {
  state: TicketStateName;
  type: TicketType;
  run?: string;
  lastWriter?: Writer | undefined;
  hold?: { on: string };
  unreadSince?: number;
  undelivered?: object;
  milestones: { acceptedAt?: number };
};

export const turnOf = (ticket: Facts): TicketTurn => {
  const { state, hold, lastWriter = 'nobody' } = ticket;
  if (ticket.undelivered) return 'reply';
  if (state === 'closed' || state === 'cancelled') return 'nobody';
  if (state === 'resolved') {
    if (ticket.unreadSince !== undefined) return 'reply';
    return ticket.milestones.acceptedAt === undefined ? 'customer' : 'staff';
  }
  if (lastWriter === 'customer') return 'reply';
  if (state === 'waiting') return hold?.on === 'customer' ? 'customer' : 'external';
  const hasRequester = ticket.type !== 'alert' && ticket.run === undefined;
  return lastWriter === 'nobody' && hasRequester ? 'reply' : 'staff';
};
