/** A site's deadlines, which share one timer. */

import { isRollingBack } from '@perennial/domain/delivery/upgrade/site/rules';
import { interruptionOf } from '@perennial/domain/platform/flow/interruption/rules';
import { type Coded, english, fromField, msg, type Text, toField } from '@perennial/messages/plain';
import {
  earliest,
  isPhaseDeadline,
  markPhase,
  type PhaseDeadline,
  phaseDeadlines,
} from '../../platform/flow/phase-clock.ts';
import { nextAction } from './actions.ts';
import type { Draft } from './draft.ts';
import { requestRollback } from './hold.ts';
import { offlineDeadlines, sendOfflineAlert } from './offline.ts';
import { copyDeadlines, fireCopyDeadline } from './safety-copy.ts';
import type { OfflineAlert, WorkflowState } from './state.ts';
import { mayBeAtWork, passTurnBack, remind, taskDeadlines, turnBackDeadline } from './task.ts';
import { requestWindow, rollbackMs, windowNeededMs } from './time.ts';

/** A list parameter joins unpunctuated texts with commas, which would change the English of a replayed event. */
const undecided = (blockers: readonly Coded<'reason'>[]): Text => {
  const coded = msg('site.undecided', { why: blockers.map((one) => fromField('reason', one)) });
  const message = english('site.undecided', { why: blockers.map(({ reason }) => reason).join(' ') });
  return coded.message === message ? coded : { message };
};

type Kind =
  | PhaseDeadline['kind']
  | 'window-opens'
  | 'ask-again'
  | 'window-missed'
  | 'last-moment'
  | 'look'
  | 'remind'
  | 'turn-back'
  | 'copy'
  | OfflineAlert;
export type Deadline = { at: number; kind: Kind; label: string };

/** A freeze may be taken away, or a window added, while a site waits for the next one. */
const windowPollMs = 6 * 60 * 60_000;

const slaOf = ({ record, idleSince }: WorkflowState): Deadline[] => {
  const run = record.stages.at(-1);
  return run && run.endedAt === undefined && record.outcome === undefined && idleSince === undefined
    ? phaseDeadlines(run, run.stage)
    : [];
};

const ofWindow = (state: WorkflowState): Deadline[] => {
  const { record, current, pausedAt, ahead, askedAt, asks, turn } = state;
  const { window, blockers, outcome, downSince } = record;
  const action = nextAction(state);
  if (!window || current || !action || outcome !== undefined || record.heldRollback) return [];
  if (blockers.length > 0) {
    const at = window.to - rollbackMs(state);
    // People may have repaired a site whose window ended while it had no workflow.
    const wasMissed = state.isResumable && (interruptionOf(record)?.since ?? 0) >= at;
    if (downSince === undefined || isRollingBack(record) || wasMissed) return [];
    return mayBeAtWork(state)
      ? turnBackDeadline(state, at)
      : [{ at, kind: 'last-moment', label: 'automatic rollback' }];
  }
  if (windowNeededMs(state, action) === 0) return [];
  if (ahead)
    return [
      { at: window.from, kind: 'window-opens', label: 'window opens' },
      ...(askedAt === undefined
        ? []
        : [{ at: askedAt + windowPollMs, kind: 'ask-again', label: 'check for an earlier window' } as const]),
    ];
  return pausedAt !== undefined || (asks && !turn)
    ? [
        {
          at: window.to - windowNeededMs(state, action) + 1,
          kind: 'window-missed',
          label: 'too late for this window',
        },
      ]
    : [];
};

/** When a blocked site is rolled back if nobody has acted. */
export const rollsBackAt = (state: WorkflowState): number | undefined =>
  ofWindow(state).find(({ kind }) => kind === 'last-moment')?.at;

/** In a tie, SLA deadlines fire first. */
export const nextDeadline = (state: WorkflowState): Deadline | undefined =>
  earliest<Deadline>([
    ...slaOf(state),
    ...ofWindow(state),
    ...copyDeadlines(state),
    ...taskDeadlines(state),
    ...offlineDeadlines(state),
    ...(state.watch?.nextAt === undefined
      ? []
      : [{ at: state.watch.nextAt, kind: 'look', label: 'next health check' } as const]),
  ]);

const fire = (draft: Draft, due: Deadline): void => {
  const { state, emit } = draft;
  const { record } = state;
  const run = record.stages.at(-1);
  if (isPhaseDeadline(due)) {
    if (!run) return;
    markPhase(run, due);
    emit({ kind: `stage-${due.kind}`, at: due.at, data: { stage: run.stage, plannedMs: run.plannedMs } });
    return;
  }
  switch (due.kind) {
    case 'window-opens':
      delete record.window;
      return;
    case 'ask-again': {
      delete state.askedAt;
      const action = nextAction(state);
      if (action) requestWindow(state, action);
      return;
    }
    case 'window-missed':
      delete record.window;
      state.turn = false;
      emit({ kind: 'window-missed', at: due.at });
      return;
    case 'last-moment':
      requestRollback(draft, {
        cause: 'gate',
        ...toField('reason', undecided(record.blockers)),
      });
      return;
    case 'copy':
      fireCopyDeadline(draft);
      return;
    case 'downtime-overdue':
    case 'unreachable-offline':
      sendOfflineAlert(draft, due.kind);
      return;
    case 'remind':
      remind(draft);
      return;
    case 'turn-back':
      passTurnBack(draft, due.at);
      return;
    case 'look':
      if (state.watch) delete state.watch.nextAt;
      return;
  }
};

export const fireDeadlines = (draft: Draft): void => {
  for (;;) {
    const due = nextDeadline(draft.state);
    if (!due || due.at > draft.now) return;
    fire(draft, due);
  }
};
