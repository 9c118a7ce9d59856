/** Starts waves in order, handles their reports and rolls them back. */

import {
  pilotFinding,
  waveBlockerStep,
  waveFinding,
} from '@perennial/domain/delivery/upgrade/run/blockers/rules';
import {
  addCounts,
  noSites,
  type UpgradeRecord,
  type WaveRun,
} from '@perennial/domain/delivery/upgrade/run/rules';
import type { Blocker } from '@perennial/domain/platform/flow/rules';
import type { Coded } from '@perennial/messages/plain';
import { english, msg, toField } from '@perennial/messages/plain';
import type { WaveStatusReport } from '../wave/contract.ts';
import { block, type Draft, hasBegun, noteBlockedSites, send } from './draft.ts';
import type { WorkflowState } from './state.ts';
import { notePostponed } from './wave-clock.ts';

export const isFinished = ({ state }: WaveRun): boolean => state === 'done' || state === 'rolled-back';

const lacksPilot = ({ record, accepted, isUngated }: WorkflowState): boolean =>
  !isUngated &&
  record.sites.done === 0 &&
  !accepted.includes(pilotFinding) &&
  record.waves.some(hasBegun) &&
  record.waves.some((wave) => wave.state === 'planned');

/** A retry continues a wave whose workflow was lost. Any other continues only with its failed sites, or by an `accept`. */
export const waveBlocker = (
  state: WorkflowState,
  wave: number,
  reason: Coded<'reason'>,
): Omit<Blocker, 'since'> => {
  const step = waveBlockerStep(wave);
  if (reason.reason === english('upgrade.waveLost')) return { step, ...reason, waivable: false };
  return { step, finding: lacksPilot(state) ? pilotFinding : waveFinding(wave), ...reason, waivable: true };
};

export const continueWave = (draft: Draft, wave: WaveRun): void => {
  wave.state = 'running';
  delete wave.stopReason;
  send(draft, wave.number, { name: 'go-on' });
};

/** Starts the next wave after the previous one's soak, unless paused, blocked or rolling back. Only this lets a release reach a later wave. */
export const beginWave = (draft: Draft): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const next = record.waves.find((wave) => !isFinished(wave));
  if (next?.state !== 'planned' || !lacksPilot(state))
    record.blockers = record.blockers.filter(({ step }) => step !== pilotFinding);
  const isHeld = record.pausedAt !== undefined || record.blockers.length > 0 || record.rollback !== undefined;
  if (next?.state !== 'planned' || isHeld || record.phase !== 'rollout') return;
  if (now < (record.noticeUntil ?? 0)) return;
  if (lacksPilot(state)) {
    const reason = toField('reason', msg('upgrade.noPilotYet'));
    block(draft, { step: pilotFinding, finding: pilotFinding, ...reason, waivable: true });
    return;
  }
  Object.assign(next, { state: 'running', startedAt: now });
  emit({ kind: 'wave-begun', data: { wave: next.number, name: next.name, sites: next.sites.total } });
};

/** An interrupted soak keeps its original end. */
const finish = ({ now, emit }: Draft, wave: WaveRun): void => {
  wave.endedAt = now;
  if (wave.clock) wave.clock.endedAt = now;
  if (wave.soakMs > 0) wave.soakUntil ??= now + wave.soakMs;
  wave.state = (wave.soakUntil ?? now) > now ? 'soaking' : 'done';
  emit({ kind: 'wave-done', data: { wave: wave.number, ...wave.sites } });
};

const stop = (draft: Draft, wave: WaveRun, reason: string): void => {
  const { abort, rollback } = draft.state.record;
  Object.assign(wave, { state: 'stopped', stopReason: reason });
  draft.emit({ kind: 'wave-stopped', reason, data: { wave: wave.number, ...wave.sites } });
  if (!abort && !rollback) block(draft, waveBlocker(draft.state, wave.number, { reason }));
};

