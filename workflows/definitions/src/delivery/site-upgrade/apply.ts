/** The reducer: (state, what happened, now) -> the next state. The old state is left as it was. */

import { isRollingBack } from '@perennial/domain/delivery/upgrade/site/rules';
import { interruptedStep } from '@perennial/domain/platform/flow/interruption/rules';
import { fromField, msg, toField } from '@perennial/messages/plain';
import { draftOf } from '../../platform/flow/draft.ts';
import { type FlushEvent, handleFlush, isFlush } from '../../platform/flow/flush.ts';
import { handleSignalSent, resumeGates } from '../../platform/flow/gates.ts';
import type { OpenedSite } from './activities.ts';
import { advance } from './advance.ts';
import { restoreCheckpoint } from './checkpoint.ts';
import { handleCommand, handleOrder } from './commands.ts';
import { fireDeadlines, nextDeadline } from './deadlines.ts';
import { block, type Draft } from './draft.ts';
import { atGate, handleApprovalOpened, handleCount, handleOutcome } from './hold.ts';
import { handleFailure, handleResult, handleWindow } from './results.ts';
import { clearStall, handleStall } from './stall.ts';
import type { ReducerEvent, WorkflowState } from './state.ts';
import { handleRelease } from './writer-hold.ts';

export type Beginning = Pick<WorkflowState, 'record' | 'terms' | 'renewal' | 'isResumable'> &
  Pick<OpenedSite, 'approvals'> & { isFree: boolean };

/**
 * A planned or ended site waits for an order or command. One that was in progress has lost its workflow, so it
 * is blocked for a person.
 */
export const initialState = (
  { record: { checkpoint, ...record }, terms, renewal, approvals = [], isFree, isResumable }: Beginning,
  workflow: { id: string; runId: string },
  now: number,
): WorkflowState => {
  const called = record.state !== 'planned';
  const draft: Draft = draftOf(
    {
      record: { ...record, workflow },
      terms,
      events: [],
      flushedSeq: record.seq,
      reflush: false,
      commandIds: [],
      called,
      done: [],
      epoch: 0,
      partly: false,
      resumes: false,
      ahead: false,
      extra: [],
      turn: isFree,
      asks: !isFree,
      ...(renewal ? { renewal } : {}),
      overran: 0,
      isResumable,
    },
    now,
  );
  if (called && record.outcome === undefined) {
    const reason = isRollingBack(record)
      ? msg('site.lostInRollback')
      : msg('site.workflowLost', { siteStage: record.stage });
    if (isResumable) restoreCheckpoint(draft, checkpoint);
    if (isResumable && record.approvals)
      for (const outcome of atGate(draft, (gate) => resumeGates(gate, approvals)))
        handleOutcome(draft, outcome);
    // A held rollback waits for people already.
    if (!isResumable || !record.heldRollback)
      block(draft, { step: interruptedStep, ...toField('reason', reason), waivable: false });
    if (isResumable) draft.state.reflush = true;
    advance(draft);
  }
  return draft.state;
};

const handleEvent = (draft: Draft, event: Exclude<ReducerEvent, FlushEvent>): void => {
  switch (event.type) {
    case 'command':
      handleCommand(draft, event.command);
      return;
    case 'order':
      handleOrder(draft, event.order);
      return;
    case 'answered':
      handleResult(draft, event.key, event.answer);
      return;
    case 'held-up':
      handleStall(draft, event);
      return;
    case 'window':
      handleWindow(draft, event.key, event.answer);
      return;
    case 'failed':
      handleFailure(draft, event.key, fromField('reason', event));
      return;
    case 'counted':
      handleCount(draft, event.result);
      return;
    case 'released':
      handleRelease(draft, event.result);
      return;
    case 'approval':
      handleOutcome(draft, event.outcome);
      return;
    case 'approval-opened':
      handleApprovalOpened(draft, event);
      return;
    case 'signal-sent':
      atGate(draft, (gate) => handleSignalSent(gate, event));
      return;
    case 'deadline':
      fireDeadlines(draft);
      return;
  }
};

const written = (before: WorkflowState, event: FlushEvent): WorkflowState => {
  const next = handleFlush(before, event, nextDeadline(before)?.at);
  if (event.type === 'reflush') return next;
  // Keep a reflush requested during the write, which did not include that change.
  return { ...next, reflush: event.type === 'flushed' && before.reflush };
};

export const apply = (before: WorkflowState, event: ReducerEvent, now: number): WorkflowState => {
  if (isFlush(event)) return written(before, event);
  const draft: Draft = draftOf(before, now);
  handleEvent(draft, event);
  advance(draft);
  if (draft.state.current?.key !== before.current?.key) clearStall(draft);
  return draft.state;
};
