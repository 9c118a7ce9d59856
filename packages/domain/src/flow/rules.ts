/** What the records of long-running work have in common: migrations, upgrades, the sites of one. Instants are epoch ms. */
import type { JsonValue } from '../audit/rules.ts';
import type { Verdict } from '../migration/verdict/rules.ts';
import type { Actor } from '../scope/rules.ts';
import type { PhaseHours } from './phase-plan/rules.ts';

export type FlowEvent<K extends string> = {
  seq: number;
  kind: K;
  /** The instant that decides. */
  at: number;
  actor: Pick<Actor, 'id' | 'kind'>;
  data: { [key: string]: JsonValue };
  reason?: string;
  requestId?: string;
};

/** When a phase warns, is due, and escalates: at 80, 100 and 150 % of the plan. */
export type PhaseDue = { warningAt: number; dueAt: number; escalatesAt: number };

/** What a phase was planned to take, and when that was passed; durations are ms. Without `hours` it counts around the clock. */
export type PhaseClock = Partial<PhaseHours> & {
  /** Time its hours are open; of working days what lies between start and due. */
  plannedMs: number;
  startedAt: number;
  /** Paused or parked time never counts. */
  pausedMs: number;
  /** With hours: when that was, and what the SLA engine made of it; absent until it was asked, and again after a pause. */
  pauses?: { from: number; to: number }[];
  due?: PhaseDue;
  endedAt?: number;
  /** The instants that were due, however late they were noticed: at 80, 100 and 150 % of the plan. */
  warnedAt?: number;
  lateAt?: number;
  escalatedAt?: number;
};

/** What stands in the way. `waivable`: a person may accept its finding; every one goes with a `retry` that succeeds. */
export type Blocker = {
  /** The step of the workflow, as `verify-table`. */
  step: string;
  /** Of the finding. */
  finding?: string;
  verdict?: Exclude<Verdict, 'passed'>;
  reason: string;
  since: number;
  waivable: boolean;
};

export type GateApproval<G extends string> = {
  gate: G;
  attempt: number;
  no: string;
  policy: string;
  planHash: string;
  /** As the approval told last; `withdrawn` by the run itself, as when the plan was edited. */
  state: 'pending' | 'approved' | 'executing' | 'rejected' | 'expired' | 'withdrawn';
  at: number;
  mayNotExecute: string[];
  /** Somebody acted on it; taking signatures back changes nothing any more. */
  begun?: boolean;
  /** The plan was edited after that: it stands for what was done by it, and lets nothing else begin. */
  replaced?: true;
};
