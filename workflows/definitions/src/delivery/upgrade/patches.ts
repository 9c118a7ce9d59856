import { patched } from '@temporalio/workflow';
import type { WorkflowState } from './state.ts';

/** An upgrade that an earlier release began waits for its pilot from the first event after Perennial's own upgrade. */
export const withPilotGate = ({ isUngated: _, ...state }: WorkflowState): WorkflowState =>
  patched('pilot-gate') ? state : { ...state, isUngated: true };
