/** A phase's due times. The SLA engine computes them for business hours; for 24x7 they are offsets from the start. */
import type { PlanRequest, PlanResult } from '../../../contracts/sla/rules.ts';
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

/** For business hours, undefined until the SLA engine has planned the phase. */
export const dueOf = ({ hours, due, startedAt, pausedMs, plannedMs }: PhaseClock): PhaseDue | undefined => {
  if (hours) return due;
  const at = (pct: number): number => startedAt + pausedMs + Math.floor((plannedMs * pct) / 100);
  return {
    warningAt: at(phaseShares.warningAt),
    dueAt: at(phaseShares.dueAt),
    escalatesAt: at(phaseShares.escalatesAt),
  };
};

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

/** @throws TypeError if there is no due time. A paused phase has none and must not be planned. */
export const plannedBy = (plans: readonly PlanResult[]): { due: PhaseDue; plannedMs: number } => {
  const [plan] = plans;
  const [warning, escalated] = plan?.warnAt ?? [];
  if (!plan || plan.dueAt === null || !warning?.at || !escalated?.at)
    throw new TypeError('a phase was planned that has no due instant');
  const due = { warningAt: warning.at, dueAt: plan.dueAt, escalatesAt: escalated.at };
  return { due, plannedMs: plan.targetMs };
};
