import { clockNamed, markForReplanning, putClock } from '../clocks.ts';
import type { Handler } from './handler.ts';

/** Stops a clock whose goal is `manual`. */
export const stopClock: Handler<'stop-clock'> = (draft, { clock: name, note, cancel }, at) => {
  const clock = clockNamed(draft.state, name);
  if (!clock) return;
  if (cancel && (clock.dueAt === null || at < clock.dueAt))
    putClock(draft.state, { ...clock, state: 'cancelled' });
  else {
    putClock(draft.state, { ...clock, stoppedAt: Math.max(at, clock.startedAt) });
    markForReplanning(draft.state, name);
  }
  // This clock may have been what prevented the ticket from closing.
  delete draft.state.recordAskedFor;
  draft.emit({ kind: 'clock-stopped', at, data: { clock: name, note } });
};
