/**
 * The cutover is a saga. Each compensation is registered before its step, whose outcome may stay unknown.
 * Compensations run in reverse order; a failed one blocks the rest until a person intervenes.
 */

import type {
  Compensation,
  Cutover,
  CutoverStep,
  MigrationRecord,
} from '@perennial/domain/delivery/migration/run/rules';
import { asParam, fromField, msg, type Text, toField } from '@perennial/messages/plain';
import { gateOf } from '../../platform/flow/gates.ts';
import { block, type Draft } from './draft.ts';
import { ownReason, ownText } from './own-text.ts';
import { nextCutoverStep } from './work.ts';

const compensationsOf: Partial<Record<CutoverStep, Compensation[]>> = {
  'freeze': ['unfreeze'],
  'start-reverse': ['stop-reverse'],
  // Users may have written to the new system before the switchover was undone.
  'flip': ['return-writes', 'unflip'],
};

const registerCompensations = (cutover: Cutover, step: CutoverStep | undefined): void => {
  for (const undo of (step && compensationsOf[step]) ?? [])
    if (!cutover.undo.includes(undo)) cutover.undo.push(undo);
};

/** Starts the freeze once the countdown has ended and the go/no-go approval is executing. */
export const beginFreeze = (draft: Draft): void => {
  const {
    state: { record },
    now,
  } = draft;
  const { cutover } = record;
  if (record.phase !== 'cut-over' || !cutover || cutover.backOut || cutover.frozenAt !== undefined) return;
  const go = gateOf(record, 'go-no-go')?.state;
  if (go !== 'executing' && go !== 'approved')
    backOut(draft, msg('run.approvalLapsed', { approvalState: go ?? 'missing' }));
  if (now < cutover.freezeAt || go !== 'executing') return;
  cutover.frozenAt = now;
  cutover.deadlineAt = now + record.terms.freezeMs;
  registerCompensations(cutover, 'freeze');
};

/** A signal that meets a continue-as-new makes the worker replay the history, which takes seconds for a large run. */
const freezeLeadMs = 60_000;

/** From shortly before the freeze until the smoke checks pass or a back-out begins. The freeze's deadline bounds it. */
export const isAroundDowntime = ({ cutover }: MigrationRecord, now: number): boolean =>
  cutover !== undefined &&
  now >= cutover.freezeAt - freezeLeadMs &&
  cutover.downtimeMs === undefined &&
  !cutover.backOut;

export const completeCutoverStep = ({ state: { record }, now, emit }: Draft, step: CutoverStep): void => {
  const { cutover } = record;
  if (!cutover) return;
  cutover.done.push(step);
  registerCompensations(cutover, nextCutoverStep(record));
  const data = { attempt: cutover.attempt };
  if (step === 'freeze') emit({ kind: 'frozen', data: { ...data, deadlineAt: cutover.deadlineAt ?? now } });
  if (step === 'verify-touched') for (const table of record.tables) table.state = 'sealed';
  if (step === 'flip') {
    cutover.flippedAt = now;
    emit({ kind: 'flipped', data });
  }
  if (step === 'smoke') {
    cutover.downtimeMs = now - (cutover.frozenAt ?? now);
    const startedAt = cutover.flippedAt ?? now;
    record.reverse = {
      startedAt,
      until: startedAt + record.terms.reverseWindowMs,
      applied: 0,
      caughtUp: false,
      carried: 0,
      held: 0,
      listed: 0,
    };
    emit({ kind: 'cut-over', data: { ...data, downtimeMs: cutover.downtimeMs } });
  }
};

export const backOut = ({ state: { record }, now, emit }: Draft, why: Text): void => {
  const { cutover } = record;
  if (!cutover || cutover.backOut) return;
  cutover.backOut = { ...toField('reason', ownReason(record, why)), at: now };
  emit({
    kind: 'back-out',
    reason: why.message,
    data: { attempt: cutover.attempt, undo: [...cutover.undo].reverse() },
  });
};

/** Completes a back-out once all compensations have run and the source is back in service. */
export const endBackOut = (draft: Draft): boolean => {
  const { record } = draft.state;
  const { cutover } = record;
  if (!cutover?.backOut || cutover.backOut.endedAt !== undefined || cutover.undo.length > 0) return false;
  cutover.backOut.endedAt = draft.now;
  if (cutover.frozenAt !== undefined) cutover.downtimeMs = draft.now - cutover.frozenAt;
  for (const table of record.tables) if (table.state === 'sealed') table.state = 'verified';
  const { reason } = cutover.backOut;
  draft.emit({
    kind: 'backed-out',
    reason,
    data: { attempt: cutover.attempt, downtimeMs: cutover.downtimeMs ?? 0 },
  });
  // An abort continues automatically. Otherwise a new attempt needs a retry and a new approval.
  if (!record.abort)
    block(draft, {
      step: 'cut-over',
      ...ownText(
        record,
        'reason',
        msg('run.cutoverCancelled', { why: asParam(fromField('reason', cutover.backOut)) }),
      ),
      waivable: false,
    });
  return true;
};
