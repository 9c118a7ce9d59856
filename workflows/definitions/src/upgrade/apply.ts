/** The reducer: (state, what happened, now) -> the next state. The old state is left as it was. */
import { fromField } from '@perennial/messages/plain';
import { draftOf } from '../flow/draft.ts';
import { type FlushEvent, handleFlush, isFlush } from '../flow/flush.ts';
import { handleSignalSent } from '../flow/gates.ts';
import { handlePhasePlan } from '../flow/plan-phase.ts';
import { advance } from './advance.ts';
import { handleCancellation, handleCommand } from './commands.ts';
import type { UpgradeInput } from './contract.ts';
import { fireDeadlines, nextDeadline } from './deadlines.ts';
import type { Draft } from './draft.ts';
import {
  handleApprovalOpened,
  handleFailure,
  handleLostChild,
  handleOutcome,
  handleResult,
  handleSiteReport,
} from './results.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';
import { timeWave } from './wave-clock.ts';
import { handleWaveReport } from './waves.ts';

export const begin = ({ record }: UpgradeInput, workflow: { id: string; runId: string }): WorkflowState => ({
  record: { ...record, workflow },
  events: [],
  flushedSeq: record.seq,
  // Writes the run id to the store.
  reflush: true,
  commandIds: [],
  done: [],
  accepted: [],
  epoch: 0,
  rehearsal: 'none',
  asking: [],
  tell: [],
  sending: [],
  count: 0,
});

const handleEvent = (draft: Draft, what: Exclude<ReducerEvent, FlushEvent>): void => {
  switch (what.type) {
    case 'command':
      handleCommand(draft, what.command);
      return;
    case 'answered':
      handleResult(draft, what.key, what.answer);
      return;
    case 'failed':
      handleFailure(draft, what.key, fromField('reason', what));
      return;
    case 'wave':
      handleWaveReport(draft, what.told);
      return;
    case 'wave-timed':
      timeWave(draft, what);
      return;
    case 'site':
      handleSiteReport(draft, what.told);
      return;
    case 'slot':
      draft.state.slots = { ...draft.state.slots, [what.slot.site]: what.slot };
      return;
    case 'lost':
      handleLostChild(draft, what.wave, fromField('reason', what));
      return;
    case 'sent':
      draft.state.sending = draft.state.sending.filter(({ id }) => id !== what.id);
      return;
    case 'approval':
      handleOutcome(draft, what.outcome);
      return;
    case 'signers':
      draft.state.signers = { ...draft.state.signers, [what.missing.no]: what.missing };
      return;
    case 'asked':
      handleApprovalOpened(draft, what);
      return;
    case 'told':
      handleSignalSent(draft, what);
      return;
    case 'cancelled':
      handleCancellation(draft);
      return;
    case 'phase-planned':
      handlePhasePlan(draft.state.record.phases, what, draft.emit);
      return;
    case 'deadline':
      fireDeadlines(draft);
      return;
  }
};

export const apply = (before: WorkflowState, what: ReducerEvent, now: number): WorkflowState => {
  if (isFlush(what)) return handleFlush(before, what, nextDeadline(before)?.at);
  const draft: Draft = draftOf(before, now);
  handleEvent(draft, what);
  advance(draft);
  return draft.state;
};
