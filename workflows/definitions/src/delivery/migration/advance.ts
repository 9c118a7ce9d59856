/** Phase transitions. A phase ends when all its steps have passed and there are no blockers. */

import { type Phase, phases } from '@perennial/domain/delivery/migration/plan/rules';
import type { MigrationRecord, Outcome } from '@perennial/domain/delivery/migration/run/rules';
import { phasesUnder } from '@perennial/domain/delivery/migration/run/terms/rules';
import { beginPhase } from '@perennial/domain/platform/flow/phase-clock/rules';
import { gateOf } from '../../platform/flow/gates.ts';
import { catchUpAgain, isChecked } from './checks.ts';
import { beginFreeze, endBackOut } from './cutover.ts';
import type { Draft } from './draft.ts';
import { requestApproval } from './gates.ts';
import { isDone } from './keys.ts';
import { resetTables, startNextTables } from './tables.ts';
import { abortWork, allCopied, dueOutcome, isCopying, isLoadComplete, pendingWork } from './work.ts';

const endPhase = ({ state: { record }, now }: Draft): void => {
  const run = record.phases.at(-1);
  if (run && run.endedAt === undefined) run.endedAt = now;
};

const beginRehearsal = (draft: Draft): void => {
  const { record } = draft.state;
  record.rehearsals.push({ number: record.rehearsals.length + 1, startedAt: draft.now, rows: 0 });
  resetTables(draft);
};

const onEntry: Partial<Record<Phase, (draft: Draft) => void>> = {
  'rehearsal': beginRehearsal,
  'approval': (draft) => {
    requestApproval(draft, 'load');
  },
  // Set `delta` before `startDelta` runs, so that an abort stops capture whether or not it started.
  'load': (draft) => {
    resetTables(draft);
    const { record } = draft.state;
    const { approvedBy } = record.terms;
    if (approvedBy) draft.emit({ kind: 'approval-carried-over', data: { approval: approvedBy } });
    if (!record.terms.loadOnly) record.delta = { startedAt: draft.now, applied: 0, caughtUp: false };
  },
  // No changes were applied during verification.
  'delta': ({ state: { record } }) => catchUpAgain(record),
  'go-no-go': (draft) => {
    const { blockers } = draft.state.record;
    if (blockers.every((b) => b.step !== 'cut-over')) requestApproval(draft, 'go-no-go');
  },
};

export const enterPhase = (draft: Draft, phase: Phase): void => {
  const { state, now, emit } = draft;
  endPhase(draft);
  state.record.phase = phase;
  state.record.phases.push(beginPhase(state.record.terms, phase, now));
  state.epoch += 1;
  state.done = [];
  delete state.isSignOffAsked;
  emit({ kind: 'phase-entered', data: { phase } });
  onEntry[phase]?.(draft);
};

const isPhaseComplete = (draft: Draft): boolean => {
  const { state } = draft;
  const { record } = state;
  switch (record.phase) {
    case 'requirements':
      return isDone(state, 'probe') && record.tables.length > 0;
    case 'profile':
      return isDone(state, 'profile');
    case 'rehearsal':
      return record.rehearsals.every((r) => r.endedAt !== undefined);
    case 'approval': {
      const approval = gateOf(record, 'load');
      return approval?.state === 'executing' && approval.planHash === record.planHash;
    }
    case 'load':
      return allCopied(record);
    case 'verify':
      return isLoadComplete(state);
    case 'delta':
      return record.delta?.caughtUp === true && isChecked(state);
    case 'reconciliation':
    case 'go-no-go':
    case 'hypercare':
      return false;
    case 'cut-over':
      return record.cutover?.done.includes('flip') === true && !record.cutover.backOut;
    case 'smoke':
      return record.cutover?.done.includes('smoke') === true && !record.cutover.backOut;
  }
};

/** Skips the rehearsal if the plan has none; approvers sign that plan. */
export const phaseAfter = ({ phase, terms, rehearsals }: MigrationRecord): Phase | undefined => {
  if (phase === 'rehearsal' && rehearsals.length < terms.rehearsals) return 'rehearsal';
  return phasesUnder(phases, terms).find(
    (next) => phases.indexOf(next) > phases.indexOf(phase) && (next !== 'rehearsal' || terms.rehearsals > 0),
  );
};

export const endRun = (draft: Draft, outcome: Outcome): void => {
  endPhase(draft);
  draft.state.record.outcome = outcome;
  const { savedRows, savedInMysql } = draft.state.record.abort ?? {};
  draft.emit({
    kind: outcome,
    ...(savedRows !== undefined && { data: { savedRows, ...(savedInMysql && { savedIn: 'mysql' }) } }),
  });
};

const endIfDone = (draft: Draft): boolean => {
  const { state } = draft;
  const { record } = state;
  const isUnblocked = record.blockers.length === 0;
  if (record.abort && isUnblocked && !isCopying(record) && abortWork(state).length === 0) {
    endRun(draft, 'aborted');
    return true;
  }
  const outcome = dueOutcome(state);
  if (!outcome || (record.terms.staged && !isDone(state, 'clearStaging'))) return false;
  if (outcome === 'rolled-back' && record.rollback) record.rollback.endedAt = draft.now;
  endRun(draft, outcome);
  return true;
};

/** Whether the run needs a person. It does not while a cutover or rollback is being undone automatically. */
const needsPerson = ({ state, now }: Draft): boolean => {
  const { blockers, cutover, rollback } = state.record;
  const undoing =
    rollback?.off !== undefined || (cutover?.backOut !== undefined && cutover.backOut.endedAt === undefined);
  return blockers.length > 0 && !(undoing && pendingWork(state, now).length > 0);
};

const runState = (draft: Draft): MigrationRecord['state'] => {
  const { outcome, phases: runs, pausedAt } = draft.state.record;
  if (outcome !== undefined) return outcome;
  if (runs.length === 0) return 'ready';
  if (pausedAt !== undefined) return 'paused';
  return needsPerson(draft) ? 'blocked' : 'running';
};

/** Applies all automatic transitions after an event. */
export const advance = (draft: Draft): void => {
  const { record } = draft.state;
  for (let mayAdvance = record.outcome === undefined && record.phases.length > 0; mayAdvance;) {
    mayAdvance = false;
    beginFreeze(draft);
    if (endBackOut(draft) && !record.abort) {
      enterPhase(draft, 'go-no-go');
      mayAdvance = true;
    } else if (endIfDone(draft)) break;
    else if (!record.abort && record.blockers.length === 0 && isPhaseComplete(draft)) {
      const next = phaseAfter(record);
      if (next !== undefined) enterPhase(draft, next);
      mayAdvance = next !== undefined;
    }
  }
  if (record.outcome === undefined) startNextTables(draft);
  record.state = runState(draft);
};
