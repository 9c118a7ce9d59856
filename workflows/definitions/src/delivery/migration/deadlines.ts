/** The run's deadlines, all served by one timer. */

import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { interruptionOf } from '@perennial/domain/platform/flow/interruption/rules';
import { msg } from '@perennial/messages/plain';
import { gateOf } from '../../platform/flow/gates.ts';
import {
  earliest,
  isPhaseDeadline,
  markPhase,
  type PhaseDeadline,
  phaseDeadlines,
} from '../../platform/flow/phase-clock.ts';
import { backOut, beginFreeze } from './cutover.ts';
import type { Draft } from './draft.ts';
import { cancelRollback, mayCancelRollback } from './rollback.ts';
import { nextRoundAt } from './rounds.ts';
import { nextSlotCheckAt } from './slot.ts';
import type { WorkflowState } from './state.ts';

type Kind = PhaseDeadline['kind'] | 'freeze-deadline' | 'silence' | 'countdown' | 'wake' | 'quiet' | 'show';
export type Deadline = { at: number; kind: Kind; label: string };

/** A table's child workflow is checked after this long without progress. */
const progressTimeoutMs = 10 * 60_000;
/** How old the progress shown may be. */
const maxProgressAgeMs = 3_000;

const phaseSlaDeadlines = ({ phases, outcome, pausedAt }: MigrationRecord): Deadline[] => {
  const run = phases.at(-1);
  return run && outcome === undefined && pausedAt === undefined ? phaseDeadlines(run, run.phase) : [];
};

const cutoverDeadlines = (record: MigrationRecord, now: number): Deadline[] => {
  const { cutover, outcome } = record;
  if (!cutover || cutover.backOut || outcome !== undefined || interruptionOf(record)) return [];
  const { freezeAt, frozenAt, deadlineAt, done } = cutover;
  if (frozenAt === undefined)
    // If the countdown ends before the approval is executing, the approval's signal starts the freeze.
    return freezeAt > now || gateOf(record, 'go-no-go')?.state === 'executing'
      ? [{ at: freezeAt, kind: 'countdown', label: 'countdown ends, freeze' }]
      : [];
  return deadlineAt === undefined || done.includes('smoke')
    ? []
    : [{ at: deadlineAt, kind: 'freeze-deadline', label: 'freeze ends, back out' }];
};

const rollbackDeadlines = (record: MigrationRecord): Deadline[] => {
  const { deadlineAt } = record.rollback ?? {};
  return deadlineAt !== undefined && mayCancelRollback(record)
    ? [{ at: deadlineAt, kind: 'freeze-deadline', label: 'freeze ends, rollback called off' }]
    : [];
};

const progressChecks = ({ tables, pausedAt }: MigrationRecord): Deadline[] =>
  pausedAt === undefined
    ? tables
        .filter((t) => t.state === 'copying' && t.batch === undefined)
        .map((t) => ({
          at: (t.heardAt ?? t.startedAt ?? 0) + progressTimeoutMs,
          kind: 'silence',
          label: `${t.name} progress check`,
        }))
    : [];

const wakeUps = (record: MigrationRecord, now: number): Deadline[] => {
  if (record.abort || record.pausedAt !== undefined || record.outcome !== undefined) return [];
  const round = nextRoundAt(record);
  const { reverse, phase } = record;
  return [
    ...(round === undefined ? [] : [{ at: round, kind: 'wake', label: 'next changes' } as const]),
    ...(phase === 'hypercare' && reverse && reverse.closedAt === undefined && !reverse.stoppedAt
      ? [{ at: reverse.until, kind: 'wake', label: 'reverse window closes' } as const]
      : []),
  ].filter(({ at }) => at > now);
};

const slotChecks = (record: MigrationRecord, now: number): Deadline[] => {
  const at = nextSlotCheckAt(record);
  return at !== undefined && at > now ? [{ at, kind: 'wake', label: 'check replication slot' }] : [];
};

/** On a tie, the SLA deadline comes first. */
export const nextDeadline = (
  { record, unshown, shownAt, quietUntil }: WorkflowState,
  now: number,
): Deadline | undefined =>
  earliest<Deadline>([
    ...phaseSlaDeadlines(record),
    ...cutoverDeadlines(record, now),
    ...rollbackDeadlines(record),
    ...progressChecks(record),
    ...wakeUps(record, now),
    ...slotChecks(record, now),
    ...(quietUntil === undefined
      ? []
      : [{ at: quietUntil, kind: 'quiet', label: 'earlier steps have stopped' } as const]),
    ...(unshown ? [{ at: shownAt + maxProgressAgeMs, kind: 'show', label: 'show progress' } as const] : []),
  ]);

const fire = (draft: Draft, due: Deadline): void => {
  const { record } = draft.state;
  const run = record.phases.at(-1);
  if (isPhaseDeadline(due)) {
    if (!run) return;
    markPhase(run, due);
    const { phase, plannedMs } = run;
    draft.emit({ kind: `phase-${due.kind}`, at: due.at, data: { phase, plannedMs } });
    return;
  }
  switch (due.kind) {
    case 'freeze-deadline':
      (record.rollback ? cancelRollback : backOut)(draft, msg('run.freezeDeadline'));
      return;
    case 'silence':
      for (const table of record.tables) {
        if (
          table.state !== 'copying' ||
          (table.heardAt ?? table.startedAt ?? 0) + progressTimeoutMs > draft.now
        )
          continue;
        table.heardAt = draft.now;
        table.silences = (table.silences ?? 0) + 1;
      }
      return;
    case 'show':
      draft.state.reflush = true;
      draft.state.unshown = false;
      return;
    case 'countdown':
      beginFreeze(draft);
      return;
    case 'quiet':
      delete draft.state.quietUntil;
      return;
    case 'wake':
      return;
  }
};

export const fireDeadlines = (draft: Draft): void => {
  for (;;) {
    const due = nextDeadline(draft.state, draft.now);
    if (!due || due.at > draft.now) return;
    fire(draft, due);
  }
};
