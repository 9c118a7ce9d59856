/** Saves a site's position with its record, and continues from there after its workflow was lost. */

import {
  isRollingBack,
  type SiteCheckpoint,
  type SiteUpgrade,
  siteStages,
} from '@perennial/domain/delivery/upgrade/site/rules';
import { interruptedStep } from '@perennial/domain/platform/flow/interruption/rules';
import { actionsOf, isDown, nextAction } from './actions.ts';
import type { Draft } from './draft.ts';
import type { EventMeta } from './end.ts';
import { hasRestoreLeft, scheduleAnotherCopy } from './safety-copy.ts';
import type { WorkflowState } from './state.ts';
import { currentOf } from './task.ts';

export const withCheckpoint = ({
  record,
  isResumable,
  done,
  extra,
  beforeRollback,
  isUnrepaired,
  wasUnattended,
  interrupted,
}: WorkflowState): SiteUpgrade =>
  isResumable && record.outcome === undefined
    ? { ...record, checkpoint: { done, extra, beforeRollback, isUnrepaired, wasUnattended, interrupted } }
    : record;

/** Without a checkpoint only the stage is known, and any of its steps may have begun. */
const assumeStage = ({ state }: Draft): void => {
  const { record } = state;
  if (isRollingBack(record)) return;
  const earlier: readonly string[] = siteStages.slice(0, siteStages.indexOf(record.stage));
  for (const action of actionsOf(state)) {
    if (earlier.includes(action.stage)) state.done.push(action.name);
    else if (action.stage === record.stage && action.does === 'run' && isDown(action))
      record.begun = [...new Set([...record.begun, action.step.id])];
  }
};

export const isUntouched = (record: SiteUpgrade): boolean =>
  record.begun.length === 0 && record.downSince === undefined && !isRollingBack(record);

/** Until somebody continues the rollback, people may work again. So they go offline again, and there is a new copy. */
const protectRestore = (draft: Draft): void => {
  const { state } = draft;
  if (!state.record.rollback?.copy || !hasRestoreLeft(state)) return;
  const offline = [state.terms.drain, state.terms.stop].flatMap((step) => (step ? `run ${step.id}` : []));
  state.done = state.done.filter((name) => !offline.includes(name));
  if (offline.includes(state.interrupted?.name ?? '')) delete state.interrupted;
  scheduleAnotherCopy(draft);
};

export const restoreCheckpoint = (draft: Draft, checkpoint: SiteCheckpoint | undefined): void => {
  const { state } = draft;
  Object.assign(state, checkpoint);
  delete state.record.heldUp;
  const { task, downSince } = state.record;
  if (task) {
    // Its person knows nothing of the loss, and may still be at work.
    state.current = currentOf(task);
    state.turn = true;
    if (downSince !== undefined) state.wasUnattended = true;
    return;
  }
  if (isUntouched(state.record)) {
    // Its pre-flight and backup may be old by the time that somebody retries.
    state.done = [];
    return;
  }
  if (!checkpoint) assumeStage(draft);
  if (state.record.downSince !== undefined) state.wasUnattended = true;
  const action = nextAction(state);
  if (action && 'step' in action && isDown(action))
    state.interrupted ??= { name: action.name, stage: action.stage, attempt: state.record.attempt };
  if (isRollingBack(state.record)) protectRestore(draft);
  state.turn = true;
};

/** Whether the lost workflow is all that the site waits for. */
export const isOnlyInterrupted = ({ isResumable, record: { blockers } }: WorkflowState): boolean =>
  isResumable === true && blockers.length === 1 && blockers[0]?.step === interruptedStep;

export const continueInterrupted = ({ state: { record }, emit }: Draft, about: EventMeta): void => {
  record.blockers = [];
  if (isUntouched(record)) record.attempt += 1;
  if (record.downSince === undefined) delete record.window;
  emit({ ...about, kind: 'resumed' });
};
