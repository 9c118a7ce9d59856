/** A rollback that may discard users' writes is held until they are counted and, unless there are none, signed for. */

import {
  heldStep,
  type Loss,
  losesData,
  lossGatePrefix,
  lossPolicyId,
} from '@perennial/domain/delivery/upgrade/loss/rules';
import {
  type HeldRollback,
  isRollingBack,
  type ManualTask,
  type SiteRollback,
  type SiteUpgrade,
  writtenSince,
} from '@perennial/domain/delivery/upgrade/site/rules';
import { isChangedByHand } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { interruptionOf } from '@perennial/domain/platform/flow/interruption/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { english, fromField, msg, type Text, toField } from '@perennial/messages/plain';
import type { Outcome } from '../../platform/approval/contract.ts';
import type { ApprovalOpened } from '../../platform/flow/approvals.ts';
import { shortReason } from '../../platform/flow/draft.ts';
import * as gates from '../../platform/flow/gates.ts';
import type { Answered } from '../../platform/flow/work-tracker.ts';
import { restoresData, upgradeActions } from './actions.ts';
import { block, type Draft } from './draft.ts';
import { type EventMeta, end } from './end.ts';
import { hasReopened, type RollbackRequest, startRollback } from './rollback.ts';
import type { WorkflowState } from './state.ts';

/** Presents the site's state in the shape that `flow/gates` works on. */
export const atGate = <T>({ state, now, emit }: Draft, work: (gate: gates.GateDraft<string>) => T): T => {
  state.record.approvals ??= [];
  const { upgrade: no, planHash, approvals } = state.record;
  const gated = { record: { no, planHash, planVersion: 1, approvals }, asking: [], tell: [], ...state.gate };
  const result = work({ state: gated, now, emit });
  state.gate = { asking: gated.asking, tell: gated.tell };
  return result;
};

const mayHaveWritten = (state: WorkflowState): boolean => {
  const { record, terms } = state;
  const isNeverOffline = !terms.drain && !terms.stop;
  // People may have put the site back in service without the workflow's knowledge.
  const wasUnattended =
    state.wasUnattended || record.outcome === 'failed' || interruptionOf(record) !== undefined;
  return record.downSince === undefined || hasReopened(state) || isNeverOffline || wasUnattended;
};

const discardsWrites = ({ record, terms }: WorkflowState): boolean =>
  terms.guarded === true &&
  record.wave > 0 &&
  (restoresData(terms, record.begun) || record.undoMayLose === true || isChangedByHand(terms, record.begun));

/** Identifies the count that is due. A running step ends first. */
export const countKey = ({ record: { heldRollback }, current, epoch }: WorkflowState): string | undefined =>
  heldRollback && !heldRollback.loss && !current ? `${epoch} loss` : undefined;

export const awaitsSignatures = ({ heldRollback, approvals = [] }: SiteUpgrade): boolean =>
  approvals.some(
    ({ no, state }) => no === heldRollback?.approval && (state === 'pending' || state === 'approved'),
  );

const unblock = ({ state: { record } }: Draft): void => {
  record.blockers = record.blockers.filter(({ step }) => step !== heldStep);
};

const blockFor = (draft: Draft, reason: Text): void => {
  unblock(draft);
  block(draft, { step: heldStep, ...toField('reason', reason), waivable: false });
};

const hold = (draft: Draft, request: RollbackRequest): void => {
  const { cause, causedBy, reason, by, now: atOnce = false, requestId } = request;
  const { state, now, emit } = draft;
  const { record } = state;
  const after = record.outcome ?? record.heldRollback?.after;
  record.heldRollback = {
    cause,
    ...(causedBy && { causedBy }),
    ...shortReason(toField('reason', fromField('reason', request))),
    calledAt: now,
    ...(by && { by }),
    now: atOnce || record.downSince !== undefined,
    ...(after && { after }),
  };
  if (record.outcome) record.attempt += 1;
  state.epoch += 1;
  delete record.outcome;
  delete state.asking;
  unblock(draft);
  emit({
    kind: 'rollback-held',
    reason,
    data: { cause },
    ...(by && { actor: by }),
    ...(requestId && { requestId }),
  });
};

/** Asks the person to stop. The rollback is requested again when they have reported. */
const recall = ({ emit }: Draft, task: ManualTask, { requestId, ...request }: RollbackRequest): void => {
  if (task.rollback) return;
  const { reason, by } = request;
  task.rollback = request;
  emit({
    kind: 'task-recalled',
    reason,
    data: { step: task.action, role: task.role },
    ...(by && { actor: by }),
    ...(requestId && { requestId }),
  });
};

