/** Pure reducer: (state, event, now) -> next state. */
import { fromField } from '@perennial/messages/plain';
import { draftOf } from '../flow/draft.ts';
import { type FlushEvent, handleFlush, isFlush } from '../flow/flush.ts';
import { handleSignalSent } from '../flow/gates.ts';
import { handlePhasePlan } from '../flow/plan-phase.ts';
import { advance } from './advance.ts';
import { handleCancellation, handleCommand, handleRisk } from './commands.ts';
import type { MigrationInput } from './contract.ts';
import { fireDeadlines, nextDeadline } from './deadlines.ts';
import type { Draft } from './draft.ts';
import { handleApprovalOpened, handleOutcome } from './gates.ts';
import { handleSlot } from './slot.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';
import { handleFailure, handleResult } from './step-results.ts';
import { handleProgress, park } from './tables.ts';

export const begin = (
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
    case 'progress':
      handleProgress(draft, what.progress);
      return;
    case 'lost':
      park(draft, what, fromField('reason', what));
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
    case 'risk':
      handleRisk(draft, what.id, what.verdict);
      return;
    case 'slot':
      handleSlot(draft, what.counts);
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
  if (isFlush(what)) {
    const next = handleFlush(before, what, nextDeadline(before, now)?.at);
    return what.type === 'flushing' ? { ...next, unshown: false, shownAt: now } : next;
  }
  const draft: Draft = draftOf(before, now);
  handleEvent(draft, what);
  advance(draft);
  return draft.state;
};
