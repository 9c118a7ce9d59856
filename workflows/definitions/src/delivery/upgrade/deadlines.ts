/** An upgrade's deadlines, which share one timer. */

import type { UpgradePhase } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import {
  earliest,
  isPhaseDeadline,
  markPhase,
  type PhaseDeadline,
  phaseDeadlines,
} from '../../platform/flow/phase-clock.ts';
import { type Draft, hasBegun } from './draft.ts';
import type { WorkflowState } from './state.ts';
import { fireWave, type WaveDeadline, waveDeadlines } from './wave-clock.ts';

const beforeNotice: readonly UpgradePhase[] = ['impact', 'rehearsal', 'approval'];

export type Deadline =
  | { at: number; kind: PhaseDeadline['kind'] | 'notice' | 'soaked' | 'start-missed'; label: string }
  | WaveDeadline;

/** Fires once if the plan is unsigned at its planned start, even if the upgrade was never started. */
const startDeadline = (record: UpgradeRecord): Deadline[] => {
  const { terms, startMissedAt, phases, phase, waves, abort } = record;
  const isAhead = (phases.length === 0 || beforeNotice.includes(phase)) && !waves.some(hasBegun);
  return terms.startAt === undefined || startMissedAt !== undefined || !isAhead || abort
    ? []
    : [{ at: terms.startAt, kind: 'start-missed', label: 'planned start' }];
};

export const nextDeadline = ({ record }: WorkflowState): Deadline | undefined => {
  const { phases, phase, outcome, pausedAt, noticeUntil, waves, blockers } = record;
  const run = phases.at(-1);
  if (outcome !== undefined || pausedAt !== undefined) return undefined;
  return earliest<Deadline>([
    ...(run ? phaseDeadlines(run, phase) : []),
    // The phase ends with the notice period.
    ...(phase === 'notice' && noticeUntil !== undefined && blockers.length === 0 && !record.abort
      ? [{ at: noticeUntil, kind: 'notice', label: 'notice ends' } as const]
      : []),
    ...waves.flatMap(({ state, soakUntil, name }) =>
      state === 'soaking' && soakUntil !== undefined
        ? [{ at: soakUntil, kind: 'soaked', label: `${name} has soaked` } as const]
        : [],
    ),
    ...startDeadline(record),
    ...waveDeadlines(record),
  ]);
};

const fire = (draft: Draft, due: Exclude<Deadline, { kind: 'notice' }>): void => {
  const { state, now, emit } = draft;
  const { record } = state;
  const run = record.phases.at(-1);
  if ('wave' in due) fireWave(draft, due);
  else if (due.kind === 'start-missed') {
    record.startMissedAt = due.at;
    emit({ kind: 'start-missed', at: due.at, data: { startAt: due.at } });
  } else if (isPhaseDeadline(due) && run) {
    markPhase(run, due);
    const { phase, plannedMs } = run;
    emit({ kind: `phase-${due.kind}`, at: due.at, data: { phase, plannedMs } });
  } else
    for (const wave of record.waves)
      if (wave.state === 'soaking' && (wave.soakUntil ?? 0) <= now) wave.state = 'done';
};

export const fireDeadlines = (draft: Draft): void => {
  for (;;) {
    const due = nextDeadline(draft.state);
    if (!due || due.at > draft.now || due.kind === 'notice') return;
    fire(draft, due);
  }
};
