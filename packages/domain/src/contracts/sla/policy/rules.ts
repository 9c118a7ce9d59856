/** A contract's SLA policy: goal, target, business hours, pauses and escalation steps. Durations are integer ms. */

/**
 * What stops a clock. `next-response`: any public answer to the first unanswered customer message; `update`: the next
 * public update; `manual`: the command `stop-clock` alone (a report to an authority, a supplier's delivery).
 */
export const clockGoals = [
  'acknowledge',
  'triage',
  'response',
  'workaround',
  'resolution',
  'next-response',
  'update',
  'manual',
] as const;
export type ClockGoal = (typeof clockGoals)[number];

/** `ms` of open time, or a number of working days: at the same wall time, or at the end of that day. */
export type Target = { ms: number } | DayTarget;

/** `timeZone` is set for a same-day target that runs around the clock, and so ends at midnight. */
export type DayTarget = { workingDays: number; endOfDay: boolean; timeZone?: string };

export const sameDay: DayTarget = { workingDays: 0, endOfDay: true };

export const isSameDay = (target: object): boolean => 'workingDays' in target && target.workingDays === 0;

/** The clock starts on opening, on `attach-clock`, or on assignment to the group. */
export type ClockStart = 'opened' | 'attached' | { group: string };

/** What a hold waits for, or a ticket state that can pause clocks. */
export const pauseReasons = ['customer', 'vendor', 'window', 'approving', 'verifying'] as const;
export type PauseReason = (typeof pauseReasons)[number];

/** In `open` time the clock's own hours and pauses count; `wall` is plain time from the due instant. */
export type StepAt =
  { pct: number } | { beforeMs: number; time: 'open' | 'wall' } | { afterMs: number; time: 'open' | 'wall' };

export const stepAudiences = ['assignee', 'group', 'lead', 'next-manager'] as const;
export type StepAudience =
  | (typeof stepAudiences)[number]
  | { role: string }
  | { group: string }
  | { rota: string }
  | { person: string };

/** Escalates to the first reachable recipient in `to`. */
export type EscalationStep = { at: StepAt; to: StepAudience[] };

export type ClockPolicy = {
  /** Unique within the level; one of the well-known names or one of the contract's own. */
  name: string;
  goal: ClockGoal;
  kind: ClockKind;
  target: Target;
  hours: Hours;
  /** Only these reasons pause the clock. */
  pausesOn: PauseReason[];
  startsOn: ClockStart;
  /** Percentages of the target at which assignee and lead are warned, ascending. */
  warnAtPct: number[];
  steps: EscalationStep[];
};

export const clockKinds = ['sla', 'ola', 'supplier', 'regulatory'] as const;

export type ClockKind = (typeof clockKinds)[number];

/**
 * Which hours count: around the clock, Monday to Friday between two wall times in a time zone, or those of one version
 * of a business calendar.
 */
export type Hours =
  | { kind: '24x7' }
  | { kind: 'weekdays'; tz: string; from: string; to: string }
  | { kind: 'calendar'; id: string; version: number };
