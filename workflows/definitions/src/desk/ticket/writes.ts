/** Tracks which of a ticket's events are in the store. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Projection } from './activities.ts';
import type { ReducerEvent, TicketState, WriteEvent } from './state.ts';

const types: ReadonlySet<string> = new Set<WriteEvent['type']>([
  'flushing',
  'flushed',
  'reflush',
  'completed',
  'handedOver',
  'confirmed',
  'recover',
]);

export const isWriteEvent = (event: ReducerEvent): event is WriteEvent => types.has(event.type);

export const isArchived = ({ milestones }: TicketRecord): boolean => milestones.archivedAt !== undefined;

export const projectionOf = ({ record, events, handedOver = [] }: TicketState): Projection => ({
  record,
  events: [...handedOver, ...events],
  archive: isArchived(record),
});

/** A caller can confirm only events that were handed over. */
const confirm = ({ handedOver = [], ...state }: TicketState, seq: number): TicketState => {
  const unconfirmed = handedOver.filter((event) => event.seq > seq);
  return {
    ...state,
    flushedSeq: handedOver.findLast((event) => event.seq <= seq)?.seq ?? state.flushedSeq,
    ...(unconfirmed.length > 0 && { handedOver: unconfirmed }),
  };
};

export const applyWrite = (state: TicketState, event: WriteEvent): TicketState => {
  switch (event.type) {
    case 'flushing':
      // Numbers the version before it is written, so that a repeated write is the same version.
      return state.events.length === 0
        ? state
        : { ...state, record: { ...state.record, rev: state.record.rev + 1 } };
    case 'flushed':
      return {
        ...confirm(state, event.seq),
        flushedSeq: event.seq,
        events: state.events.filter((e) => e.seq > event.seq),
        reflush: false,
      };
    case 'reflush':
      return { ...state, reflush: true };
    case 'completed':
      // A write before this signal may have removed the values from the store again.
      return {
        ...state,
        reflush: true,
        record: { ...event.values, ...state.record, rev: state.record.rev + 1 },
      };
    case 'handedOver':
      return { ...state, handedOver: projectionOf(state).events, events: [] };
    case 'confirmed':
      return confirm(state, event.seq);
    case 'recover':
      return {
        ...state,
        recoveredUntil: Math.max(state.recoveredUntil ?? 0, event.until),
        reflush: state.reflush || state.handedOver !== undefined,
      };
  }
};
