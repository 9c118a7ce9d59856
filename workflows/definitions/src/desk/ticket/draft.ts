/** A mutable copy of the state, made by `apply`. Handlers change it and emit events. */

import { writerOf } from '@perennial/domain/desk/ticket/turn/rules';
import type { JsonValue, TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { EventKind } from '@perennial/domain/platform/notice/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import type { TicketState } from './state.ts';

export type Emission = {
  kind: EventKind;
  /** The effective time, in epoch milliseconds. */
  at: number;
  data?: { [key: string]: JsonValue | undefined };
  reason?: string;
  /** Default: `visibilityOf(kind)`. */
  visibility?: 'public' | 'internal';
};

export type Draft = {
  state: TicketState;
  now: number;
  actor: Actor;
  requestId?: string;
  /** Set while replaying a command from when it could still remove a breach. */
  beforePatch?: boolean;
  emit: (emission: Emission) => void;
};

/** What the customer may read in the ticket's timeline. */
const publicKinds: ReadonlySet<EventKind> = new Set<EventKind>([
  'opened',
  'acknowledged',
  'responded',
  'started',
  'workaround-applied',
  'update-posted',
  'message-received',
  'held',
  'resumed',
  'releveled',
  'fix-proposed',
  'resolved',
  'accepted',
  'closed',
  'reopened',
  'cancelled',
  'clock-breached',
  'breach-withdrawn',
  'terms-changed',
  'cc-changed',
  'merged',
  'retyped',
  'fields-changed',
  'corrected',
]);

const present = (data: Emission['data']): TicketEvent['data'] =>
  Object.fromEntries(
    Object.entries(data ?? {}).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])),
  );

export const draftOf = (state: TicketState, now: number, actor: Actor, requestId?: string): Draft => {
  const { id, kind, role, name } = actor;
  return {
    state,
    now,
    actor,
    ...(requestId === undefined ? {} : { requestId }),
    emit: (e) => {
      const writer = writerOf({ kind: e.kind, actor });
      if (writer || state.record.seq === 1) state.record.lastWriter = writer ?? 'nobody';
      state.record.seq += 1;
      state.record.updatedAt = now;
      state.events.push({
        seq: state.record.seq,
        kind: e.kind,
        at: e.at,
        notedAt: now,
        actor: { id, kind, role, ...(name === undefined ? {} : { name }) },
        visibility: e.visibility ?? (publicKinds.has(e.kind) ? 'public' : 'internal'),
        data: present(e.data),
        changes: [],
        ...(e.reason === undefined ? {} : { reason: e.reason }),
        ...(requestId === undefined ? {} : { requestId }),
      });
    },
  };
};
