/** Phase transitions. A phase ends when its steps have passed and it has no blockers. */

import {
  type UpgradeGate,
  type UpgradePhase,
  upgradeGates,
  upgradePhases,
} from '@perennial/domain/delivery/upgrade/run/phases/rules';
import {
  isSigned,
  type UpgradeOutcome,
  type UpgradeRecord,
} from '@perennial/domain/delivery/upgrade/run/rules';
import { beginPhase } from '@perennial/domain/platform/flow/phase-clock/rules';
import { msg, toField } from '@perennial/messages/plain';
import { gateOf, requestApproval } from '../../platform/flow/gates.ts';
import { block, type Draft, hasBegun, send, sendAll } from './draft.ts';
import { beginRehearsal } from './rehearsal.ts';
import type { StepName, WorkflowState } from './state.ts';
import { beginWave, isFinished, rollBackNext, waveBlocker } from './waves.ts';

/** Each phase's automatic steps, in order. */
const stepsOf: Record<UpgradePhase, StepName[]> = {
  impact: ['planSites'],
  rehearsal: ['judgeRehearsal'],
  approval: [],
  notice: ['giveNotice'],
  rollout: [],
  review: ['reviewUpgrade'],
};

export const nextStep = ({ record, done, rehearsal, scratchCopy }: WorkflowState): StepName | undefined => {
  const { phase, phases, outcome, abort, rollback, blockers } = record;
  if (scratchCopy && rehearsal === 'ended')
    return blockers.some(({ step }) => step === 'removeScratch') ? undefined : 'removeScratch';
  if (phases.length === 0 || outcome !== undefined || abort || rollback || blockers.length > 0)
    return undefined;
  if (phase === 'rehearsal' && rehearsal !== 'ended') return undefined;
  const isRolledOut = (phase === 'rollout' || phase === 'review') && record.waves.every(isFinished);
  if (record.staging === 'pending' && isRolledOut && record.sites.done > 0) return 'checkStaging';
  if (record.staging === 'following' && phase === 'review') return undefined;
  return stepsOf[phase].find((step) => !done.includes(step));
};

export const requestApprovals = (draft: Draft): void => {
  const { policies } = draft.state.record.terms;
  for (const gate of upgradeGates) {
    const policy = policies[gate];
    const last = gateOf<UpgradeGate>(draft.state.record, gate);
    const isVoid = last && (last.replaced || ['rejected', 'expired', 'withdrawn'].includes(last.state));
    const isCurrent = last?.planHash === draft.state.record.planHash && !isVoid;
    if (policy !== undefined && !isCurrent) requestApproval<UpgradeGate>(draft, gate, policy);
  }
};

export const enterPhase = (draft: Draft, phase: UpgradePhase): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const run = record.phases.at(-1);
  if (run && run.endedAt === undefined) run.endedAt = now;
  record.phase = phase;
  record.phases.push(beginPhase(record.terms, phase, now));
  state.epoch += 1;
  state.done = [];
  emit({ kind: 'phase-entered', data: { phase } });
  if (phase === 'rehearsal') beginRehearsal(draft);
  if (phase === 'approval') requestApprovals(draft);
  // A wave stopped under the previous plan still needs a person's decision.
  if (phase === 'rollout')
    for (const { number, state: of, stopReason = '' } of record.waves)
      if (of === 'stopped') block(draft, waveBlocker(state, number, { reason: stopReason }));
};

const isPhaseComplete = ({ state, now }: Draft): boolean => {
  const { record, done } = state;
  if (stepsOf[record.phase].some((step) => !done.includes(step))) return false;
  switch (record.phase) {
    case 'approval':
      return isSigned(record);
    case 'notice':
      return now >= (record.noticeUntil ?? Number.POSITIVE_INFINITY);
    case 'rollout':
      return record.waves.every((wave) => isFinished(wave) && !wave.postponed?.length);
    default:
      return true;
  }
};

/** The rehearsal is not repeated once a wave has begun. */
const phaseAfter = ({ phase, waves }: UpgradeRecord): UpgradePhase | undefined => {
  const next = upgradePhases[upgradePhases.indexOf(phase) + 1];
  return next === 'rehearsal' && waves.some(hasBegun) ? 'approval' : next;
};

export const endRun = (draft: Draft, outcome: UpgradeOutcome): void => {
  const { record } = draft.state;
  const run = record.phases.at(-1);
  if (run && run.endedAt === undefined) run.endedAt = draft.now;
  record.outcome = outcome;
  record.blockers = [];
  draft.emit({ kind: outcome });
  sendAll(draft, { name: 'close' });
};

const advanceRollback = (draft: Draft): boolean => {
  const { state } = draft;
  const { record } = state;
  if (!record.rollback || !rollBackNext(draft)) return false;
  const { wave, by, reason, now } = record.rollback;
  delete state.turning;
  if (wave === undefined) {
    if (record.staging === 'following' || record.staging === 'ended')
      send(draft, 0, { name: 'rollback', by, reason, now });
    endRun(draft, 'rolled-back');
    return true;
  }
  delete record.rollback;
  block(draft, waveBlocker(state, wave, toField('reason', msg('upgrade.waveRolledBack'))));
  return true;
};

const isQuiescent = ({ record, rehearsal, scratchCopy }: WorkflowState): boolean =>
  !scratchCopy &&
  rehearsal !== 'running' &&
  record.staging !== 'following' &&
  record.waves.filter(hasBegun).every(({ sites }) => sites.open === 0);

/** Returns whether another transition may follow. */
const step = (draft: Draft): boolean => {
  const { state } = draft;
  const { record } = state;
  if (record.outcome !== undefined || record.phases.length === 0) return false;
  if (record.abort) {
    if (isQuiescent(state)) endRun(draft, 'aborted');
    return false;
  }
  if (record.rollback) return advanceRollback(draft);
  beginWave(draft);
  if (record.blockers.length > 0 || record.pausedAt !== undefined || !isPhaseComplete(draft)) return false;
  const next = phaseAfter(record);
  if (next === undefined) endRun(draft, 'closed');
  else enterPhase(draft, next);
  return next !== undefined;
};

const runState = ({ outcome, phases, pausedAt, blockers }: UpgradeRecord): UpgradeRecord['state'] => {
  if (outcome !== undefined) return outcome;
  if (phases.length === 0) return 'ready';
  if (pausedAt !== undefined) return 'paused';
  return blockers.length > 0 ? 'blocked' : 'running';
};

export const advance = (draft: Draft): void => {
  while (step(draft));
  const { record } = draft.state;
  record.state = runState(record);
};
