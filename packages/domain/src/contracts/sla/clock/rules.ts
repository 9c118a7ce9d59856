/**
 * Pure lifecycle of an SLA clock: start, plan and evaluate. Due times come from `../plan.ts`, which needs calendars
 * and therefore runs in an activity.
 */
import type { Level } from '../../../desk/ticket/rules.ts';
import type { ClockPolicy } from '../policy/rules.ts';
import type {
  Clock,
  ClockRevisionReason,
  ClockStep,
  PlanRequest,
  PlanResult,
  PolicyRef,
  Round,
  Warning,
} from '../rules.ts';

export type Cause = { reason: ClockRevisionReason; actor: string; at: number };

/** A new or withdrawn breach found by `settleClock`. */
export type ClockFinding =
  | { kind: 'breached'; clock: Clock; dueAt: number }
  | { kind: 'withdrawn'; clock: Clock; oldDueAt: number; cause: ClockRevisionReason };

/** The clock fields that come from its policy. */
export const policyFieldsOf = (policy: ClockPolicy, level: Level, ref: PolicyRef) => ({
  name: policy.name,
  goal: policy.goal,
  kind: policy.kind,
  level,
  policy: ref,
  target: policy.target,
  targetMs: 'ms' in policy.target ? policy.target.ms : 0,
  hours: policy.hours,
  pausesOn: policy.pausesOn,
});

/** Identifies a warning or escalation step across changes of target. */
export const thresholdId = (what: Pick<Warning, 'pct'> | Pick<ClockStep, 'at' | 'to'>): string =>
  'pct' in what ? `${what.pct}%` : JSON.stringify([what.at, what.to]);

/** A fired step stays fired under a new target. Replanning decides whether it fires again. */
const stepsOf = (policy: ClockPolicy, old: ClockStep[]): ClockStep[] =>
  policy.steps.map((step) => ({
    ...step,
    dueAt: null,
    fired: old.some((o) => o.fired && thresholdId(o) === thresholdId(step)),
  }));

/** Marks as fired for `at`; mutates a draft. */
export const fire = (clock: Clock, what: Warning | ClockStep, at: number): void => {
  const key = thresholdId(what);
  what.fired = true;
  clock.told = { ...clock.told, [key]: Math.max(at, clock.told?.[key] ?? at) };
};

/**
 * A warning or step fires again only if its time has moved into the future, past the last notification. While paused,
 * its time is unknown and it keeps its state.
 */
const wasFired = (clock: Clock, what: Warning | ClockStep, at: number | null, now: number): boolean =>
  at === null ? what.fired : at <= (clock.told?.[thresholdId(what)] ?? -1) || (what.fired && at <= now);

/** A clock as its policy states it, not planned yet. */
export const beginClock = (policy: ClockPolicy, level: Level, startedAt: number, ref: PolicyRef): Clock => ({
  ...policyFieldsOf(policy, level, ref),
  state: 'running',
  startedAt,
  pauses: [],
  dueAt: null,
  elapsedMs: 0,
  asOf: startedAt,
  breachFired: false,
  warnings: policy.warnAtPct.map((pct) => ({ pct, at: null, fired: false })),
  steps: stepsOf(policy, []),
  revision: 1,
  revisions: [],
});

/** Applies a new SLA target, keeping the clock's start, pauses and history. */
export const retargetClock = (old: Clock, policy: ClockPolicy, level: Level, ref: PolicyRef): Clock => ({
  ...old,
  ...policyFieldsOf(policy, level, ref),
  state: old.state === 'cancelled' ? 'running' : old.state,
  warnings: policy.warnAtPct.map(
    (pct) => old.warnings.find((w) => w.pct === pct) ?? { pct, at: null, fired: false },
  ),
  steps: stepsOf(policy, old.steps),
});

/** Bounds a workflow's state in a long chat. A breached round is always kept. */
const maxRounds = 100;

const finishedRounds = (clock: Clock): Round[] => {
  const {
    earlier = [],
    level,
    state,
    startedAt,
    target,
    hours,
    pauses,
    dueAt,
    stoppedAt,
    breachedAt,
  } = clock;
  const isKept = state === 'breached' || (state === 'met' && earlier.length < maxRounds);
  if (!isKept || stoppedAt === undefined) return earlier;
  return [
    ...earlier,
    {
      level,
      state,
      startedAt,
      target,
      hours,
      pauses,
      dueAt,
      stoppedAt,
      ...(breachedAt !== undefined && { breachedAt }),
    },
  ];
};

/** Starts the next round of a recurring clock (next update, next unanswered message), keeping its history. */
export const restartClock = (old: Clock, fresh: Clock): Clock => ({
  ...fresh,
  dueAt: old.dueAt,
  revision: old.revision,
  revisions: old.revisions.slice(-20),
  ...(old.exchanges ? { exchanges: old.exchanges } : {}),
  ...(old.goal === 'next-response' && { earlier: finishedRounds(old) }),
});

export const planRequestOf = (clock: Clock, now: number): PlanRequest => ({
  key: clock.name,
  hours: clock.hours,
  startedAt: clock.startedAt,
  target: clock.target,
  pauses: clock.pauses.map(({ from, to }) => (to === undefined ? { from } : { from, to })),
  ...(clock.stoppedAt === undefined ? {} : { stoppedAt: clock.stoppedAt }),
  warnAtPct: clock.warnings.map((w) => w.pct),
  steps: clock.steps.map((step) => step.at),
  now,
});

const isLate = (clock: Clock, now: number): boolean =>
  clock.dueAt !== null &&
  (clock.stoppedAt === undefined ? now >= clock.dueAt : clock.stoppedAt > clock.dueAt);

