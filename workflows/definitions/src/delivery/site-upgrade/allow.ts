/** Command preconditions. Synchronous, for use in update validators. */

import { mayGiveUp, mayPerform } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { SiteCommand, TaskReport } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type { SiteRefusal } from '@perennial/domain/delivery/upgrade/site/refusals/rules';
import { isRollingBack, type SiteOutcome, taskNumbered } from '@perennial/domain/delivery/upgrade/site/rules';
import { openHold } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import { type Actor, isPerson } from '@perennial/domain/scope/rules';
import { countLoss } from './actions.ts';
import { isUntouched } from './checkpoint.ts';
import { awaitsFirstCopy } from './safety-copy.ts';
import type { WorkflowState } from './state.ts';
import { wouldRepeat } from './unknown-result.ts';

/** Why `skip` is refused after each outcome. */
const ends: Record<SiteOutcome, SiteRefusal> = {
  'done': 'site.done',
  'rolled-back': 'site.rolledBack',
  'skipped': 'site.skipped',
  'failed': 'site.over',
};

const ofSkip = ({ record, done }: WorkflowState): SiteRefusal | undefined => {
  if (record.outcome !== undefined) return ends[record.outcome];
  if (record.task && record.downSince !== undefined) return 'task.open';
  if (record.blockers.length > 0) return undefined;
  if (isRollingBack(record)) return 'site.rollingBack';
  if (record.downSince !== undefined) return 'site.down';
  return done.includes('verify') ? 'site.soaking' : undefined;
};

/** Restarting an ended site requires signatures for the current plan. */
const ofRetry = ({ record, renewal }: WorkflowState): SiteRefusal | undefined => {
  if (record.outcome === 'done') return 'site.done';
  if (record.outcome === undefined) return record.blockers.length > 0 ? undefined : 'blocker.none';
  return renewal && 'refusal' in renewal ? renewal.refusal : undefined;
};

const ofRollback = ({ record }: WorkflowState, actor: Actor): SiteRefusal | undefined => {
  if (record.outcome === 'rolled-back') return 'site.rolledBack';
  if (isRollingBack(record)) return 'site.rollingBack';
  if (record.begun.length === 0)
    return record.outcome === 'failed' && record.rollback ? 'site.rolledBack' : 'site.untouched';
  return isPerson(actor) ? undefined : 'person.needed';
};

/** A rollback that has begun can be withdrawn between two steps, until its loss is saved and counted. */
const ofKeep = (state: WorkflowState, actor: Actor): SiteRefusal | undefined => {
  const { record, current, done, beforeRollback } = state;
  const { heldRollback, rollback } = record;
  const mayHaveUndone = state.interrupted?.stage === 'rollback' && state.interrupted.name.startsWith('undo');
  const isSaved = done.includes(countLoss.name) && (mayHaveUndone || !awaitsFirstCopy(state));
  const isGuarded = beforeRollback && isRollingBack(record) && rollback?.guard && !rollback.reopening;
  if (!heldRollback && (!isGuarded || current || isSaved)) return 'site.notHeld';
  return isPerson(actor) ? undefined : 'person.needed';
};

const ofRelease = ({ record, current }: WorkflowState, actor: Actor): SiteRefusal | undefined => {
  if (!openHold(record)) return 'writers.notHeld';
  if (current || (record.blockers.length === 0 && record.outcome === undefined)) return 'writers.needed';
  return isPerson(actor) ? undefined : 'person.needed';
};

const ofReport = (
  { record }: WorkflowState,
  actor: Actor,
  { task: number, verdict }: TaskReport,
): SiteRefusal | undefined => {
  const task = taskNumbered(record, number);
  if (!task) return 'task.closed';
  if (!isPerson(actor)) return 'person.needed';
  return (verdict === 'passed' ? mayPerform : mayGiveUp)(actor, task.role) ? undefined : 'task.role';
};

const ofPostpone = (state: WorkflowState): SiteRefusal | undefined => {
  const { record, done } = state;
  if (record.wave === 0) return 'site.rehearsal';
  if (record.outcome !== undefined) return record.outcome === 'failed' ? 'site.over' : ofRetry(state);
  if (isRollingBack(record) || record.heldRollback) return 'site.rollingBack';
  if (isUntouched(record) && !openHold(record)) return undefined;
  return record.downSince === undefined && done.includes('verify') ? 'site.soaking' : 'site.down';
};

const day = 86_400_000;

export const refusalOf = (state: WorkflowState, command: SiteCommand): SiteRefusal | undefined => {
  const { record } = state;
  const { actor, receivedAt } = command;
  if (record.heldRollback && (command.name === 'skip' || command.name === 'accept'))
    return 'site.rollbackHeld';
  switch (command.name) {
    case 'report':
      return ofReport(state, actor, command.body);
    case 'keep':
      return ofKeep(state, actor);
    case 'release-writers':
      return ofRelease(state, actor);
    case 'skip':
      return ofSkip(state);
    case 'postpone':
      return ofPostpone(state);
    case 'retry':
      return ofRetry(state) ?? (wouldRepeat(state) && !command.body.runAgain ? 'step.mayHaveRun' : undefined);
    case 'rollback':
      return ofRollback(state, actor);
    case 'accept': {
      const { finding } = command.body;
      if (!record.blockers.some((b) => b.waivable && b.finding === finding)) return 'finding.none';
      return isPerson(actor) ? undefined : 'person.needed';
    }
    case 'extend-window': {
      if (record.outcome !== undefined) return 'site.over';
      if (!state.called) return 'site.planned';
      if (command.body.until <= (record.postponedTo ?? Number.NEGATIVE_INFINITY)) return 'site.postponed';
      const left = command.body.until - receivedAt;
      return left > 0 && left <= 7 * day ? undefined : 'window.past';
    }
  }
};
