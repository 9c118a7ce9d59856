/** Tracks which of a state's events are in the store. */
import type { FlowState } from './draft.ts';

export type FlushEvent = { type: 'flushing' } | { type: 'flushed'; seq: number } | { type: 'reflush' };

export type Flushed<K extends string> = FlowState<K> & {
  record: { rev: number; nextDeadline?: number };
  flushedSeq: number;
  /** Write the record although there are no new events. */
  reflush: boolean;
};

export const isFlush = (what: { type: string }): what is FlushEvent =>
  what.type === 'flushing' || what.type === 'flushed' || what.type === 'reflush';

/** `deadline`: the record's next deadline. */
export const handleFlush = <C extends Flushed<K>, K extends string>(
  before: C,
  what: FlushEvent,
  deadline: number | undefined,
): C => {
  if (what.type === 'reflush') return { ...before, reflush: true };
  if (what.type === 'flushed')
    return {
      ...before,
      flushedSeq: what.seq,
      events: before.events.filter((e) => e.seq > what.seq),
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
