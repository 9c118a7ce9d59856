/** Stable keys for units of work, so that stale results can be ignored. */
import { loadOf } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationStepActivities } from './activities.ts';
import type { WorkflowState } from './state.ts';

export type StepName = keyof MigrationStepActivities;
/** `tables`: of a batch. */
export type Work = { key: string; step: StepName; table?: string; tables?: string[] };

export const stepKey = ({ epoch, record }: WorkflowState, step: string, table?: string): string =>
  [epoch, loadOf(record), step, ...(table === undefined ? [] : [table])].join('/');

export const isDone = (state: WorkflowState, step: string): boolean =>
  state.done.includes(stepKey(state, step));

export const workFor = (state: WorkflowState, step: StepName, table?: string): Work => ({
  key: stepKey(state, step, table),
  step,
  ...(table === undefined ? {} : { table }),
});
