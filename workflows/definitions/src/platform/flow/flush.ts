/** Tracks which of a state's events are in the store. */
import type { FlowState } from './draft.ts';

export type FlushEvent = { type: 'flushing' } | { type: 'flushed'; seq: number } | { type: 'reflush' };

export type Flushed<K extends string> = FlowState<K> & {
  record: { rev: number; nextDeadline?: number };
  flushedSeq: number;
  /** Write the record although there are no new events. */
  reflush: boolean;
};

export const isFlush = (event: { type: string }): event is FlushEvent =>
  event.type === 'flushing' || event.type === 'flushed' || event.type === 'reflush';

/** Updates the state before and after a write to the store. `deadline` is stored as the record's next deadline. */
export const handleFlush = <C extends Flushed<K>, K extends string>(
  before: C,
  event: FlushEvent,
  deadline: number | undefined,
): C => {
  if (event.type === 'reflush') return { ...before, reflush: true };
  if (event.type === 'flushed')
    return {
      ...before,
      flushedSeq: event.seq,
      events: before.events.filter((e) => e.seq > event.seq),
      reflush: false,
    };
  const { nextDeadline: _, ...rest } = before.record;
  return {
    ...before,
    record: {
      ...rest,
      ...(deadline === undefined ? {} : { nextDeadline: deadline }),
      rev: before.events.length === 0 && !before.reflush ? rest.rev : rest.rev + 1,
    },
  };
};
