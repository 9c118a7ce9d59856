/** Step 5 of a ticket: checks of all three kinds, and the rollback if one fails. */

import type { Fix } from '@perennial/domain/desk/ticket/record/rules';
import { type CheckKind, checkKinds, workStateOf } from '@perennial/domain/desk/ticket/rules';
import { syncClocks } from './clocks.ts';
import { endHold } from './commands/resume.ts';
import type { Draft } from './draft.ts';
import { beginExecution } from './signal-approval.ts';
import type { AutomatedResult } from './state.ts';

/** The fix is applied, so verification begins. Automated checks start by themselves. */
export const beginVerifying = (draft: Draft, at: number): void => {
  const { record, wanted } = draft.state;
  if (!record.fix) return;
  record.state = 'verifying';
  record.fix.appliedAt = at;
  if (record.context.automatedChecks.length > 0) wanted.checks = { attempt: record.fix.attempt };
};

/** The kind has passed, and each of its automated checks has a result or was confirmed manually. */
const passed = (fix: Fix, kind: CheckKind): boolean => {
  const results = fix.checks.filter((c) => c.kind === kind);
  const byHand = results.some((c) => !c.automated && c.result === 'pass');
  return (
    byHand || (results.some((c) => c.result === 'pass') && !results.some((c) => c.result === 'inconclusive'))
  );
};

/** Kinds of check the fix still lacks. */
export const missingChecks = (fix: Fix | undefined): CheckKind[] =>
  checkKinds.filter((kind) => fix === undefined || !passed(fix, kind));

export const concludeChecks = (draft: Draft, at: number): void => {
  const { record, wanted } = draft.state;
  const { fix } = record;
  if (!fix) return;
  const failed = fix.checks.filter((c) => c.result === 'fail');
  if (failed.length > 0) {
    draft.emit({
      kind: 'check-failed',
      at,
      data: {
        attempt: fix.attempt,
        failed: failed.map((c) => ({ kind: c.kind, check: c.check ?? null, note: c.note ?? null })),
      },
    });
    beginRollback(draft, fix, at);
    return;
  }
  if (wanted.checks || missingChecks(fix).length > 0) return;
  record.state = 'resolved';
  record.milestones.resolvedAt = at;
  draft.emit({ kind: 'resolved', at, data: { attempt: fix.attempt, summary: fix.summary } });
  record.milestones.lastPublicUpdateAt = at;
  syncClocks(draft.state);
};

export const beginRollback = (draft: Draft, fix: Fix, at: number): void => {
  const { wanted } = draft.state;
  delete wanted.checks;
  if (fix.rollback === undefined) {
    backToWork(draft);
    return;
  }
  if ('step' in fix.rollback) {
    wanted.rollback = { attempt: fix.attempt, step: fix.rollback.step };
    return;
  }
  requestRollback(draft, fix.rollback.instructions, at);
};

const requestRollback = (draft: Draft, instructions: string, at: number): void => {
  draft.state.record.pendingRollback = { instructions, since: at };
  draft.emit({ kind: 'rollback-requested', at, data: { instructions } });
};

/** The change record described a fix that was rolled back. */
export const clearChangeRecord = ({ state }: Draft): void => {
  delete state.record.changeRecord;
  delete state.record.milestones.recordedAt;
};

export const backToWork = (draft: Draft): void => {
  const { record } = draft.state;
  delete record.pendingRollback;
  clearChangeRecord(draft);
  record.state = 'in-progress';
};

/** Handles the results of one attempt's automated checks. */
export const handleChecks = (draft: Draft, attempt: number, results: AutomatedResult[]): void => {
  const { record, wanted } = draft.state;
  const { fix } = record;
  if (wanted.checks?.attempt !== attempt || workStateOf(record) !== 'verifying' || !fix) return;
  endHold(draft, draft.now);
  delete wanted.checks;
  const at = draft.now;
  beginExecution(draft, draft.actor, at);
  fix.checks.push(...results.map((r) => ({ ...r, at, by: draft.actor.id, automated: true })));
  draft.emit({
    kind: 'checks-recorded',
    at,
    data: {
      attempt,
      checks: results.map(({ kind, result, check, evidence }) => ({
        kind,
        result,
        check: check ?? null,
        evidence: evidence ?? null,
      })),
    },
  });
  concludeChecks(draft, at);
};

/** Handles the result of the automated rollback. If it failed, a person takes over. */
export const handleRollback = (
  draft: Draft,
  attempt: number,
  outcome: { done: string } | { failed: string },
): void => {
  const { record, wanted } = draft.state;
  if (wanted.rollback?.attempt !== attempt || workStateOf(record) !== 'verifying') return;
  endHold(draft, draft.now);
  const { step } = wanted.rollback;
  delete wanted.rollback;
  if ('done' in outcome) {
    draft.emit({
      kind: 'rolled-back',
      at: draft.now,
      data: { attempt, step, automated: true, evidence: outcome.done },
    });
    backToWork(draft);
    return;
  }
  draft.emit({ kind: 'rollback-failed', at: draft.now, data: { attempt, step, error: outcome.failed } });
  requestRollback(draft, `Automated step ${step} failed; roll back by hand: ${outcome.failed}`, draft.now);
};
