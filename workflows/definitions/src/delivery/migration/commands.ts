/** Applies validated commands. */

import { blockedCleanUp } from '@perennial/domain/delivery/migration/run/abort/rules';
import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import { interruptionOf } from '@perennial/domain/platform/flow/interruption/rules';
import { asEvidence, english, fromField, msg } from '@perennial/messages/plain';
import { remember } from '../../platform/flow/command-ids.ts';
import { system } from '../../platform/flow/draft.ts';
import { beginExecution, gateOf, withdrawAll } from '../../platform/flow/gates.ts';
import { excludeTime } from '../../platform/flow/phase-clock.ts';
import { endRun, enterPhase } from './advance.ts';
import { catchUpBeforeRetry, forgetChecks } from './checks.ts';
import { backOut } from './cutover.ts';
import type { About, Draft } from './draft.ts';
import { editPlan } from './edit-plan.ts';
import { requestApproval } from './gates.ts';
import { ownReason } from './own-text.ts';
import { retriedBy } from './retried.ts';
import { beginRollback } from './rollback.ts';
import type { RiskRequest } from './state.ts';
import { passAccepted } from './step-results.ts';
import { queueTableAgain } from './tables.ts';
import { reloads, throttle } from './throttle.ts';

type Of<N extends MigrationCommand['name']> = Extract<MigrationCommand, { name: N }>;

const resume = ({ state: { record }, now }: Draft): void => {
  const run = record.phases.at(-1);
  if (run) excludeTime(run, Math.max(record.pausedAt ?? now, run.startedAt), now);
  for (const table of record.tables) if (table.state === 'copying') table.heardAt = now;
  delete record.pausedAt;
};

/** Starts the abort and clears all blockers. */
const beginAbort = (draft: Draft, about: About, reason: string, kept?: { keepsRows: true }): void => {
  const { record } = draft.state;
  record.abort = { at: about.at, by: about.actor, reason, ...kept };
  draft.emit({ ...about, kind: 'abort-called', reason, ...(kept && { data: { rows: 'kept' } }) });
  if (record.pausedAt !== undefined) resume(draft);
  record.blockers = [];
  delete record.isSignOffDue;
  withdrawAll(draft, english('withdrawn.runAborted', { reason }));
  if (record.phases.length === 0) endRun(draft, 'aborted');
  else if (record.phase === 'cut-over' || record.phase === 'smoke')
    backOut(draft, msg('run.aborted', { reason }));
};

/** Lets an abort end although one of its steps cannot succeed, as when the source is gone. */
const skipCleanUp = ({ state: { record }, emit }: Draft, about: About, reason: string): void => {
  const step = blockedCleanUp(record);
  if (!record.abort || !step) return;
  record.abort.skipped = [...(record.abort.skipped ?? []), step];
  record.blockers = record.blockers.filter((one) => one.step !== step);
  emit({ ...about, kind: 'abort-called', reason, data: { skipped: step } });
};

const retry = (draft: Draft, about: About, { body: { table, note } }: Of<'retry'>): void => {
  const { record } = draft.state;
  catchUpBeforeRetry(draft.state);
  // Users have worked on the new system meanwhile, so the old deadline must not switch them back.
  if (record.phase === 'smoke' && record.cutover && interruptionOf(record))
    record.cutover.deadlineAt = draft.now + record.terms.freezeMs;
  const gone = retriedBy(record, table);
  record.blockers = record.blockers.filter((b) => !gone.includes(b));
  const data = { steps: [...new Set(gone.map((b) => b.step))], ...(table === undefined ? {} : { table }) };
  draft.emit({ ...about, kind: 'retried', data, ...(note ? { reason: note } : {}) });
  if (table !== undefined && reloads.includes(record.phase)) {
    queueTableAgain(draft, table);
    forgetChecks(draft.state);
  }
  const asksAgain = gone.some((b) => b.step === 'approval' || b.step === 'cut-over');
  if (!asksAgain || record.abort) return;
  if (record.phase === 'approval') requestApproval(draft, 'load');
  if (record.phase === 'reconciliation') enterPhase(draft, 'reconciliation');
  if (record.phase !== 'go-no-go') return;
  if (record.terms.fullChecks && gone.some((b) => b.step === 'cut-over')) enterPhase(draft, 'delta');
  else requestApproval(draft, 'go-no-go');
};

const reload = (draft: Draft, about: About, { body: { reason, restart } }: Of<'reload'>): void => {
  const { record } = draft.state;
  if (!restart) {
    beginAbort(draft, about, reason, { keepsRows: true });
    return;
  }
  record.reloads = (record.reloads ?? 0) + 1;
  editPlan(draft, about, { ...restart, planVersion: record.planVersion + 1, reason });
};