/** Reopens a wave when one of its sites is retried or rolled back. */
const reopen = ({ state: { record, isUngated } }: Draft, wave: WaveRun): void => {
  // Work after the wave's end is timed only per site.
  if (wave.state !== 'running' && wave.state !== 'stopped') delete wave.clock;
  if (wave.state === 'stopped' || (wave.state === 'rolled-back' && !isUngated))
    record.blockers = record.blockers.filter((b) => b.step !== waveBlockerStep(wave.number));
  wave.state = 'running';
  delete wave.stopReason;
};

/** A site that keeps the new version may depend on earlier waves, so a person decides how to continue. */
const stopRollback = (draft: Draft, { number, kept }: WaveStatusReport): void => {
  const { state } = draft;
  const { rollback } = state.record;
  if (!kept || !rollback || state.turning !== number) return;
  if (kept.order !== undefined && kept.order !== state.rollbackOrder) return;
  delete state.record.rollback;
  delete state.turning;
  block(draft, {
    step: 'rollback',
    ...toField('reason', msg('site.keptInWave', { sites: kept.sites })),
    waivable: false,
  });
};

export const handleWaveReport = (draft: Draft, report: WaveStatusReport): void => {
  const { state, emit } = draft;
  const { record } = state;
  const wave = record.waves.find(({ number }) => number === report.number);
  if (!wave) return;
  // Another upgraded site restarts the soak, unless it was postponed and later waves do not wait for it.
  if (report.sites.done > wave.sites.done && (!wave.postponed || lacksPilot(state))) delete wave.soakUntil;
  wave.sites = report.sites;
  record.sites = record.waves.reduce((sum, { sites }) => addCounts(sum, sites), noSites);
  state.reflush = true;
  noteBlockedSites(draft, report.number, report.blocked);
  state.offlineSites = { ...state.offlineSites, [report.number]: report.offline ?? [] };
  state.siteTasks = { ...state.siteTasks, [report.number]: report.tasks ?? [] };
  if (report.stoppedBy) state.stoppedBy = { ...state.stoppedBy, [report.number]: report.stoppedBy };
  if (record.outcome !== undefined) return;
  notePostponed(draft, wave, report.postponed);
  stopRollback(draft, report);
  const { reason = english('upgrade.tooManyFailures') } = report;
  const isOver = wave.state === 'done' || wave.state === 'soaking';
  switch (report.state) {
    case 'rolled-back':
      if (wave.state === 'rolled-back') return;
      Object.assign(wave, { state: 'rolled-back', endedAt: draft.now });
      emit({ kind: 'wave-rolled-back', data: { wave: wave.number, ...report.sites } });
      return;
    case 'stopped':
      if (wave.state !== 'stopped') stop(draft, wave, reason);
      return;
    case 'running':
      reopen(draft, wave);
      return;
    case 'done':
      if (isOver) return;
      reopen(draft, wave);
      finish(draft, wave);
      return;
  }
};

/** In reverse order, since later waves may depend on earlier ones. */
export const waveToRollBack = ({ rollback, waves }: UpgradeRecord): WaveRun | undefined =>
  waves
    .filter(hasBegun)
    .findLast(({ number, state }) => state !== 'rolled-back' && (rollback?.wave ?? number) === number);

/** Returns true when no wave is left to roll back. */
export const rollBackNext = (draft: Draft): boolean => {
  const { state } = draft;
  const { rollback } = state.record;
  if (!rollback) return false;
  const next = waveToRollBack(state.record);
  if (!next) return true;
  if (state.turning === next.number) return false;
  state.turning = next.number;
  next.state = 'running';
  delete next.clock;
  delete next.stopReason;
  const { now, by, reason, causedBy } = rollback;
  state.rollbackOrder = state.count;
  send(draft, next.number, {
    name: 'rollback',
    now,
    by,
    reason,
    order: state.rollbackOrder,
    ...(causedBy && { causedBy }),
  });
  return false;
};
