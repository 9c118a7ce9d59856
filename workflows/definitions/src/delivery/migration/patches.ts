import { patched } from '@temporalio/workflow';
import type { ReducerEvent, WorkflowState } from './state.ts';

export const withChecksBeforeSignOff = (state: WorkflowState, event: ReducerEvent): WorkflowState =>
  event.type === 'command' && event.command.name === 'request-sign-off' && !patched('checks-before-sign-off')
    ? { ...state, asksUnchecked: true }
    : state;

/** A rollback that an earlier release began has told its users to stop already, and keeps its stricter rule for accepted losses. */
export const withLossSettledFirst = (state: WorkflowState, event: ReducerEvent): WorkflowState =>
  event.type === 'command' && event.command.name === 'rollback' && patched('loss-settled-first')
    ? { ...state, settlesLossFirst: true }
    : state;

/** Gives a run that an earlier release opened the checks added since, from the first event after the upgrade. */
export const withFullChecks = (state: WorkflowState): WorkflowState => {
  const { record } = state;
  if (record.terms.fullChecks || !patched('full-checks')) return state;
  return { ...state, record: { ...record, terms: { ...record.terms, fullChecks: true } } };
};
