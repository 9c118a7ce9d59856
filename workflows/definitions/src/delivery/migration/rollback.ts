/**
 * Rollback after switchover. Until users are switched back, any failure cancels it and they stay on the new
 * system.
 */

import type { MigrationRecord, Rollback } from '@perennial/domain/delivery/migration/run/rules';
import { rollbackSteps } from '@perennial/domain/delivery/migration/run/rules';
import { asParam, fromField, msg, type Text, toField } from '@perennial/messages/plain';
import { shortReason } from '../../platform/flow/draft.ts';
import { block, type Draft } from './draft.ts';
import { requestApproval } from './gates.ts';
import { nextRollbackStep } from './hypercare.ts';
import { ownReason, ownText } from './own-text.ts';
import { addReverse } from './rounds.ts';

export const beginRollback = (
  draft: Draft,
  about: Pick<Rollback, 'seq' | 'calledAt' | 'by' | 'reason' | 'late' | 'causedBy'>,
): void => {
  const { record } = draft.state;
  // Hypercare blockers do not block a rollback.
  record.blockers = [];
  const approval = about.late ? requestApproval(draft, 'rollback-late') : undefined;
  record.rollback = { ...about, done: [], ...(approval === undefined ? {} : { approval }) };
};

/** After the comparison, a failed step may already have switched users back, so only an expired freeze cancels the rollback. */
export const mayCancelRollback = ({ rollback }: MigrationRecord): boolean =>
  rollback !== undefined &&
  rollback.off === undefined &&
  !rollback.interrupted &&
  !rollback.done.includes('verify-reverse');

/** Cancels the rollback. The caller adds blockers for any findings. */
export const cancelRollback = (draft: Draft, why: Text): void => {
  const { state, now } = draft;
  const { rollback } = state.record;
  if (!rollback || rollback.off) return;
  rollback.off = { ...shortReason(toField('reason', ownReason(state.record, why))), at: now };
  if (rollback.frozenAt === undefined) endRollbackCancellation(draft);
};

/** Completes the cancellation: the new system is back in service and capture continues. */
export const endRollbackCancellation = (draft: Draft): void => {
  const { state, now, emit } = draft;
  const { rollback } = state.record;
  if (!rollback?.off) return;
  const { off, frozenAt, done, late } = rollback;
  const isUnannounced = state.settlesLossFirst && !late && frozenAt === undefined;
  delete state.record.rollback;
  emit({
    kind: 'rollback-called-off',
    reason: off.reason,
    data: {
      after: done.at(-1) ?? '',
      downtimeMs: frozenAt === undefined ? 0 : now - frozenAt,
      ...(isUnannounced && { isUnannounced }),
    },
  });
  block(draft, {
    step: 'rollback',
    ...ownText(
      state.record,
      'reason',
      msg('run.rollbackCancelled', { why: asParam(fromField('reason', off)) }),
    ),
    waivable: false,
  });
};

/** A rollback that has switched users back is completed. Any other is cancelled, and they stay on the new system. */
export const resolveInterruptedRollback = (draft: Draft, isSwitchedBack: boolean): void => {
  const { rollback } = draft.state.record;
  if (!rollback) return;
  delete rollback.interrupted;
  // The freeze may have begun without the store's knowledge.
  rollback.frozenAt ??= rollback.calledAt;
  if (!isSwitchedBack) cancelRollback(draft, msg('run.workflowLost'));
  else if (!rollback.done.includes('unflip'))
    rollback.done = rollbackSteps.slice(0, rollbackSteps.indexOf('unfreeze'));
};

export const completeRollbackStep = (draft: Draft, counts: Record<string, number>): void => {
  const { state, now } = draft;
  const { record } = state;
  const { rollback, reverse, delta } = record;
  const step = nextRollbackStep(record);
  if (!rollback || step === undefined) return;
  rollback.done.push(step);
  switch (step) {
    case 'carry-back':
    case 'apply-reverse':
      addReverse(draft, counts);
      return;
    case 'check-held':
      rollback.frozenAt = now;
      rollback.deadlineAt = now + record.terms.freezeMs;
      if (state.settlesLossFirst && !rollback.late) draft.emit({ kind: 'rollback-begun' });
      return;
    case 'unfreeze':
      rollback.downtimeMs = now - (rollback.frozenAt ?? now);
      return;
    case 'stop-reverse':
      if (reverse) reverse.stoppedAt = now;
      return;
    case 'stop-delta':
      if (delta) delta.stoppedAt = now;
      return;
    case 'freeze-target':
    case 'verify-reverse':
    case 'unflip':
      return;
  }
};
