/** Search attributes of workflows that have phases. `packages/temporal` registers their names. */
import { dueOf } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { PhaseClock } from '@perennial/domain/platform/flow/rules';
import type { SearchAttributes } from '@temporalio/workflow';

type Phased = {
  /** The last phase that was entered. */
  run: PhaseClock | undefined;
  isHeld: boolean;
  isOver: boolean;
  nextDeadline: number | undefined;
};

const slaState = ({ run, isHeld }: Phased): string => {
  if (!run) return 'none';
  if (run.lateAt !== undefined) return 'breached';
  return isHeld ? 'paused' : 'running';
};

export const slaAttributes = (of: Phased): SearchAttributes => {
  const { run, isHeld, isOver, nextDeadline } = of;
  const due = run && dueOf(run);
  return {
    SlaState: [slaState(of)],
    SlaDueAt: due && !isOver && !isHeld ? [new Date(due.dueAt)] : [],
    NextDeadline: nextDeadline === undefined || isOver ? [] : [new Date(nextDeadline)],
  };
};
