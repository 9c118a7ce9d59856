import { ChildWorkflowFailure, TerminatedFailure } from '@temporalio/workflow';

export const isTerminated = (e: unknown): boolean =>
  e instanceof ChildWorkflowFailure && e.cause instanceof TerminatedFailure;
