/**
 * SLA clocks as data. Instants are epoch milliseconds (UTC), durations milliseconds, both integers.
 * A clock is a function of its policy, its start, its pauses and its stop; `plan.ts` evaluates that function.
 */
import type { Level } from '../../desk/ticket/rules.ts';
import type {
  ClockGoal,
  ClockKind,
  Hours,
  PauseReason,
  StepAt,
  StepAudience,
  Target,
} from './policy/rules.ts';

/** The names the catalogue knows, in the order they are shown; a contract may have others of its own. */
export const clockNames = [
  'acknowledge',
  'response',
  'workaround',
  'resolution',
  'next-response',
  'update',
  'triage',
  'arrival',
] as const;

export const clockStates = ['running', 'paused', 'met', 'breached', 'cancelled'] as const;
export type ClockState = (typeof clockStates)[number];

export type Pause = { from: number; to?: number; on: PauseReason | 'resolved'; reason: string; by: string };

export type Warning = { pct: number; at: number | null; fired: boolean };

/** One escalation step of a clock; `dueAt` is `null` while the clock is paused. */
export type ClockStep = { at: StepAt; to: StepAudience[]; dueAt: number | null; fired: boolean };

export type ClockRevision = {
  revision: number;
  at: number;
  actor: string;
  reason: ClockRevisionReason;
  oldDueAt: number | null;
  newDueAt: number | null;
};

export const clockRevisionReasons = [
  'paused',
  'resumed',
  'releveled',
  'reopened',
  'breach-withdrawn',
  'next-update',
  'next-message',
  'attached',
  'contract-changed',
  'calendar-changed',
  'merged',
] as const;
export type ClockRevisionReason = (typeof clockRevisionReasons)[number];

/** The source of an SLA target: the contract version and, for a staged SLA, its phase. */
export type PolicyRef = { contract: string; version: number; phase?: string };

export type Clock = {
  name: string;
  goal: ClockGoal;
  kind: ClockKind;
  level: Level;
  policy: PolicyRef;
  state: ClockState;
  startedAt: number;
  target: Target;
  /** The target in business time. For working days, the time from start to due, or 0 until planned. */
  targetMs: number;
  hours: Hours;
  pausesOn: PauseReason[];
  pauses: Pause[];
  /** `null` while paused: the due instant is not known before the pause ends. */
  dueAt: number | null;
  /** Counted time at `asOf` (the last planning), not at the reader's now. */
  elapsedMs: number;
  asOf: number;
  stoppedAt?: number;
  /** The due instant itself, never the moment the breach was noticed. */
  breachedAt?: number;
  /** Counted time beyond the target; final once the clock has stopped. */
  overrunMs?: number;
  /** True once the breach event has been written for this revision's due instant. */
  breachFired: boolean;
  warnings: Warning[];
  steps: ClockStep[];
  /** The latest time for which each warning and step fired, by `keyOf`, including those of earlier levels. */
  told?: { [key: string]: number };
  /** For a reply clock: the number of replies and the longest wait. */
  exchanges?: { count: number; worstMs: number };
  /** Its finished rounds, oldest first. Each counts as a target of its own. */
  earlier?: Round[];
  /** A merge has set its target. Only a later change of level retargets it. */
  pinned?: true;
  /** Taken over from a merged duplicate at this time, and whether it was paused there. */
  inherited?: { at: number; paused: boolean };
  revision: number;
  revisions: ClockRevision[];
};

export type Round = Pick<
  Clock,
  'level' | 'state' | 'startedAt' | 'target' | 'hours' | 'pauses' | 'dueAt' | 'stoppedAt' | 'breachedAt'
>;

/** Input for planning one clock. The result has the same `key`. */
export type PlanRequest = {
  key: string;
  hours: Hours;
  startedAt: number;
  target: Target;
  pauses: { from: number; to?: number }[];
  stoppedAt?: number;
  warnAtPct: number[];
  steps: StepAt[];
  now: number;
};

export type PlanResult = {
  key: string;
  dueAt: number | null;
  targetMs: number;
  elapsedMs: number;
  /** Counted time beyond the due instant up to the stop, or up to `now`; 0 when not overdue. */
  overrunMs: number;
  warnAt: { pct: number; at: number | null }[];
  /** In the order of the request's steps. */
  stepsAt: (number | null)[];
};
