/** When the watchdog waits, restarts a workflow, or hands it to a person. */
import type { Fault, Obstacle, Stall } from '@perennial/store/platform/watchdog/port';
import type { WorkerState } from '@perennial/temporal/workers';

export const maxRestarts = 3;
/** A restart has succeeded once the workflow has been healthy for this long. */
export const probationMs = 10 * 60_000;
/** A fault that the watchdog may not repair often ends by itself within this time. */
export const reportAfterMs = 90_000;

/** How long a fault must last before a restart. A record may just be closing, and a task's retry may succeed. */
const restartAfterMs: Partial<Record<Fault, number>> = {
  cancelled: 0,
  terminated: 0,
  behind: 0,
  ended: 5_000,
  missing: 5_000,
  failing: 20_000,
};

export type Situation = {
  now: number;
  workers: WorkerState;
  /** Since when the store, Temporal and the workers have been available without a break. */
  steadySince: number;
  isRepairable: boolean;
};

export const decide = (
  { fault, since, restarts }: Pick<Required<Stall>, 'fault' | 'since' | 'restarts'>,
  { now, workers, steadySince, isRepairable }: Situation,
): 'wait' | 'restart' | Obstacle => {
  const waitMs = restartAfterMs[fault];
  const isLasting = now - since >= reportAfterMs;
  if (waitMs === undefined || !isRepairable) return isLasting ? 'needsOperator' : 'wait';
  if (workers !== 'ready') return isLasting ? workers : 'wait';
  if (now - Math.max(since, steadySince) < waitMs) return 'wait';
  return restarts.length < maxRestarts ? 'restart' : 'gaveUp';
};
