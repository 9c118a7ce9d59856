/** Automatic transitions after each event: start the next action, wait or finish. */

import { isRollingBack, type SiteState } from '@perennial/domain/delivery/upgrade/site/rules';
import { msg, toField } from '@perennial/messages/plain';
import { excludeTime } from '../../platform/flow/phase-clock.ts';
import { type Action, isDown, letsUsersIn, nextAction, upgradeActions } from './actions.ts';
import { block, type Draft } from './draft.ts';
import { end } from './end.ts';
import { endReopening, guardEarlierRollback, requestRollback } from './hold.ts';
import { endPostponement } from './postpone.ts';
import { endRollback, forgetChanges, startOver } from './rollback.ts';
import { scheduleCopy } from './safety-copy.ts';
import type { WorkflowState } from './state.ts';
import { openTask, updateTasks } from './task.ts';
import { isRecheckingWindow, limitOf, requestWindow, windowNeededMs } from './time.ts';
import { blockRepeat } from './unknown-result.ts';
import { beginHold, holdAgain, releaseIfIdle, startRelease } from './writer-hold.ts';

/** Window overruns after which the site is blocked for a person. */
const maxOverruns = 2;
/** Health checks per soak period. */
const soakChecks = 10;

/** Until downtime begins, a window lookup older than this is repeated. */
const freshMs = 60_000;

const finishActions = (draft: Draft): void => {
  const { state } = draft;
  const { rollback } = state.record;
  if (!rollback || !isRollingBack(state.record)) {
    end(draft, 'done');
    return;
  }
  if (rollback.reopening) {
    endReopening(draft, rollback);
    return;
  }
  const outcome = endRollback(draft, rollback);
  if (outcome) end(draft, outcome);
  else if (state.overran >= maxOverruns)
    block(draft, {
      step: 'window',
      ...toField('reason', msg('site.overran', { count: state.overran })),
      waivable: false,
    });
};

/** Ends the downtime unless the next action needs users offline. */
const endDowntime = ({ state: { record }, now, emit }: Draft, next: Action | undefined): void => {
  if (record.downSince === undefined || (next && isDown(next))) return;
  const downtimeMs = now - record.downSince;
  record.downtimeMs += downtimeMs;
  delete record.downSince;
  emit({ kind: 'in-service', data: { downtimeMs, stage: record.stage, attempt: record.attempt } });
};

const enter = ({ state: { record, terms }, now, emit }: Draft, { stage }: Action): void => {
  const last = record.stages.at(-1);
  if (last && last.stage === stage && last.endedAt === undefined) return;
  if (last && last.endedAt === undefined) last.endedAt = now;
  if (stage !== 'rollback') record.stage = stage;
  record.stages.push({ stage, plannedMs: terms.plannedMs[stage], startedAt: now, pausedMs: 0 });
  emit({ kind: 'stage-entered', data: { stage, attempt: record.attempt } });
};

const begin = (draft: Draft, action: Action): void => {
  const { state, now } = draft;
  const { record } = state;
  const run = record.stages.at(-1);
  if (run && run.endedAt === undefined && state.idleSince !== undefined)
    excludeTime(run, Math.max(state.idleSince, run.startedAt), now);
  delete state.idleSince;
  // Holding again does not take the site back to an earlier stage.
  const keepsStage = action.does === 'hold' && action.stage === 'drain' && state.done.includes('invariants');
  if (action.does !== 'deliver' && !keepsStage) enter(draft, action);
  if (action.does === 'preflight') endPostponement(draft);
  if (action.does === 'hold') beginHold(draft);
  if (isDown(action)) record.downSince ??= now;
  if (action.stage !== 'rollback' && letsUsersIn(state.terms, action)) record.reopenedAt ??= now;
  // Recorded before the step starts, because its outcome may never be known.
  if (
    action.does === 'run' &&
    action.stage !== 'pre-flight' &&
    action.stage !== 'backup' &&
    action.stage !== 'rollback' &&
    !record.begun.includes(action.step.id)
  )
    record.begun.push(action.step.id);
  if (state.isResumable && isDown(action)) state.reflush = true;
  if (action.stage === 'backup' && state.isUnrepaired) {
    delete state.isUnrepaired;
    forgetChanges(draft);
  }
  state.epoch += 1;
  state.current = {
    key: `${state.epoch} ${action.name}`,
    name: action.name,
    since: now,
    ...limitOf(state, action, now),
  };
  openTask(draft, action);
};

