import type { Level } from '../../desk/ticket/rules.ts';
import type { ClockKind } from '../sla/policy/rules.ts';
import type { ClockState } from '../sla/rules.ts';

/** One clock of one ticket, for attainment figures: exact counts come from these rows. */
export type ClockFigure = {
  ticket: string;
  customer: string;
  module: string;
  level: Level;
  group?: string;
  /** Promised to the customer, or agreed inside the vendor or with its suppliers. */
  kind: ClockKind;
  clock: string;
  state: ClockState;
  dueAt: number | null;
  breachedAt?: number;
  openedAt: number;
};

/** Promises that are equal in all that attainment is reckoned from. */
export type PromiseCount = Pick<ClockFigure, 'level' | 'kind' | 'clock' | 'state' | 'dueAt'> & {
  count: number;
};

export type Outcome = 'met' | 'breached' | 'running';

export type Attainment = {
  level: Level;
  kind: ClockKind;
  clock: string;
  /** Promises decided either way: met + breached. */
  due: number;
  met: number;
  breached: number;
  /** Not decided yet, paused ones among them. */
  running: number;
  /** Floored to three decimals, so that 99.9996 never shows as 100; `null` when nothing was due. */
  pct: number | null;
};

/** What promises are put together by, for all contracts at once. */
export const cuts = ['customer', 'level', 'module', 'group', 'month'] as const;
export type Cut = (typeof cuts)[number];

/** Promises that have `key` in common, decided either way. */
export type Kept = Pick<Attainment, 'due' | 'met' | 'pct'> & { key: string };
