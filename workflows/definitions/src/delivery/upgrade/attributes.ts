import type { SearchAttributes } from '@temporalio/workflow';
import { slaAttributes } from '../../platform/flow/attributes.ts';
import { shownState } from './draft.ts';
import type { WorkflowState } from './state.ts';

export const searchAttributes = (state: WorkflowState): SearchAttributes => {
  const { record } = state;
  const shown = shownState(state);
  return {
    Phase: [shown === 'running' ? record.phase : shown],
    ...slaAttributes({
      run: record.phases.at(-1),
      isHeld: record.pausedAt !== undefined,
      isOver: record.outcome !== undefined,
      nextDeadline: record.nextDeadline,
    }),
  };
};
