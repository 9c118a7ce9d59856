/** Pure reducer: (state, event, now) -> next state. */
import { fromField } from '@perennial/messages/plain';
import { draftOf } from '../../platform/flow/draft.ts';
import { type FlushEvent, handleFlush, isFlush } from '../../platform/flow/flush.ts';
import { handleSignalSent } from '../../platform/flow/gates.ts';
import { handlePhasePlan } from '../../platform/flow/plan-phase.ts';
import { advance } from './advance.ts';
import { handleCancellation, handleCommand, handleRisk } from './commands.ts';
import type { MigrationInput } from './contract.ts';
import { fireDeadlines, nextDeadline } from './deadlines.ts';
import type { Draft } from './draft.ts';
import { handleApprovalOpened, handleOutcome } from './gates.ts';
import { handleSlot } from './slot.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';
import { handleFailure, handleResult } from './step-results.ts';
import { blockTable, handleProgress } from './tables.ts';

export const initialState = (
  { record }: MigrationInput,
  workflow: { id: string; runId: string },
): WorkflowState => ({
  record: { ...record, workflow },
  events: [],
  flushedSeq: record.seq,
  // Records the owning workflow run in the store.
  reflush: true,
  commandIds: [],
  done: [],
  epoch: 0,
  unshown: false,
  shownAt: record.updatedAt,
  asking: [],
  tell: [],
  risks: [],
  refusedRisks: [],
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
    case 'progress':
      handleProgress(draft, event.progress);
      return;
    case 'lost':
      blockTable(draft, event, fromField('reason', event));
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
    case 'risk':
      handleRisk(draft, event.id, event.verdict);
      return;
    case 'slot':
      handleSlot(draft, event.counts);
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
  if (isFlush(event)) {
    const next = handleFlush(before, event, nextDeadline(before, now)?.at);
    return event.type === 'flushing' ? { ...next, unshown: false, shownAt: now } : next;
  }
  const draft: Draft = draftOf(before, now);
  handleEvent(draft, event);
  advance(draft);
  return draft.state;
};
