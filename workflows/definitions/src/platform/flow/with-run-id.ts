import { workflowInfo } from '@temporalio/workflow';

/** A state that was rebuilt from the store cannot know the run that it is started in. */
export const withRunId = <S extends { record: { workflow: { id: string; runId?: string } } }>(
  state: S,
): S => {
  const { workflowId: id, firstExecutionRunId: runId } = workflowInfo();
  return { ...state, record: { ...state.record, workflow: { id, runId } } };
};
