/**
 * Thousands of deadlines can fall on one closing time. Their timers would queue up in Temporal ahead of a P1's, so the
 * lower levels wake one after another. Events keep their due time.
 */
import { patched } from '@temporalio/workflow';
import { type Deadline, nextDeadline } from '../deadlines.ts';
import type { TicketState } from '../state.ts';
import type { Activities } from './proxies.ts';

export const wakeUpSpreader = ({ wakeUpDelay }: Activities) => {
  let known = { at: 0, delayMs: 0 };
  /** Only calendars give tickets the same deadline, and those are whole seconds. Others need no lookup. */
  const sharedDeadline = (state: TicketState): number | undefined => {
    const at = nextDeadline(state)?.at;
    return state.record.level !== 'P1' && at !== undefined && at % 1_000 === 0 ? at : undefined;
  };
  return {
    needsLookup: (state: TicketState): boolean =>
      (sharedDeadline(state) ?? known.at) !== known.at && patched('spread-wake-ups'),
    async lookUp(state: TicketState): Promise<void> {
      const { tenant, no, level } = state.record;
      const at = sharedDeadline(state) ?? 0;
      // Without the store, the ticket wakes on time. The history records the failure.
      known = { at, delayMs: await wakeUpDelay({ tenant, no, level, at }).catch(() => 0) };
    },
    next(state: TicketState): Deadline | undefined {
      const next = nextDeadline(state);
      return next && sharedDeadline(state) === known.at ? { ...next, at: next.at + known.delayMs } : next;
    },
  };
};
