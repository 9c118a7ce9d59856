/** Pure reducer: (state, event, now) -> next state. */
import { fromField } from '@perennial/messages/plain';
import { draftOf } from '../../platform/flow/draft.ts';
import { type FlushEvent, handleFlush, isFlush } from '../../platform/flow/flush.ts';
import { handleSignalSent } from '../../platform/flow/gates.ts';
import { handlePhasePlan } from '../../platform/flow/plan-phase.ts';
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

export const initialState = (
  { record }: UpgradeInput,
  workflow: { id: string; runId: string },
): WorkflowState => ({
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

const handleEvent = (draft: Draft, event: Exclude<ReducerEvent, FlushEvent>): void => {
  switch (event.type) {
    case 'command':
      handleCommand(draft, event.command);
      return;
    case 'answered':
      handleResult(draft, event.key, event.answer);
      return;
    case 'failed':
      handleFailure(draft, event.key, fromField('reason', event));
      return;
    case 'wave':
      handleWaveReport(draft, event.report);
      return;
    case 'wave-timed':
      timeWave(draft, event);
      return;
    case 'site':
      handleSiteReport(draft, event.report);
      return;
    case 'slot':
      draft.state.slots = { ...draft.state.slots, [event.slot.site]: event.slot };
      return;
    case 'lost':
      handleLostChild(draft, event.wave, fromField('reason', event));
      return;
    case 'sent':
      draft.state.sending = draft.state.sending.filter(({ id }) => id !== event.id);
      return;
    case 'approval':
      handleOutcome(draft, event.outcome);
      return;
    case 'signers':
      draft.state.signers = { ...draft.state.signers, [event.missing.no]: event.missing };
      return;
    case 'approval-opened':
      handleApprovalOpened(draft, event);
      return;
    case 'signal-sent':
      handleSignalSent(draft, event);
      return;
    case 'cancelled':
      handleCancellation(draft);
      return;
    case 'phase-planned':
      handlePhasePlan(draft.state.record.phases, event, draft.emit);
      return;
    case 'deadline':
      fireDeadlines(draft);
      return;
  }
};

export const apply = (before: WorkflowState, event: ReducerEvent, now: number): WorkflowState => {
  if (isFlush(event)) return handleFlush(before, event, nextDeadline(before)?.at);
  const draft: Draft = draftOf(before, now);
  handleEvent(draft, event);
  advance(draft);
  return draft.state;
};
