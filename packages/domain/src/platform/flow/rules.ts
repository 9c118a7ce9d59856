/** Types shared by migrations, upgrades and site upgrades. Instants are epoch ms. */
import type { Coded } from '@perennial/messages/plain';
import type { Verdict } from '../../delivery/migration/verdict/rules.ts';
import type { Actor } from '../../scope/rules.ts';
import type { JsonValue } from '../audit/rules.ts';
import type { PhaseHours } from './phase-plan/rules.ts';

export type FlowEvent<K extends string> = {
  seq: number;
  kind: K;
  /** When the event took effect. */
  at: number;
  actor: Pick<Actor, 'id' | 'kind'>;
  data: { [key: string]: JsonValue };
  reason?: string;
  requestId?: string;
  /** Set on the last event of a command, on its way to the store. */
  commandId?: string;
};

/** When a phase warns, is due, and escalates: at 80, 100 and 150 % of the plan. */
export type PhaseDue = { warningAt: number; dueAt: number; escalatesAt: number };

/** A phase's planned duration and overruns, in ms. Without `hours` it counts 24x7. */
export type PhaseClock = Partial<PhaseHours> & {
  /** Business time. For working days, the business time between start and due time. */
  plannedMs: number;
  startedAt: number;
  /** Paused or parked time never counts. */
  pausedMs: number;
  /** Only with `hours`. `due` is absent until the SLA engine computes it, and each pause clears it. */
  pauses?: { from: number; to: number }[];
  due?: PhaseDue;
  endedAt?: number;
  /** When 80, 100 and 150 % of the plan were reached, even if detected later. */
  warnedAt?: number;
  lateAt?: number;
  escalatedAt?: number;
};

/** A successful `retry` clears any blocker. If `waivable`, a person may also accept its finding. */
export type Blocker = Coded<'reason'> & {
  /** The workflow step, e.g. `verify-table`. */
  step: string;
  /** The finding's id. */
  finding?: string;
  verdict?: Exclude<Verdict, 'passed'>;
  since: number;
  waivable: boolean;
  /** Of a site: the step may have changed data, so only `runAgain` repeats it. */
  mayHaveRun?: true;
};

export type GateApproval<G extends string> = {
  gate: G;
  attempt: number;
  no: string;
  policy: string;
  planHash: string;
  /** Last state reported by the approval. The run itself sets `withdrawn`, e.g. when the plan is edited. */
  state: 'pending' | 'approved' | 'executing' | 'rejected' | 'expired' | 'withdrawn';
  at: number;
  mayNotExecute: string[];
  /** Execution has begun, so revoking signatures has no effect. */
  begun?: boolean;
  /** The plan was edited afterwards. The approval covers work already done but authorises no more. */
  replaced?: true;
};
