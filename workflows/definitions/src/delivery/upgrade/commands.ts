/** Applies validated commands. */

import { isAboutSites, waveBlockerStep } from '@perennial/domain/delivery/upgrade/run/blockers/rules';
import type { UpgradeCommand } from '@perennial/domain/delivery/upgrade/run/commands/rules';
import type { UpgradeGate } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import type { UpgradeEvent } from '@perennial/domain/delivery/upgrade/run/rules';
import { interruptedStep } from '@perennial/domain/platform/flow/interruption/rules';
import { english } from '@perennial/messages/plain';
import { remember } from '../../platform/flow/command-ids.ts';
import { system } from '../../platform/flow/draft.ts';
import { voidAll, withdrawAll } from '../../platform/flow/gates.ts';
import { excludeTime } from '../../platform/flow/phase-clock.ts';
import { endRun, enterPhase, requestApprovals } from './advance.ts';
import { type Draft, hasBegun, send, sendAll } from './draft.ts';
import { beginRehearsal } from './rehearsal.ts';
import { beforeRollout } from './results.ts';
import { excludePause } from './wave-clock.ts';
import { continueWave } from './waves.ts';

type EventMeta = Pick<UpgradeEvent, 'at' | 'actor' | 'requestId'>;
type Of<N extends UpgradeCommand['name']> = Extract<UpgradeCommand, { name: N }>;

const resume = (draft: Draft): void => {
  const { record } = draft.state;
  const run = record.phases.at(-1);
  const from = record.pausedAt ?? draft.now;
  if (run) excludeTime(run, Math.max(from, run.startedAt), draft.now);
  excludePause(record.waves, from, draft.now);
  delete record.pausedAt;
  sendAll(draft, { name: 'resume' });
};

const requestAbort = (draft: Draft, about: EventMeta, reason: string): void => {
  const { record } = draft.state;
  record.abort = { at: about.at, by: about.actor, reason };
  draft.emit({ ...about, kind: 'abort-called', reason });
  if (record.pausedAt !== undefined) resume(draft);
  record.blockers = [];
  delete record.rollback;
  withdrawAll<UpgradeGate>(draft, `the upgrade is called off: ${reason}`);
  if (record.phases.length === 0) endRun(draft, 'aborted');
  else sendAll(draft, { name: 'abort', reason, by: about.actor });
};

/** Stopped waves wait until an edited plan reaches the rollout. */
const continueUnblockedWaves = (draft: Draft): void => {
  const { phase, waves, blockers } = draft.state.record;
  if (beforeRollout.includes(phase)) return;
  for (const wave of waves.filter(({ state }) => state === 'stopped'))
    if (!blockers.some(({ step }) => step === waveBlockerStep(wave.number))) continueWave(draft, wave);
};

/** Restarts a rehearsal, step or approval, and continues interrupted waves. Failed sites get commands of their own. */
const retry = (draft: Draft, about: EventMeta, note: string | undefined): void => {
  const { state, emit } = draft;
  const { record } = state;
  const kept = state.isUngated ? [] : record.blockers.filter(isAboutSites);
  const steps = record.blockers.filter((one) => !kept.includes(one)).map(({ step }) => step);
  record.blockers = kept;
  state.epoch += 1;
  continueUnblockedWaves(draft);
  if (record.phase === 'rehearsal' && state.rehearsal !== 'running' && !state.scratchCopy)
    beginRehearsal(draft);
  else if (
    (state.rehearsal === 'running' || record.staging === 'following') &&
    steps.includes(interruptedStep)
  )
    send(draft, 0, { name: 'go-on' });
  if (record.phase === 'approval') requestApprovals(draft);
  emit({ ...about, kind: 'retried', data: { steps }, ...(note ? { reason: note } : {}) });
};

const accept = (draft: Draft, about: EventMeta, { body }: Of<'accept'>): void => {
  const { state, emit } = draft;
  const { finding, reason } = body;
  const { record } = state;
  const evidence = record.blockers.find((b) => b.finding === finding)?.reason ?? '';
  record.blockers = record.blockers.filter((b) => b.finding !== finding);
  state.accepted.push(finding);
  if (isAboutSites({ finding })) continueUnblockedWaves(draft);
  // Re-runs the step with the finding accepted.
  state.epoch += 1;
  emit({ ...about, kind: 'accepted', reason, data: { finding, evidence } });
};

const replan = (draft: Draft, about: EventMeta, { body }: Of<'replan'>): void => {
  const { state, emit } = draft;
  const { record } = state;
  const { planHash, planVersion, terms, reason } = body;
  const data = { old: record.planHash, new: planHash, version: planVersion };
  Object.assign(record, { planHash, planVersion, terms, blockers: [], waves: record.waves.filter(hasBegun) });
  state.accepted = [];
  delete record.startMissedAt;
  emit({ ...about, kind: 'plan-edited', reason, data });
  voidAll<UpgradeGate>(draft, 'upgrade-plan', reason);
  if (record.phases.length > 0) enterPhase(draft, 'impact');
};

export const handleCommand = (draft: Draft, command: UpgradeCommand): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const { actor, requestId, receivedAt } = command;
  const by = { id: actor.id, kind: actor.kind };
  const about: EventMeta = { at: Math.min(receivedAt, now), actor: by, requestId };
  remember(state, command);
  switch (command.name) {
    case 'start':
      emit({ ...about, kind: 'started' });
      enterPhase(draft, 'impact');
      return;
    case 'pause':
      record.pausedAt = now;
      sendAll(draft, { name: 'pause', reason: command.body.reason, by });
      emit({ ...about, kind: 'paused', reason: command.body.reason });
      return;
    case 'resume':
      resume(draft);
      emit({ ...about, kind: 'resumed', ...(command.body.note ? { reason: command.body.note } : {}) });
      return;
    case 'abort':
      requestAbort(draft, about, command.body.reason);
      return;
    case 'retry':
      retry(draft, about, command.body.note);
      return;
    case 'accept':
      accept(draft, about, command);
      return;
    case 'rollback': {
      const { wave, reason, causedBy, now: atOnce = false } = command.body;
      const cause = causedBy && { causedBy };
      record.rollback = {
        ...(wave === undefined ? {} : { wave }),
        reason,
        by,
        calledAt: now,
        now: atOnce,
        ...cause,
      };
      record.blockers = [];
      emit({
        ...about,
        kind: 'rollback-called',
        reason,
        data: { wave: wave ?? 'all', now: atOnce, ...cause },
      });
      return;
    }
    case 'replan':
      replan(draft, about, command);
      return;
  }
};

/** Somebody asked Temporal to cancel the run. */
export const handleCancellation = (draft: Draft): void => {
  const { record } = draft.state;
  if (record.abort || record.outcome !== undefined) return;
  requestAbort(draft, { at: draft.now, actor: system }, english('run.cancelledInTemporal'));
};
