/** The instants of a phase's clock. By hours they come from the SLA engine; around the clock they follow from its start. */
import type { PlanRequest, PlanResult } from '../../sla/rules.ts';
import type { PhaseHours } from '../phase-plan/rules.ts';
import type { PhaseClock, PhaseDue } from '../rules.ts';

/** Percent of the plan. */
export const phaseShares = { warningAt: 80, dueAt: 100, escalatesAt: 150 } as const;

type Terms<P extends string> = { plannedMs: Record<P, number>; hours?: Partial<Record<P, PhaseHours>> };

export const beginPhase = <P extends string>(
  { plannedMs, hours }: Terms<P>,
  phase: P,
  now: number,
): PhaseClock & { phase: P } => ({
  phase,
  plannedMs: plannedMs[phase],
  startedAt: now,
  pausedMs: 0,
  ...hours?.[phase],
});

/** Undefined until the SLA engine was asked. */
export const dueOf = ({ hours, due, startedAt, pausedMs, plannedMs }: PhaseClock): PhaseDue | undefined => {
  if (hours) return due;
  const at = (pct: number): number => startedAt + pausedMs + Math.floor((plannedMs * pct) / 100);
  return {
    warningAt: at(phaseShares.warningAt),
    dueAt: at(phaseShares.dueAt),
    escalatesAt: at(phaseShares.escalatesAt),
  };
};

/** What the SLA engine is asked. */
export const phaseRequest = (
  { hours = { kind: '24x7' }, workingDays, plannedMs, startedAt, endedAt, pauses = [] }: PhaseClock,
  now: number,
): PlanRequest => ({
  key: 'phase',
  hours,
  startedAt,
  target: workingDays === undefined ? { ms: plannedMs } : { workingDays, endOfDay: false },
  pauses,
  ...(endedAt === undefined ? {} : { stoppedAt: endedAt }),
  warnAtPct: [phaseShares.warningAt, phaseShares.escalatesAt],
  steps: [],
  now,
});

/** @throws TypeError where it has no answer: a phase that is paused has no due instant, and is not asked for. */
export const plannedBy = (plans: readonly PlanResult[]): { due: PhaseDue; plannedMs: number } => {
  const [plan] = plans;
  const [warning, escalated] = plan?.warnAt ?? [];
  if (!plan || plan.dueAt === null || !warning?.at || !escalated?.at)
    throw new TypeError('a phase was planned that has no due instant');
  const due = { warningAt: warning.at, dueAt: plan.dueAt, escalatesAt: escalated.at };
  return { due, plannedMs: plan.targetMs };
};
