/** Applies validated commands and the wave's orders. */

import type { SiteCommand, SiteCommandBodies } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { isRollingBack, type SiteEvent } from '@perennial/domain/delivery/upgrade/site/rules';
import { followingTerms } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { msg } from '@perennial/messages/plain';
import { remember } from '../../platform/flow/command-ids.ts';
import { system } from '../../platform/flow/draft.ts';
import { nextAction } from './actions.ts';
import { continueInterrupted, isOnlyInterrupted, isUntouched } from './checkpoint.ts';
import type { SiteOrder } from './contract.ts';
import type { Draft } from './draft.ts';
import { leave } from './end.ts';
import { requestRollback, withdrawRollback } from './hold.ts';
import { postpone } from './postpone.ts';
import { completeAction } from './results.ts';
import { archiveRollback, forgetChanges } from './rollback.ts';
import { retryCopy, skipCopy } from './safety-copy.ts';
import type { WorkflowState } from './state.ts';
import { handleReport } from './task-report.ts';
import { keepOrderKey } from './unknown-result.ts';
import { releaseByPerson } from './writer-hold.ts';

type EventMeta = Pick<SiteEvent, 'at' | 'actor' | 'requestId'>;

/** Switches the site to the current plan, for both upgrade and rollback. */
const renew = ({ state }: Draft): { plan?: string } => {
  const { renewal, record } = state;
  if (!renewal || 'refusal' in renewal) return {};
  const { planHash, to, terms } = renewal;
  Object.assign(record, { planHash, to });
  state.terms = terms;
  delete state.renewal;
  return { plan: planHash };
};

const beginFollowing = ({ state }: Draft): void => {
  const { record } = state;
  const { attempt, outcome, stages, steps, begun, took, rollback, downtimeMs } = record;
  const rehearsed = { attempt, state: record.state, outcome, stages, steps, begun, rollback, downtimeMs };
  record.rehearsed ??= { ...rehearsed, took: { ...took } };
  state.terms = followingTerms(state.terms);
};

/** Restarts an ended site or resumes a blocked one. The new attempt number gives its steps new order keys. */
const retry = (
  draft: Draft,
  about: EventMeta,
  { note, runAgain = false }: SiteCommandBodies['retry'],
): void => {
  const { state, emit } = draft;
  const { record } = state;
  const { backup, restoreCheck } = state.terms;
  if (record.heldRollback) {
    withdrawRollback(draft, { ...about, ...(note && { reason: note }) });
    if (record.outcome !== undefined) return;
  }
  if (state.terms.followsOnRetry && record.outcome !== undefined) beginFollowing(draft);
  delete record.wasPostponed;
  keepOrderKey(state, runAgain);
  record.attempt += 1;
  retryCopy(draft);
  const steps = record.blockers.map((b) => b.step);
  // A backup that failed its restore check would fail again, so take a new one.
  if (steps.includes(`run ${restoreCheck.id}`))
    state.done = state.done.filter((name) => name !== `run ${backup.id}`);
  record.blockers = [];
  // Look up the window afresh, since the work may fit by now. Keep it during downtime: without a window the site
  // would roll back immediately.
  if (record.downSince === undefined) delete record.window;
  state.partly = false;
  state.overran = 0;
  const isOver = record.outcome !== undefined;
  if (isOver || runAgain) state.mayRunAgain = runAgain;
  if (isOver) {
    if (record.outcome === 'failed') state.isUnrepaired = true;
    delete record.outcome;
    delete record.reopenedAt;
    delete state.interrupted;
    // A half-upgraded site can still be rolled back, until a pre-flight finds it in order.
    if (!state.isUnrepaired || !state.isResumable) forgetChanges(draft);
    archiveRollback(draft);
    Object.assign(record, { stage: 'pre-flight', stages: [], steps: [] });
    state.done = [];
    // Signers and windows rely on the downtime of one rehearsal. A customer's downtime adds up.
    if (record.wave === 0) {
      record.downtimeMs = 0;
      if (record.downSince !== undefined) record.downSince = draft.now;
    }
  }
  emit({
    ...about,
    kind: 'retried',
    data: {
      attempt: record.attempt,
      steps,
      ...(runAgain && { runAgain }),
      ...(isOver && { restarts: true, ...renew(draft) }),
    },
    ...(note ? { reason: note } : {}),
  });
};

const accept = (draft: Draft, about: EventMeta, finding: string, reason: string): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const blocker = record.blockers.find((b) => b.waivable && b.finding === finding);
  const action = nextAction(state);
  if (!blocker || !action) return;
  record.blockers = record.blockers.filter((b) => b !== blocker);
  const run = record.steps.find((step) => step.id === finding && step.stage === action.stage);
  if (run) run.accepted = { by: about.actor.id, at: now, reason };
  emit({ ...about, kind: 'accepted', reason, data: { finding, evidence: blocker.reason } });
  if (action.does === 'copy') {
    skipCopy(draft, msg('site.copyWaived', { by: about.actor.id, reason }));
    return;
  }
  // A rollback with an accepted finding is not verified.
  if (record.rollback && isRollingBack(record)) record.rollback.verdict = blocker.verdict ?? 'inconclusive';
  if (record.blockers.length === 0) completeAction(draft, action);
};

