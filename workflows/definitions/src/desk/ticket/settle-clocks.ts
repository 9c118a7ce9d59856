/** Applies clock plans and emits what follows from them: breaches, withdrawn breaches and due updates. */

import { type Cause, planned, planRequestOf, settleClock } from '@perennial/domain/contracts/sla/clock/rules';
import type { Clock, PlanRequest, PlanResult } from '@perennial/domain/contracts/sla/rules';
import { clockNamed, copyingUntil, putClock } from './clocks.ts';
import type { Draft } from './draft.ts';
import { escalate } from './escalate.ts';
import type { TicketState } from './state.ts';

/** Customers see SLA clocks only. */
const audienceOf = ({ kind }: Clock) => (kind === 'sla' ? {} : { visibility: 'internal' as const });

const withdraw = (draft: Draft, clock: Clock, oldDueAt: number, why: string, at: number): void =>
  draft.emit({
    kind: 'breach-withdrawn',
    ...audienceOf(clock),
    at,
    data: {
      clock: clock.name,
      kind: clock.kind,
      level: clock.level,
      oldDueAt,
      dueAt: clock.dueAt,
      cause: why,
      revision: clock.revision,
    },
  });

const breach = (draft: Draft, clock: Clock, dueAt: number): void => {
  draft.emit({
    kind: 'clock-breached',
    ...audienceOf(clock),
    at: dueAt,
    data: {
      clock: clock.name,
      kind: clock.kind,
      level: clock.level,
      dueAt,
      targetMs: clock.targetMs,
      revision: clock.revision,
      // Measured when the breach is detected, so it is above 0 after a worker outage.
      overrunMs: clock.overrunMs ?? 0,
      stoppedAt: clock.stoppedAt,
    },
  });
  // A contract with its own escalation steps decides who is notified.
  if (clock.stoppedAt === undefined && clock.steps.length === 0) escalate(draft, clock, dueAt);
};

/** For a clock that restarts with each message, counts each finished wait and keeps the longest. */
const withExchangeCounted = (before: Clock, clock: Clock): Clock => {
  const { stoppedAt, exchanges = { count: 0, worstMs: 0 } } = clock;
  if (clock.goal !== 'next-response' || stoppedAt === undefined || before.asOf === stoppedAt) return clock;
  const worstMs = Math.max(exchanges.worstMs, clock.elapsedMs);
  return { ...clock, exchanges: { count: exchanges.count + 1, worstMs } };
};

const report = (draft: Draft, before: Clock, now: number, cause?: Cause): void => {
  const { clock, finding } = settleClock(before, now, cause);
  putClock(draft.state, clock);
  if (!finding) return;
  if (clock.goal === 'update') {
    if (finding.kind === 'breached')
      draft.emit({ kind: 'update-due', at: finding.dueAt, data: { dueAt: finding.dueAt } });
    return;
  }
  if (finding.kind === 'breached') breach(draft, clock, finding.dueAt);
  else withdraw(draft, clock, finding.oldDueAt, finding.cause, cause?.at ?? clock.stoppedAt ?? now);
};

/** One request for each clock whose plan is out of date. */
export const planRequestsOf = ({ toPlan, record }: TicketState, now: number): PlanRequest[] =>
  record.clocks
    .filter((clock) => toPlan.some(({ name }) => name === clock.name))
    .map((clock) => planRequestOf(clock, now));

const matchesRequest = (request: PlanRequest | undefined, clock: Clock): boolean =>
  request !== undefined && JSON.stringify(planRequestOf(clock, request.now)) === JSON.stringify(request);

/**
 * Applies plans and evaluates the clocks. If a command changed a clock while it was being planned, the plan is
 * discarded and the clock is planned again.
 */
export const handlePlans = (draft: Draft, requests: PlanRequest[], plans: PlanResult[]): void => {
  const { state, now } = draft;
  for (const [i, plan] of plans.entries()) {
    const clock = clockNamed(state, plan.key);
    const pending = state.toPlan.find((p) => p.name === plan.key);
    if (!clock || !pending || !matchesRequest(requests[i], clock)) continue;
    state.toPlan = state.toPlan.filter((p) => p !== pending);
    const judgedAt = now < copyingUntil(state) ? state.lastCommandAt : now;
    report(
      draft,
      withExchangeCounted(clock, planned(clock, plan, now, pending.cause)),
      judgedAt,
      pending.cause,
    );
  }
};

/** Handles a clock that has reached its deadline. */
export const clockDue = (draft: Draft, clock: Clock): void => {
  const overdue = clock.dueAt === null ? 0 : draft.now - clock.dueAt;
  // For a 24x7 clock the overrun is the time since the deadline. For business hours the next plan computes it.
  const overrunMs = clock.hours.kind === '24x7' ? overdue : 0;
  report(draft, overrunMs > 0 ? { ...clock, overrunMs } : clock, draft.now);
};
