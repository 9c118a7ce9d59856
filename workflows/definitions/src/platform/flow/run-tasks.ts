/** What people must do for an upgrade or a migration as a whole, in the details of Temporal UI. */
import { dueOf } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { GateApproval, PhaseClock } from '@perennial/domain/platform/flow/rules';
import type { MissingSigners } from '../approval/contract.ts';
import type { DetailsWriter, Row } from './details.ts';

type Run = {
  state: string;
  pausedAt?: number;
  phases: readonly PhaseClock[];
  approvals: readonly GateApproval<string>[];
};

export const dueTimeOf = (clock: PhaseClock | undefined): number | undefined =>
  clock && clock.endedAt === undefined && clock.plannedMs > 0 ? dueOf(clock)?.dueAt : undefined;

/** The missing signers of each approval, by its number. */
export type Signers = Record<string, MissingSigners>;

/** Returns a row for each task. `blockers` are the texts of the run's blockers, and `blockersClock` times them. */
export const runTasks = (
  w: DetailsWriter,
  run: Run,
  blockers: readonly string[],
  signers: Signers = {},
  { blockersClock }: { blockersClock: PhaseClock | undefined } = { blockersClock: run.phases.at(-1) },
): Row[] => {
  const { t, task } = w;
  const isPaused = run.pausedAt !== undefined;
  const dueAt = isPaused ? undefined : dueTimeOf(run.phases.at(-1));
  const pending = run.approvals.filter(({ state }) => state === 'pending').map(({ no }) => no);
  const signing = (no: string): Row => {
    const { roles = [], dueAt: deadline = dueAt } = signers[no] ?? {};
    const who = roles.map((role) => w.name('role', role)).join(t('、', ', ')) || t('审批人', 'Approvers');
    return task(t(`须由${who}签署`, `${who} must sign`), no, deadline);
  };
  return [
    task(
      t('须由工程师启动', 'An engineer must start it'),
      run.state === 'ready' && t('尚未启动', 'not started'),
    ),
    task(t('须由工程师恢复', 'An engineer must resume it'), isPaused && t('已暂停', 'paused')),
    task(
      t('须由工程师处理', 'An engineer must act'),
      w.sentences([...new Set(blockers)]),
      isPaused ? undefined : dueTimeOf(blockersClock),
    ),
    ...pending.map(signing),
  ];
};