const cutover = (draft: Draft, about: About, { actor }: Of<'cutover'>): void => {
  const { record } = draft.state;
  const freezeAt = Math.max(draft.now + record.terms.countdownMs, draft.state.quietUntil ?? 0);
  const attempt = (record.cutover?.attempt ?? 0) + 1;
  record.cutover = { attempt, calledAt: about.at, by: about.actor, freezeAt, done: [], undo: [] };
  draft.emit({ ...about, kind: 'cutover-called', data: { attempt, freezeAt } });
  const approval = gateOf(record, 'go-no-go');
  if (approval) beginExecution(draft, approval, actor);
  enterPhase(draft, 'cut-over');
};

const rollback = (draft: Draft, about: About, { body: { reason, causedBy } }: Of<'rollback'>): void => {
  const { record } = draft.state;
  const late = record.reverse?.closedAt !== undefined;
  const cause = causedBy && { causedBy };
  draft.emit({
    ...about,
    kind: 'rollback-called',
    reason,
    data: { late, ...cause, ...(draft.state.settlesLossFirst && { checksFirst: true }) },
  });
  if (record.pausedAt !== undefined) resume(draft);
  beginRollback(draft, { seq: record.seq, calledAt: about.at, by: about.actor, reason, late, ...cause });
};

export const handleCommand = (draft: Draft, command: MigrationCommand): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const { actor, requestId, receivedAt } = command;
  const at = Math.min(receivedAt, now);
  const about: About = { at, actor: { id: actor.id, kind: actor.kind }, requestId };
  remember(state, command);
  switch (command.name) {
    case 'start':
      emit({ ...about, kind: 'started' });
      enterPhase(draft, 'requirements');
      return;
    case 'pause':
      record.pausedAt = now;
      emit({ ...about, kind: 'paused', reason: command.body.reason });
      return;
    case 'resume':
      resume(draft);
      emit({ ...about, kind: 'resumed', ...(command.body.note ? { reason: command.body.note } : {}) });
      return;
    case 'throttle':
      throttle(draft, about, command.body);
      return;
    case 'abort':
      if (record.abort) skipCleanUp(draft, about, command.body.reason);
      else beginAbort(draft, about, command.body.reason);
      return;
    case 'retry':
      retry(draft, about, command);
      return;
    case 'accept-risk':
      state.risks.push(command);
      return;
    case 'edit-plan':
      editPlan(draft, about, command.body);
      return;
    case 'reload':
      reload(draft, about, command);
      return;
    case 'cutover':
      cutover(draft, about, command);
      return;
    case 'rollback':
      rollback(draft, about, command);
      return;
    case 'request-sign-off':
      delete record.isSignOffDue;
      emit({ ...about, kind: 'sign-off-requested' });
      if (state.asksUnchecked) requestApproval(draft, 'reconciliation');
      else state.isSignOffAsked = true;
      delete state.asksUnchecked;
      return;
    case 'finish-hypercare':
      record.finish = { at, by: about.actor };
      emit({
        ...about,
        kind: 'finish-called',
        ...(command.body.note ? { reason: command.body.note } : {}),
      });
      return;
    case 'add-issue':
      record.issues.push(command.body.ticket);
      emit({ ...about, kind: 'issue-added', data: { ticket: command.body.ticket } });
      return;
  }
};

const verdictOn = (draft: Draft, asked: RiskRequest, verdict: { by: string } | { refused: string }): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const { actor, requestId, body } = asked;
  const { table, finding, approval } = body;
  const data = { finding, approval, ...(table === undefined ? {} : { table }) };
  const about = { actor: { id: actor.id, kind: actor.kind }, requestId, data };
  const blocker = record.blockers.find((b) => b.finding === finding && b.table === table && b.waivable);
  if ('refused' in verdict || !blocker) {
    const reason = 'refused' in verdict ? verdict.refused : 'the finding is gone';
    state.refusedRisks = [...state.refusedRisks, { id: asked.id, reason }].slice(-16);
    emit({ ...about, kind: 'risk-refused', reason });
    return;
  }
  record.blockers = record.blockers.filter((b) => b !== blocker);
  record.risks.push({
    ...(table === undefined ? {} : { table }),
    finding,
    ...asEvidence(ownReason(record, fromField('reason', blocker))),
    signedBy: approval,
    by: verdict.by,
    at: now,
  });
  emit({ ...about, kind: 'risk-accepted' });
  passAccepted(draft, blocker.step, table);
};

export const handleRisk = (draft: Draft, id: string, verdict: { by: string } | { refused: string }): void => {
  const asked = draft.state.risks.find((r) => r.id === id);
  draft.state.risks = draft.state.risks.filter((r) => r.id !== id);
  if (asked) verdictOn(draft, asked, verdict);
};

/** Treats a Temporal cancellation as an abort, if one is still possible. */
export const handleCancellation = (draft: Draft): void => {
  const { record } = draft.state;
  if (record.abort || record.outcome !== undefined) return;
  if (record.phase === 'hypercare') {
    draft.emit({ kind: 'cancel-refused', reason: english('migration.phase.flipped') });
    return;
  }
  beginAbort(draft, { at: draft.now, actor: system }, english('run.cancelledInTemporal'));
};