/** Parks the site until its next window. */
export const leaveWindow = ({ state, emit }: Draft, action: Action): void => {
  const { record, done } = state;
  if (!record.window) return;
  delete record.window;
  state.turn = false;
  state.resumes = done.length > 0 && !isRollingBack(record);
  emit({ kind: 'parked', data: { before: action.name } });
};

/** `again`: the next action has changed and must be re-evaluated. */
const mayBegin = (draft: Draft, action: Action): 'now' | 'later' | 'again' => {
  const { state, now } = draft;
  const { record } = state;
  const { window } = record;
  const needMs = windowNeededMs(state, action);
  if (needMs === 0) return 'now';
  if (window && state.ahead) return 'later';
  if (window && now + needMs <= window.to) {
    // A rollback needs no slot: the wave may have ended, or been stopped by this site.
    if (state.asks && !state.turn && !isRollingBack(record)) return 'later';
    // A freeze may have been added during a long wait or backup.
    if (record.downSince === undefined && state.foundAt !== undefined && now > state.foundAt + freshMs) {
      requestWindow(state, action);
      return 'later';
    }
    if (!state.resumes) return 'now';
    startOver(draft);
    return 'again';
  }
  if (record.downSince === undefined) {
    leaveWindow(draft, action);
    requestWindow(state, action);
    return 'later';
  }
  requestRollback(draft, {
    cause: 'window',
    ...toField('reason', msg('site.wouldOverrun', { step: action.name })),
  });
  return 'again';
};

/** Returns whether another transition may follow. */
const step = (draft: Draft): boolean => {
  const { state, now } = draft;
  const { record } = state;
  if (!state.called || record.outcome !== undefined || record.blockers.length > 0) return false;
  if (state.current || state.asking || state.release) return false;
  guardEarlierRollback(draft);
  scheduleCopy(draft);
  holdAgain(draft);
  const action = nextAction(state);
  endDowntime(draft, action);
  if (record.heldRollback) return false;
  if (!(action && isDown(action)) && startRelease(draft)) return false;
  if (blockRepeat(draft)) return false;
  if (!action) {
    finishActions(draft);
    return true;
  }
  if (action.stage === 'soak') {
    state.watch ??= { until: now + state.terms.soakMs };
    if (state.watch.nextAt !== undefined) return false;
  }
  const isHeld = state.pausedAt !== undefined && record.downSince === undefined && !isRollingBack(record);
  const may = isHeld ? 'later' : mayBegin(draft, action);
  if (may === 'now') begin(draft, action);
  // Waiting does not count against the stage's SLA.
  else if (may === 'later') state.idleSince ??= now;
  return may === 'again';
};

/** Time of the next health check, or undefined once the soak is over. */
export const nextSoakCheck = (
  { terms: { soakMs }, watch }: WorkflowState,
  now: number,
): number | undefined =>
  watch === undefined || now >= watch.until
    ? undefined
    : Math.min(watch.until, now + Math.ceil(soakMs / soakChecks));

const stateOf = (state: WorkflowState): SiteState => {
  const { record, current, pausedAt, done, called } = state;
  if (record.outcome !== undefined) return record.outcome;
  if (!called) return 'planned';
  if (record.blockers.length > 0) return 'blocked';
  if (record.heldRollback) return 'running';
  const isWorking = current || state.release || record.downSince !== undefined;
  if (isRollingBack(record) && isWorking) return 'rolling-back';
  if (isWorking || isRecheckingWindow(state)) return 'running';
  if (pausedAt !== undefined) return 'paused';
  if (done.includes('verify')) return 'running';
  return record.stages.length > 0 ? 'parked' : 'waiting';
};

export const advance = (draft: Draft): void => {
  while (step(draft));
  const { record, terms, done, current } = draft.state;
  // Without a `drain`, users work on the started application while its rollback is held.
  const areUsersIn = (): boolean =>
    upgradeActions(terms).some((action) => letsUsersIn(terms, action) && done.includes(action.name));
  if (record.heldRollback && !current && areUsersIn()) endDowntime(draft, undefined);
  releaseIfIdle(draft);
  updateTasks(draft);
  record.state = stateOf(draft.state);
};
