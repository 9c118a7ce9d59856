import { english } from '@perennial/messages/plain';
import { withdrawApproval } from '../approval.ts';
import { cancelClocks, isMissed } from '../clocks.ts';
import type { Draft } from '../draft.ts';
import { clockDue } from '../settle-clocks.ts';
import type { Handler } from './handler.ts';

/** `why` is given to a pending approval as the reason for its withdrawal. */
export const endAsCancelled = (draft: Draft, why: string, at: number): void => {
  const { state } = draft;
  const { record, wanted } = state;
  record.state = 'cancelled';
  record.milestones.cancelledAt = at;
  delete record.hold;
  delete record.undelivered;
  withdrawApproval(draft, why, at);
  delete record.pendingApproval;
  delete record.pendingRollback;
  // Pending signals to approvals must still be sent.
  state.wanted = wanted.tell ? { tell: wanted.tell } : {};
  state.toPlan = [];
  cancelClocks(state);
};

export const cancel: Handler<'cancel'> = (draft, { reason, refiledAs }, at) => {
  if (refiledAs) draft.state.record.refiledAs = refiledAs;
  if (!draft.beforePatch) {
    // The timer of a breach may not have fired yet, as after an outage.
    for (const clock of draft.state.record.clocks)
      if (!clock.breachFired && isMissed(draft.state, clock, at)) clockDue(draft, clock);
    draft.state.stoppedAt = at;
  }
  endAsCancelled(draft, english('withdrawn.ticketCancelled', { no: draft.state.record.no }), at);
  draft.emit({ kind: 'cancelled', at, reason });
};