export const handleCommand = (draft: Draft, command: SiteCommand): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const { actor, requestId, receivedAt } = command;
  const by = { id: actor.id, kind: actor.kind };
  const about: EventMeta = { at: Math.min(receivedAt, now), actor: by, requestId };
  remember(state, command);
  switch (command.name) {
    case 'report':
      handleReport(draft, about, command);
      return;
    case 'skip':
      leave(draft, { ...about, reason: command.body.reason });
      return;
    case 'retry':
      if (isOnlyInterrupted(state) && !record.heldRollback)
        continueInterrupted(draft, { ...about, ...(command.body.note && { reason: command.body.note }) });
      else retry(draft, about, command.body);
      return;
    case 'rollback':
      requestRollback(draft, { cause: 'person', by, requestId, ...command.body });
      return;
    case 'keep':
      withdrawRollback(draft, { ...about, reason: command.body.reason });
      for (const { finding } of record.blockers)
        if (finding) accept(draft, about, finding, command.body.reason);
      return;
    case 'release-writers':
      releaseByPerson(draft, { ...about, reason: command.body.reason });
      return;
    case 'accept':
      accept(draft, about, command.body.finding, command.body.reason);
      return;
    case 'postpone':
      if (record.outcome !== undefined) retry(draft, about, {});
      postpone(draft, about, command.body);
      return;
    case 'extend-window': {
      const { until, reason } = command.body;
      state.extra.push({ from: now, to: until });
      record.blockers = record.blockers.filter((b) => b.step !== 'window');
      // Extend an open window in place, so that the current step continues.
      if (record.window && record.window.from <= now) record.window.to = Math.max(record.window.to, until);
      else delete record.window;
      emit({ ...about, kind: 'window-extended', reason, data: { until } });
      return;
    }
  }
};

/** Whether a decision about the whole upgrade also lets an interrupted site continue. */
const continuesOn = ({ name }: SiteOrder, { record, done }: WorkflowState): boolean => {
  if (isRollingBack(record)) return name === 'abort' || name === 'rollback';
  const isSoaking = record.downSince === undefined && done.includes('verify');
  return isSoaking ? name === 'abort' || name === 'go-on' : name === 'go-on' && isUntouched(record);
};

export const handleOrder = (draft: Draft, order: SiteOrder): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const follows = order.name === 'follow' && record.outcome === 'rolled-back' && !record.rehearsed;
  if (follows) beginFollowing(draft);
  if (follows || (record.outcome !== undefined && order.name === 'again')) {
    retry(draft, { at: now, actor: system }, {});
    return;
  }
  if (record.outcome !== undefined && order.name !== 'rollback') return;
  if (isOnlyInterrupted(state) && continuesOn(order, state))
    continueInterrupted(draft, 'by' in order ? { actor: order.by } : {});
  switch (order.name) {
    case 'report':
    case 'go-on':
    case 'follow':
      return;
    case 'begin':
    case 'again':
      if (state.called) return;
      state.called = true;
      if ((record.postponedTo ?? 0) <= now) delete record.postponedTo;
      emit({ kind: 'begun', data: { attempt: record.attempt, wave: record.wave } });
      return;
    case 'go':
      // If the window has closed meanwhile, the site requests a slot again.
      state.turn = record.window !== undefined && record.window.from <= now;
      return;
    case 'pause':
      if (state.pausedAt !== undefined) return;
      state.pausedAt = now;
      emit({ kind: 'paused', reason: order.reason, actor: order.by });
      return;
    case 'resume':
      if (state.pausedAt === undefined) return;
      delete state.pausedAt;
      emit({ kind: 'resumed' });
      return;
    case 'abort':
      if (isRollingBack(record) || record.heldRollback) return;
      if (record.downSince !== undefined)
        requestRollback(draft, { cause: 'person', reason: order.reason, by: order.by });
      else if (!state.done.includes('verify'))
        leave(draft, { at: now, actor: order.by, reason: order.reason });
      return;
    case 'rollback':
      if (record.begun.length > 0 && !isRollingBack(record))
        requestRollback(draft, {
          cause: 'person',
          reason: order.reason,
          by: order.by,
          now: order.now,
          causedBy: order.causedBy,
        });
      else if (record.begun.length === 0 && record.outcome === undefined)
        leave(draft, { at: now, actor: order.by, reason: order.reason });
      return;
  }
};
