/** Handles the results of steps, the rehearsal and approvals. */

import { rehearsalGates } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { waveBlockerStep } from '@perennial/domain/delivery/upgrade/run/blockers/rules';
import type { UpgradeGate, UpgradePhase } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import { noSites, type StagingState, type WaveRun } from '@perennial/domain/delivery/upgrade/run/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { asReason, msg, type Text, toField } from '@perennial/messages/plain';
import type { Outcome } from '../../platform/approval/contract.ts';
import * as gates from '../../platform/flow/gates.ts';
import { excludeTime } from '../../platform/flow/phase-clock.ts';
import type { SiteStatusReport } from '../site-upgrade/contract.ts';
import { nextStep } from './advance.ts';
import { block, type Draft, hasBegun, noteBlockedSites } from './draft.ts';
import { beginRehearsal } from './rehearsal.ts';
import type { StepAnswer, StepName, WorkflowState } from './state.ts';

export const stepKey = ({ epoch }: WorkflowState, step: StepName): string => `${epoch} ${step}`;

const current = (state: WorkflowState, key: string): StepName | undefined => {
  const step = nextStep(state);
  return step !== undefined && stepKey(state, step) === key ? step : undefined;
};

const setStaging = ({ state }: Draft, staging: StagingState): void => {
  state.record.staging = staging;
  state.reflush = true;
};

const passStep = (draft: Draft, step: StepName, answer: StepAnswer): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  state.done.push(step);
  if (step === 'planSites') {
    const planned = (answer.waves ?? []).map(({ sites, ...terms }) => ({
      ...terms,
      sites: { ...noSites, total: sites, open: sites },
      state: 'planned' as const,
    }));
    record.waves = [...record.waves.filter(hasBegun), ...planned];
    const total = record.waves.reduce((sum, { sites }) => sum + sites.total, 0);
    record.sites = { ...record.sites, total, open: total - (record.sites.total - record.sites.open) };
  }
  if (step === 'checkStaging') setStaging(draft, answer.follows ? 'following' : 'stays');
  if (step === 'removeScratch') delete state.scratchCopy;
  if (step === 'judgeRehearsal' && record.terms.rehearsalGate !== 'waiver') {
    const { rehearsedMs = 0 } = answer;
    record.rehearsedMs = rehearsedMs;
    emit({ kind: 'rehearsed', data: { ms: rehearsedMs } });
  }
  if (step === 'giveNotice') {
    const { until = now, rolloutMs } = answer;
    if (rolloutMs !== undefined) record.terms.plannedMs.rollout = rolloutMs;
    record.noticeUntil = until;
    const run = record.phases.at(-1);
    // The notice period does not count against the phase.
    if (run) excludeTime(run, now, Math.max(now, until));
    emit({ kind: 'notice-given', data: { until } });
  }
};

const hasSitesLeft = ({ sites }: WaveRun): boolean => sites.done < sites.total;

export const handleResult = (draft: Draft, key: string, answer: StepAnswer): void => {
  const step = current(draft.state, key);
  if (!step) return;
  const { findings, ...found } = answer;
  const accepted = draft.state.accepted.filter((id) => findings.some((f) => f.id === id));
  const open = findings.filter(({ id }) => !accepted.includes(id));
  // A plan without new waves is valid if there are sites to retry.
  const hasNoSites = (answer.waves ?? []).length === 0 && !draft.state.record.waves.some(hasSitesLeft);
  if (step === 'planSites' && open.length === 0 && hasNoSites) {
    block(draft, { step, ...toField('reason', msg('upgrade.noSiteLeft')), waivable: false });
    return;
  }
  for (const { id, verdict, waivable, ...finding } of open)
    block(draft, { step, finding: id, verdict, ...asReason(finding), waivable });
  if (open.length === 0) passStep(draft, step, { findings, ...found });
};

export const handleFailure = (draft: Draft, key: string, reason: Text): void => {
  const step = current(draft.state, key);
  if (step) block(draft, { step, ...toField('reason', reason), waivable: false });
};

/** Only notes the rehearsal's end. `judgeRehearsal` evaluates the stored result. */
export const handleSiteReport = (draft: Draft, { status, blocked, task }: SiteStatusReport): void => {
  const { state } = draft;
  noteBlockedSites(draft, 0, blocked && [blocked]);
  state.siteTasks = { ...state.siteTasks, 0: task ? [task] : [] };
  const ends: SiteStatusReport['status'][] = ['done', 'rolled-back', 'skipped', 'failed'];
  if (state.rehearsal === 'running' && ends.includes(status)) state.rehearsal = 'ended';
  if (state.record.staging === 'following' && ends.includes(status)) setStaging(draft, 'ended');
};

export const handleLostChild = (draft: Draft, wave: number, reason: Text): void => {
  const { state } = draft;
  if (wave !== 0)
    block(draft, { step: waveBlockerStep(wave), ...toField('reason', reason), waivable: false });
  else if (state.record.staging === 'following') setStaging(draft, 'ended');
  else if (state.rehearsal === 'running') {
    state.rehearsal = 'ended';
    block(draft, { step: 'judgeRehearsal', ...toField('reason', reason), waivable: false });
  }
};

const refuse = (draft: Draft, reason: Text): void => {
  const { record } = draft.state;
  if (!record.abort && record.outcome === undefined)
    block(draft, {
      step: 'approval',
      ...toField('reason', msg('upgrade.retryApproval', { why: reason })),
      waivable: false,
    });
};

export const handleApprovalOpened = (draft: Draft, asked: { no: string; failed?: string }): void => {
  if (gates.handleApprovalOpened<UpgradeGate>(draft, asked))
    refuse(draft, msg('run.approvalNotOpened', { no: asked.no, detail: asked.failed ?? '' }));
};

export const handleOutcome = (draft: Draft, outcome: Outcome): void => {
  const approval = gates.handleOutcome<UpgradeGate>(draft, outcome);
  if (!approval) return;
  const { no, state } = approval;
  if (state === 'rejected' || state === 'expired')
    refuse(draft, msg('risk.state', { no, approvalState: state }));
  if (state === 'approved' && rehearsalGates.some((gate) => gate === approval.gate)) {
    // The customer's policy has no execution step.
    approval.state = 'executing';
    if (approval.gate === 'scratch') beginRehearsal(draft);
  } else if (state === 'approved') gates.beginExecution<UpgradeGate>(draft, approval, systemActor);
};

/** Phases that change no site except the rehearsal site. */
export const beforeRollout: readonly UpgradePhase[] = ['impact', 'rehearsal', 'approval', 'notice'];
