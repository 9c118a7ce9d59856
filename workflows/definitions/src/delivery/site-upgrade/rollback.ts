/** Rollbacks, caused by a failed check, a person or a window overrun. */

import {
  isBackOnOldVersion,
  isRehearsal,
  type SiteOutcome,
  type SiteRollback,
} from '@perennial/domain/delivery/upgrade/site/rules';
import { type Coded, fromField, toField } from '@perennial/messages/plain';
import { shortReason } from '../../platform/flow/draft.ts';
import { type Action, isDown, needsSnapshot, upgradeActions } from './actions.ts';
import type { Draft } from './draft.ts';
import { scheduleAnotherCopy } from './safety-copy.ts';
import type { WorkflowState } from './state.ts';

export type RollbackRequest = Pick<
  SiteRollback,
  'cause' | 'causedBy' | keyof Coded<'reason'> | 'by' | 'guard' | 'approval'
> & {
  now?: boolean;
  requestId?: string;
};

/** Archives the current rollback, so that it still counts as attempted. */
export const archiveRollback = ({ state: { record } }: Draft): void => {
  if (!record.rollback) return;
  const { cause, calledAt, endedAt, verdict, loss, approval } = record.rollback;
  record.rollbacks = [
    ...(record.rollbacks ?? []),
    {
      cause,
      ...toField('reason', fromField('reason', record.rollback)),
      calledAt,
      ...(loss && { loss }),
      ...(approval && { approval }),
      ...(endedAt === undefined ? {} : { endedAt }),
      ...(verdict === undefined ? {} : { verdict }),
    },
  ];
  delete record.rollback;
};

/** The site is as it was before the upgrade, so a rollback has nothing to undo. */
export const forgetChanges = ({ state }: Draft): void => {
  state.record.begun = [];
  delete state.record.undoMayLose;
  delete state.wasUnattended;
  delete state.interrupted;
};

/** Whether users may be back already, although the site still counts as down. */
export const hasReopened = ({ record, terms }: WorkflowState): boolean =>
  terms.guarded === true && (record.reopenedAt !== undefined || record.stage === 'restore-service');

/** Starts a rollback at once. Use `requestRollback` unless it is known to lose nothing, or its loss is signed. */
export const startRollback = (draft: Draft, request: RollbackRequest): void => {
  const { cause, causedBy, reason, by, now: atOnce = false, requestId, guard, approval } = request;
  const { state, now, emit } = draft;
  const { record } = state;
  archiveRollback(draft);
  // The drain and its undo may run again, and need new order keys.
  record.attempt += 1;
  record.rollback = {
    cause,
    ...(causedBy && { causedBy }),
    ...shortReason(toField('reason', fromField('reason', request))),
    calledAt: now,
    ...(by ? { by } : {}),
    begun: record.begun,
    fromService: guard !== undefined || record.downSince === undefined || hasReopened(state),
    ...(state.terms.testsWrite && record.stage === 'verify' && { afterTests: true }),
    ...(guard && { guard }),
    ...(approval && { approval }),
    now: atOnce,
  };
  record.blockers = [];
  delete record.outcome;
  delete state.current;
  delete state.asking;
  delete state.watch;
  state.done = [];
  emit({
    kind: 'rollback-called',
    reason,
    data: {
      cause,
      ...(causedBy && { causedBy }),
      stage: record.stage,
      steps: record.begun,
      attempt: record.attempt,
    },
    ...(by ? { actor: by } : {}),
    ...(requestId === undefined ? {} : { requestId }),
  });
};

/**
 * Whether to fall back to the snapshot. Users must have been offline since it was taken.
 * Never in a rehearsal, which must prove the undo steps alone.
 */
export const mayRestore = ({ record, terms }: WorkflowState, { does }: Action): boolean => {
  const { rollback } = record;
  const { snapshot } = terms;
  const compares = terms.compareMs === undefined ? 'verify' : 'compare';
  if (!rollback || rollback.endedAt !== undefined || does !== compares) return false;
  if (terms.guarded && !terms.drain && !terms.stop) return false;
  if (isRehearsal(record) || rollback.fromService || rollback.restores || !snapshot?.hasUndo) return false;
  return rollback.begun.includes(snapshot.id) && !needsSnapshot(terms, rollback.begun);
};

/** Schedules the snapshot restore, followed by another verification. */
export const restore = (draft: Draft): void => {
  const { rollback } = draft.state.record;
  if (rollback) rollback.restores = true;
  scheduleAnotherCopy(draft);
};

/** Actions that need no repeat in a new window: a backup that is still valid, and its check. */
const reusableActions = ({ state: { done, terms, record, partly }, now }: Draft): string[] => {
  const { backup, restoreCheck } = terms;
  const made = record.steps.find(({ id, stage }) => id === restoreCheck.id && stage === 'backup');
  const isFresh = made !== undefined && (partly || now < made.at + terms.maxBackupAgeMs);
  return isFresh ? [`run ${backup.id}`, `run ${restoreCheck.id}`].filter((name) => done.includes(name)) : [];
};

/** Restarts from the pre-flight in a new window, with new order keys. */
export const startOver = (draft: Draft): void => {
  const { state } = draft;
  state.done = reusableActions(draft);
  state.resumes = false;
  state.record.attempt += 1;
};

/** Returns the site's outcome, or undefined if it tries again in its next window. */
export const endRollback = (draft: Draft, rollback: SiteRollback): SiteOutcome | undefined => {
  const { state, now } = draft;
  const { record, terms } = state;
  rollback.endedAt = now;
  const hasAcceptedFinding = rollback.verdict !== undefined;
  // A comparison that only warns lets users back in, but the rollback is not verified.
  rollback.verdict ??= rollback.comparison?.verdict ?? 'passed';
  delete record.reopenedAt;
  forgetChanges(draft);
  // A rehearsal exists to prove the rollback, so an accepted finding fails it.
  if (hasAcceptedFinding)
    return terms.endsByVersion && !isRehearsal(record) && isBackOnOldVersion(record)
      ? 'rolled-back'
      : 'failed';
  if (rollback.cause !== 'window' || rollback.verdict === 'failed') return 'rolled-back';
  state.overran += 1;
  state.resumes = true;
  // All actions before the drain are complete.
  state.done = upgradeActions(terms).flatMap((action) =>
    isDown(action) || action.does === 'watch' ? [] : [action.name],
  );
  delete record.window;
  return undefined;
};
