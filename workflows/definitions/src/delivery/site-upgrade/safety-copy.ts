/** A rollback first saves the data that it replaces. The progress is in the site's record, so it outlives the workflow. */
import { copyCheck, type SafetyCopy } from '@perennial/domain/delivery/upgrade/safety-copy/rules';
import { isRollingBack, type SiteRollback } from '@perennial/domain/delivery/upgrade/site/rules';
import type { SiteTerms } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { evidenceIn, messagesFor, msg, type Text } from '@perennial/messages/plain';
import { type Action, actionsOf, nextAction, savesCopies } from './actions.ts';
import type { Draft } from './draft.ts';
import type { WorkflowState } from './state.ts';
import { copyLateMs, copyWaitMs } from './time.ts';

const changingSteps = ({ snapshot, apply, migrate }: SiteTerms): string[] =>
  [snapshot, ...apply, ...migrate].flatMap((step) => step?.id ?? []);

const replacesData = (terms: SiteTerms, action: Action | undefined): boolean =>
  action?.does === 'undo' && changingSteps(terms).includes(action.step.id);

const hasTried = ({ record }: WorkflowState, { calledAt }: SiteRollback, ids: readonly string[]): boolean =>
  record.steps.some(({ id, stage, at }) => stage === 'rollback' && at > calledAt && ids.includes(id));

export const hasUndoneNothing = (state: WorkflowState): boolean => {
  const { rollback } = state.record;
  return rollback !== undefined && !hasTried(state, rollback, changingSteps(state.terms));
};

/** Whether the rollback still has its copy to make, and has undone nothing. */
export const awaitsFirstCopy = (state: WorkflowState): boolean =>
  state.record.rollback?.copy?.isDue === true && hasUndoneNothing(state);

export const hasRestoreLeft = (state: WorkflowState): boolean =>
  actionsOf(state).some((action) => replacesData(state.terms, action) && !state.done.includes(action.name));

/** Called between two actions, so that it also covers a rollback that an earlier release began. */
export const scheduleCopy = ({ state }: Draft): void => {
  const { record, terms } = state;
  const { rollback } = record;
  if (!rollback || rollback.copy || !isRollingBack(record) || !savesCopies(terms)) return;
  if (hasTried(state, rollback, [terms.backup.id])) return;
  if (hasRestoreLeft(state)) rollback.copy = { isDue: true };
};

/** A further restore gets a further copy, because others may have written since the last one. */
export const scheduleAnotherCopy = ({ state: { record } }: Draft): void => {
  if (!record.rollback?.copy) return;
  record.rollback.copy = { isDue: true };
  // For a new order key and a new location.
  record.attempt += 1;
};

/** Call it before the blockers are cleared. */
export const retryCopy = (draft: Draft): void => {
  const { record, terms } = draft.state;
  const action = nextAction(draft.state);
  const hasFailed = record.blockers.some(
    ({ step, finding }) => step === action?.name && finding !== undefined,
  );
  if (action?.does === 'copy' || (hasFailed && replacesData(terms, action))) scheduleAnotherCopy(draft);
};

export const endCopy = ({ state: { record }, emit }: Draft, copy: SafetyCopy): void => {
  const { rollback } = record;
  if (!rollback) return;
  const { location, caveats } = copy;
  rollback.copy = { isDue: false };
  record.safetyCopies = [...(record.safetyCopies ?? []), copy];
  record.blockers = record.blockers.filter(({ step }) => step !== copyCheck);
  if (rollback.loss && location) rollback.loss.backup ??= location;
  emit(
    location
      ? { kind: 'copy-saved', data: { location } }
      : { kind: 'copy-skipped', reason: caveats.join(' ') },
  );
};

/** Lets the rollback go on after its copy has failed. */
export const skipCopy = (draft: Draft, why: Text): void => {
  const failure = draft.state.record.steps.find(({ id }) => id === copyCheck);
  const texts = failure?.evidence ? [why, evidenceIn(failure)] : [why];
  endCopy(draft, { at: draft.now, caveats: texts.map(({ message }) => message), ...messagesFor(texts) });
};

/** Starts the plan's waiting time, unless an overrun has. */
export const notePaged = ({ state, now }: Draft): void => {
  const { copy } = state.record.rollback ?? {};
  if (!copy || copy.pagedAt !== undefined) return;
  copy.pagedAt = now;
  const waitMs = copyWaitMs(state);
  if (waitMs !== undefined) copy.restoresAt = now + waitMs;
};

export const copyDeadlines = (state: WorkflowState): { at: number; kind: 'copy'; label: string }[] => {
  const { record, terms, current } = state;
  const { copy } = record.rollback ?? {};
  const isRunning = current?.name === copyCheck && !record.task;
  const isBlocked = record.blockers.some(({ step }) => step === copyCheck);
  if (!copy?.isDue || copy.isEscalated || !terms.safetyCopy || !(isRunning || isBlocked)) return [];
  if (copy.pagedAt === undefined)
    return current
      ? [{ at: current.since + copyLateMs(state), kind: 'copy', label: 'safety copy is late' }]
      : [];
  const at = copy.pagedAt + terms.safetyCopy.waitMs;
  if (copy.restoresAt === undefined) return [{ at, kind: 'copy', label: 'escalate the safety copy' }];
  // A running copy is ended by its timeout first.
  return isBlocked ? [{ at, kind: 'copy', label: 'restore without a safety copy' }] : [];
};

export const fireCopyDeadline = (draft: Draft): void => {
  const { state, emit } = draft;
  const { copy } = state.record.rollback ?? {};
  if (!copy) return;
  if (copy.pagedAt === undefined) {
    notePaged(draft);
    emit({ kind: 'copy-late' });
  } else if (copy.restoresAt !== undefined) skipCopy(draft, msg('site.copyWaitOver'));
  else {
    copy.isEscalated = true;
    emit({ kind: 'copy-escalated' });
  }
};