/** Whether an SLA target was already missed at `at`, even if its timer has not fired yet. */
export const wasBreachedBy = (clock: Clock, at: number): boolean =>
  clock.kind === 'sla' &&
  clock.state !== 'cancelled' &&
  clock.dueAt !== null &&
  clock.dueAt <= at &&
  isLate(clock, at);

/** Ends an open pause at `at`. A paused clock has no due time, so it is compared as if it resumed. */
export const resumed = (clock: Clock, at: number): Clock => ({
  ...clock,
  pauses: clock.pauses.map((p) => (p.to === undefined ? { ...p, to: Math.max(at, p.from) } : p)),
});

const stateOf = (clock: Clock, now: number): Clock['state'] => {
  if (clock.state === 'cancelled') return 'cancelled';
  if (isLate(clock, now)) return 'breached';
  if (clock.stoppedAt !== undefined) return 'met';
  return clock.pauses.some((p) => p.to === undefined) ? 'paused' : 'running';
};

/**
 * Evaluates a clock at `now`. Stopping exactly at the due time meets the target. If the stop turns out to be in time
 * or the due time moves, a new revision withdraws the breach; earlier revisions are kept.
 */
export const settleClock = (
  clock: Clock,
  now: number,
  cause?: Cause,
): { clock: Clock; finding?: ClockFinding } => {
  const next: Clock = { ...clock, state: stateOf(clock, now) };
  if (next.state === 'breached' && next.dueAt !== null) {
    const breached = { ...next, breachedAt: next.dueAt, breachFired: true };
    return clock.breachFired
      ? { clock: breached }
      : { clock: breached, finding: { kind: 'breached', clock: breached, dueAt: next.dueAt } };
  }
  if (!clock.breachFired || next.state === 'cancelled') return { clock: next };
  const { breachedAt, overrunMs, ...rest } = next;
  const reason = cause?.reason ?? 'breach-withdrawn';
  const oldDueAt = breachedAt ?? next.dueAt ?? now;
  const withdrawn: Clock = cause
    ? { ...rest, breachFired: false }
    : {
        ...rest,
        breachFired: false,
        revision: clock.revision + 1,
        revisions: [
          ...clock.revisions,
          {
            revision: clock.revision + 1,
            at: now,
            actor: 'perennial',
            reason,
            oldDueAt,
            newDueAt: clock.dueAt,
          },
        ],
      };
  return { clock: withdrawn, finding: { kind: 'withdrawn', clock: withdrawn, oldDueAt, cause: reason } };
};

/** Applies a planning result. A changed due time creates a revision. */
export const planned = (clock: Clock, plan: PlanResult, now: number, cause?: Cause): Clock => {
  const first =
    clock.dueAt === null && clock.revisions.length === 0 && clock.revision === 1 && cause === undefined;
  const moved = plan.dueAt !== clock.dueAt && !first;
  const revision = moved ? clock.revision + 1 : clock.revision;
  return {
    ...clock,
    dueAt: plan.dueAt,
    targetMs: plan.targetMs,
    elapsedMs: plan.elapsedMs,
    asOf: clock.stoppedAt ?? now,
    ...(plan.overrunMs > 0 ? { overrunMs: plan.overrunMs } : {}),
    warnings: clock.warnings.map((warning) => {
      const at = plan.warnAt.find((w) => w.pct === warning.pct)?.at ?? null;
      return { ...warning, at, fired: wasFired(clock, warning, at, now) };
    }),
    steps: clock.steps.map((step, i) => {
      const dueAt = plan.stepsAt[i] ?? null;
      return { ...step, dueAt, fired: wasFired(clock, step, dueAt, now) };
    }),
    revision,
    revisions: moved
      ? [
          ...clock.revisions,
          {
            revision,
            at: cause?.at ?? now,
            actor: cause?.actor ?? 'perennial',
            reason: cause?.reason ?? 'releveled',
            oldDueAt: clock.dueAt,
            newDueAt: plan.dueAt,
          },
        ]
      : clock.revisions,
  };
};

/** Due warnings that have not fired. Only running clocks have any. */
export const warningsDue = (clock: Clock, now: number): { pct: number; at: number }[] =>
  clock.state !== 'running'
    ? []
    : clock.warnings.flatMap((w) =>
        !w.fired && w.at !== null && w.at <= now ? [{ pct: w.pct, at: w.at }] : [],
      );

/** Escalation steps also fire after a breach, until the clock stops. `index` refers to `clock.steps`. */
export const stepsDue = (clock: Clock, now: number): { index: number; at: number }[] =>
  clock.stoppedAt !== undefined || (clock.state !== 'running' && clock.state !== 'breached')
    ? []
    : clock.steps.flatMap((step, index) =>
        !step.fired && step.dueAt !== null && step.dueAt <= now ? [{ index, at: step.dueAt }] : [],
      );

/** Time of the next warning, escalation step or breach. */
export const nextInstant = (clock: Clock): number | undefined => {
  const isRunning = clock.state === 'running' || clock.state === 'breached';
  if (clock.stoppedAt !== undefined || !isRunning) return undefined;
  const instants = clock.steps.flatMap((s) => (s.fired || s.dueAt === null ? [] : [s.dueAt]));
  if (clock.state !== 'breached') {
    instants.push(...clock.warnings.flatMap((w) => (w.fired || w.at === null ? [] : [w.at])));
    if (clock.dueAt !== null && !clock.breachFired) instants.push(clock.dueAt);
  }
  return instants.length === 0 ? undefined : Math.min(...instants);
};