export const requestRollback = (draft: Draft, request: RollbackRequest): void => {
  const { state } = draft;
  const { heldRollback, task } = state.record;
  delete state.kept;
  if (task) recall(draft, task, request);
  else if (heldRollback && (!heldRollback.loss || awaitsSignatures(state.record))) {
    heldRollback.now ||= request.now === true;
    state.reflush = true;
  } else if (heldRollback || (discardsWrites(state) && mayHaveWritten(state))) hold(draft, request);
  else startRollback(draft, request);
};

const release = (draft: Draft, held: HeldRollback): void => {
  const { state } = draft;
  state.beforeRollback = { done: state.done, ...(held.after && { outcome: held.after }) };
  delete state.record.heldRollback;
  startRollback(draft, { ...held, guard: held.approval ? 'backup' : 'count' });
};

const decide = (draft: Draft, loss: Loss): void => {
  const { heldRollback: held, site } = draft.state.record;
  if (!held) return;
  if (!losesData(loss)) {
    release(draft, held);
    return;
  }
  held.loss = loss;
  held.approval = atGate(draft, (gate) =>
    gates.requestApproval(gate, `${lossGatePrefix}${site}`, lossPolicyId),
  );
  blockFor(draft, msg('site.lossUnsigned', { no: held.approval }));
};

export const handleCount = (draft: Draft, result: Answered<{ loss: Loss }>): void => {
  const { state, now } = draft;
  if (result.key !== countKey(state)) return;
  if (result.type === 'answered') decide(draft, result.answer.loss);
  else
    decide(draft, {
      since: writtenSince(state.record),
      countedAt: now,
      tables: [],
      unknown: [english('site.lossNotCounted', { detail: result.reason })],
    });
};

export const handleApprovalOpened = (draft: Draft, opened: ApprovalOpened): void => {
  if (atGate(draft, (gate) => gates.handleApprovalOpened(gate, opened)))
    blockFor(draft, msg('run.approvalNotOpened', { no: opened.no, detail: opened.failed ?? '' }));
};

export const handleOutcome = (draft: Draft, outcome: Outcome): void => {
  const approval = atGate(draft, (gate) => gates.handleOutcome(gate, outcome));
  const held = draft.state.record.heldRollback;
  if (!approval || held?.approval !== approval.no) return;
  if (approval.state === 'approved')
    atGate(draft, (gate) => gates.beginExecution(gate, approval, systemActor));
  else if (approval.state === 'executing') release(draft, held);
  else if (approval.state !== 'pending') blockFor(draft, msg('site.lossNotAccepted', { no: approval.no }));
};

/** The site stays on the new version. */
export const withdrawRollback = (draft: Draft, about: EventMeta): void => {
  const { state, emit } = draft;
  const { heldRollback, rollback } = state.record;
  emit({ ...about, kind: 'rollback-withdrawn' });
  state.kept = true;
  if (heldRollback) {
    atGate(draft, (gate) => gates.withdrawAll(gate, about.reason ?? english('site.rollbackWithdrawn')));
    delete state.record.heldRollback;
    unblock(draft);
    if (heldRollback.after) end(draft, heldRollback.after, about);
  } else if (rollback) {
    rollback.reopening = 'withdraw';
    state.record.blockers = [];
    delete state.asking;
  }
};

/** Forgets a rollback that has undone nothing, once users are back. */
export const endReopening = (draft: Draft, rollback: SiteRollback): void => {
  const { state, now } = draft;
  const { record, terms, beforeRollback } = state;
  const stage = record.stages.at(-1);
  if (stage) stage.endedAt ??= now;
  state.done =
    beforeRollback?.done ?? upgradeActions(terms).flatMap(({ name, does }) => (does === 'watch' ? [] : name));
  record.attempt += 1;
  delete record.rollback;
  delete state.beforeRollback;
  if (rollback.reopening === 'withdraw') {
    if (beforeRollback?.outcome) end(draft, beforeRollback.outcome);
    return;
  }
  if (beforeRollback?.outcome) record.outcome = beforeRollback.outcome;
  hold(draft, rollback);
  if (rollback.loss) decide(draft, rollback.loss);
};

/** Guards a rollback that an earlier release began, unless the snapshot is being restored already. */
export const guardEarlierRollback = (draft: Draft): void => {
  const { state } = draft;
  const { record, terms } = state;
  const { rollback } = record;
  if (!rollback?.fromService || rollback.guard || !isRollingBack(record) || !discardsWrites(state)) return;
  const undone = record.steps.filter(
    ({ id, stage, at }) => stage === 'rollback' && at >= rollback.calledAt && id !== terms.drain?.id,
  );
  if (undone.some(({ id }) => id === terms.snapshot?.id)) return;
  if (record.downSince === undefined) endReopening(draft, rollback);
  // Users cannot return to a site that is half rolled back, so their writes can only be saved.
  else rollback.guard = undone.length > 0 ? 'backup' : 'count';
};
