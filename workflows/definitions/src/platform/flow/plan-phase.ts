/**
 * Calculates the due times of phases that count business hours, in an activity, with the SLA engine that tickets use.
 */
import type { JsonValue } from '@perennial/domain/platform/audit/rules';
import { phaseRequest, plannedBy } from '@perennial/domain/platform/flow/phase-clock/rules';
import type { PhaseClock, PhaseDue } from '@perennial/domain/platform/flow/rules';
import { proxyLocalActivities } from '@temporalio/workflow';
import type { TicketActivities } from '../../desk/ticket/activities.ts';

const { planClocks } = proxyLocalActivities<Pick<TicketActivities, 'planClocks'>>({
  startToCloseTimeout: '10s',
  summary: 'plan the phase',
});

type Phase = PhaseClock & { phase: string };
type Phased = { tenant: string; phases: Phase[]; pausedAt?: number; outcome?: string };

/** `index` is the phase that was planned, and `pauses` the number of pauses that it had then. */
export type PhasePlanned = {
  type: 'phase-planned';
  index: number;
  pauses: number;
  due: PhaseDue;
  plannedMs: number;
};

const pauseCount = ({ pauses = [] }: PhaseClock): number => pauses.length;

/** Returns undefined if all due times are known. */
export const planPhase = ({
  tenant,
  phases,
  pausedAt,
  outcome,
}: Phased): Promise<PhasePlanned> | undefined => {
  const clock = phases.at(-1);
  const isStopped = pausedAt !== undefined || outcome !== undefined;
  if (!clock?.hours || clock.due || clock.endedAt !== undefined || isStopped) return undefined;
  const request = { type: 'phase-planned', index: phases.length - 1, pauses: pauseCount(clock) } as const;
  return planClocks(tenant, [phaseRequest(clock, Date.now())]).then((plans) => ({
    ...request,
    ...plannedBy(plans),
  }));
};

export const handlePhasePlan = (
  phases: Phase[],
  { index, pauses, due, plannedMs }: PhasePlanned,
  emit: (event: { kind: 'phase-planned'; data: { [key: string]: JsonValue } }) => void,
): void => {
  const clock = phases[index];
  // The phase has ended, or another pause has made this result stale.
  if (!clock || clock.endedAt !== undefined || pauseCount(clock) !== pauses) return;
  Object.assign(clock, { due, plannedMs });
  emit({ kind: 'phase-planned', data: { phase: clock.phase, plannedMs, dueAt: due.dueAt } });
};
