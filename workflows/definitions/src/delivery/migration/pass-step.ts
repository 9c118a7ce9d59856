/** State changes for a step that has passed. */

import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import { completeCutoverStep } from './cutover.ts';
import type { Draft } from './draft.ts';
import { requestApproval, requestSignOff } from './gates.ts';
import { rollbackStepNow } from './hypercare.ts';
import { stepKey, type Work } from './keys.ts';
import { completeRollbackStep, endRollbackCancellation, resolveInterruptedRollback } from './rollback.ts';
import { addReverse, addRound } from './rounds.ts';
import { afterSignOff, cutoverStepOf } from './work.ts';

const endRehearsal = ({ state: { record }, now, emit }: Draft): void => {
  const rehearsal = record.rehearsals.at(-1);
  if (!rehearsal) return;
  const verdict: Verdict = record.tables.every((t) => t.verdict === 'passed') ? 'passed' : 'failed';
  const rows = record.tables.reduce((sum, t) => sum + t.written, 0);
  Object.assign(rehearsal, { endedAt: now, rows, verdict });
  emit({
    kind: 'rehearsed',
    data: { number: rehearsal.number, rows, verdict, ms: now - rehearsal.startedAt },
  });
};

/** Completes a compensation, and reports any writes made in the new system before the back-out. */
const undone = ({ state: { record }, emit }: Draft, counts: Record<string, number>): void => {
  const { carried = 0, held = 0, listed = 0 } = counts;
  if (record.cutover?.undo.pop() === 'return-writes' && carried + held + listed > 0)
    emit({ kind: 'writes-returned', data: { carried, held, listed } });
};

/** `counts` is empty if the step passed through an accepted risk. */
export const passStep = (draft: Draft, work: Work, counts: Record<string, number> = {}): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const { cutover, reverse } = record;
  state.done.push(work.key);
  if (rollbackStepNow(record) !== undefined) {
    completeRollbackStep(draft, counts);
    return;
  }
  if (cutover?.backOut && cutover.backOut.endedAt === undefined) {
    undone(draft, counts);
    return;
  }
  const step = record.phase === 'cut-over' || record.phase === 'smoke' ? cutoverStepOf(work.step) : undefined;
  if (step) {
    completeCutoverStep(draft, step);
    if (step === 'last-delta') addRound(draft, record.delta, counts);
    return;
  }
  switch (work.step) {
    case 'verifyInvariants':
      emit({ kind: 'verified', data: { phase: record.phase, tables: record.tables.length } });
      return;
    case 'endRehearsal':
      endRehearsal(draft);
      return;
    case 'startDelta':
      if (record.delta && counts.slot === 1) record.delta.slot = { checkedAt: now };
      return;
    case 'applyDelta': {
      const before = record.delta?.caughtUp;
      addRound(draft, record.delta, counts);
      if (!before && record.delta?.caughtUp)
        emit({ kind: 'delta-caught-up', data: { applied: record.delta.applied } });
      return;
    }
    case 'compareAll':
      if (record.delta) record.delta.applied += counts.applied ?? 0;
      emit({ kind: 'compared', data: { tables: record.tables.length } });
      return;
    case 'reconcile':
      requestSignOff(draft);
      return;
    case 'checkTarget':
      if (!state.isSignOffAsked) return;
      delete state.isSignOffAsked;
      // They run again after the signature.
      state.done = state.done.filter((key) => afterSignOff.every((one) => stepKey(state, one) !== key));
      requestApproval(draft, 'reconciliation');
      return;
    case 'applyReverse':
      addReverse(draft, counts);
      return;
    case 'closeReverse':
      addReverse(draft, counts);
      if (reverse) {
        reverse.closedAt = now;
        const { carried, held, listed } = reverse;
        emit({ kind: 'reverse-closed', data: { carried, held, listed } });
      }
      return;
    case 'findLiveSystem':
      delete state.isUnconfirmed;
      resolveInterruptedRollback(draft, counts.switchedBack === 1);
      return;
    case 'unfreezeTarget':
      endRollbackCancellation(draft);
      return;
    case 'stopDelta':
      if (record.delta) record.delta.stoppedAt = now;
      return;
    case 'discardLoad':
      if (record.abort && counts.savedRows !== undefined) record.abort.savedRows = counts.savedRows;
      if (record.abort?.savedRows && record.terms.delivers) record.abort.savedInMysql = true;
      return;
    case 'stopReverse':
      if (reverse) reverse.stoppedAt = now;
      return;
    default:
      return;
  }
};
