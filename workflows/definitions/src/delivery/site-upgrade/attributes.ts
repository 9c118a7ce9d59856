/** Temporal search attributes of a site upgrade. */
import type { SearchAttributes } from '@temporalio/workflow';
import { slaAttributes } from '../../platform/flow/attributes.ts';
import type { WorkflowState } from './state.ts';

export const searchAttributes = ({ record, idleSince }: WorkflowState): SearchAttributes => {
  const { outcome, stages, state, stage, nextDeadline } = record;
  return {
    Phase: [state === 'running' ? stage : state],
    ...slaAttributes({
      run: stages.at(-1),
      isHeld: idleSince !== undefined,
      isOver: outcome !== undefined,
      nextDeadline,
    }),
  };
};
