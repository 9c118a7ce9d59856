/**
 * Work after the cutover: captures the new system's writes until hypercare ends or the run is rolled back.
 */
import {
  type MigrationRecord,
  type RollbackStep,
  rollbackSteps,
} from '@perennial/domain/delivery/migration/run/rules';
import { type StepName, stepKey, type Work, workFor } from './keys.ts';
import { roundsDue } from './rounds.ts';
import type { WorkflowState } from './state.ts';

const rollbackActivities: Record<RollbackStep, StepName> = {
  'carry-back': 'applyReverse',
  'check-held': 'checkReverse',
  'freeze-target': 'freezeTarget',
  'apply-reverse': 'applyReverse',
  'verify-reverse': 'verifyReverse',
  'unflip': 'unflip',
  'unfreeze': 'unfreeze',
  'stop-reverse': 'stopReverse',
  'stop-delta': 'stopDelta',
};

export const nextRollbackStep = ({ rollback }: MigrationRecord): RollbackStep | undefined =>
  rollbackSteps.find((step) => !rollback?.done.includes(step));

const mayRollBack = ({ rollback, approvals }: MigrationRecord): boolean =>
  rollback !== undefined &&
  (!rollback.late || approvals.some((a) => a.no === rollback.approval && a.state === 'executing'));

/** The step of the rollback that is under way, if there is one. */
export const rollbackStepNow = (record: MigrationRecord): RollbackStep | undefined =>
  mayRollBack(record) && record.rollback?.off === undefined && !record.rollback?.interrupted
    ? nextRollbackStep(record)
    : undefined;

export const hypercareWork = (state: WorkflowState, now: number): Work[] => {
  const { record } = state;
  const { rollback, reverse, finish, delta } = record;
  // Separate keys keep an earlier round's result from being mistaken for a rollback step's.
  const rollbackWork = (name: string, step: StepName): Work[] => [
    { key: `${stepKey(state, 'rollback')}/${rollback?.seq ?? 0}/${name}`, step },
  ];
  if (rollback?.off) return rollbackWork('off', 'unfreezeTarget');
  if (mayRollBack(record)) {
    const next = nextRollbackStep(record);
    return next === undefined ? [] : rollbackWork(next, rollbackActivities[next]);
  }
  const stopDelta = delta && delta.stoppedAt === undefined ? [workFor(state, 'stopDelta')] : [];
  if (!reverse || reverse.stoppedAt !== undefined) return stopDelta;
  if (reverse.closedAt === undefined && (finish || now >= reverse.until))
    return [...stopDelta, workFor(state, 'closeReverse')];
  return [...stopDelta, ...(finish ? [workFor(state, 'stopReverse')] : roundsDue(state, now))];
};
