/**
 * One run of a migration as its workflow holds it and the store shows it. Instants are epoch ms, durations ms, counts of
 * rows safe integers. It names rows only by findings of an activity, never by their values.
 */

import type { Coded } from '@perennial/messages/plain';
import type { Metering, RollbackParty } from '../../../contracts/entitlement/rules.ts';
import type {
  GateApproval as FlowApproval,
  Blocker as FlowBlocker,
  FlowEvent,
  PhaseClock,
} from '../../../platform/flow/rules.ts';
import type { Person } from '../../../platform/signature/rules.ts';
import type { Actor } from '../../../scope/rules.ts';
import type { Phase } from '../plan/rules.ts';
import type { Verdict } from '../verdict/rules.ts';
import type { CleanUp } from './abort/rules.ts';
import type { RunTerms } from './terms/rules.ts';

export const outcomes = ['closed', 'rolled-back', 'aborted'] as const;
export type Outcome = (typeof outcomes)[number];

/** `ready` waits for `start`; `blocked` for a person: `blockers` says for what. */
export const runStates = ['ready', 'running', 'paused', 'blocked', ...outcomes] as const;
export type RunState = (typeof runStates)[number];

/** One entry for each time a phase was entered. */
export type PhaseRun = PhaseClock & { phase: Phase };

/** `verified`: checked after the load. `sealed`: checked again during the freeze. */
export const tableStates = ['planned', 'copying', 'parked', 'copied', 'verified', 'sealed'] as const;
export type TableState = (typeof tableStates)[number];

export type RowCounts = {
  read: number;
  written: number;
  quarantined: number;
  merged: number;
};

export type TableRun = RowCounts & {
  name: string;
  /** Tables of a wave need only tables of earlier ones. */
  wave: number;
  /** Estimate; -1: unknown. */
  rows: number;
  state: TableState;
  /** It is copied and verified together with others; `batch` tells with which. */
  small?: true;
  batch?: number;
  /** Of its last verification. A verified table may have `failed` only where each finding was accepted as a risk. */
  verdict?: Verdict;
  /** Times it was given to a `copy-table` workflow in this load. */
  attempt: number;
  /** Rows per second, since it began. */
  rate: number;
  startedAt?: number;
  endedAt?: number;
  heardAt?: number;
  /** How often its workflow was checked after reporting no progress. */
  silences?: number;
};

/** A problem found by a check or the profile. A repeated check gives the same ID. `evidence` has at most 300 characters. */
export type Finding = Coded<'evidence'> & {
  id: string;
  table?: string;
  verdict: Exclude<Verdict, 'passed'>;
};

export type Blocker = FlowBlocker & { table?: string };

export type AcceptedRisk = Coded<'evidence'> & {
  table?: string;
  finding: string;
  /** The approval or the signature that accepts it. */
  signedBy: string;
  by: string;
  at: number;
};

export type Rehearsal = {
  number: number;
  startedAt: number;
  endedAt?: number;
  /** Rows written. */
  rows: number;
  verdict?: Verdict;
};

export const gates = ['load', 'go-no-go', 'rollback-late', 'reconciliation'] as const;
export type Gate = (typeof gates)[number];

export type GateApproval = FlowApproval<Gate>;

export type Delta = {
  startedAt: number;
  lastAt?: number;
  /** Changes written to the target so far. */
  applied: number;
  lagMs?: number;
  caughtUp: boolean;
  /** Interval until the next round; grows while there are no changes. */
  restMs?: number;
  /** Where changes are captured through a replication slot. `lost`: it was dropped at its limit. */
  slot?: { checkedAt: number; retainedBytes?: number; limitBytes?: number; lost?: boolean; warned?: boolean };
  stoppedAt?: number;
};

/** State of reverse replication. `until`: end of the rollback window. */
export type Reverse = Delta & {
  until: number;
  /** After this, writes are only recorded, not replicated back. */
  closedAt?: number;
  /** Row counts by the outcome of their latest write. */
  carried: number;
  held: number;
  listed: number;
};

/** Copy limits across all tables of the run. */
export type Limits = {
  /** Maximum concurrent workers. */
  lanes?: number;
  /** Read by all lanes together. */
  rowsPerSecond?: number;
};

export const isLimited = ({ lanes, rowsPerSecond }: Limits): boolean =>
  lanes !== undefined || rowsPerSecond !== undefined;

/** Manual limits, which override the plan's. `seq` is that of the event that set them. */
export type Throttle = Limits & { seq: number; at: number; by: Pick<Actor, 'id' | 'kind'> };

/** A worker's reason why a copy, or the profile (no `table`), is waiting or throttled. */
export type HoldUp = Coded<'reason'> & { table?: string };

export const cutoverSteps = [
  'freeze',
  'barrier',
  'last-delta',
  'verify-touched',
  'verify-invariants',
  'set-sequences',
  // Precedes the switchover, so that every write to the new system is captured.
  'start-reverse',
  'flip',
  'smoke',
] as const;
export type CutoverStep = (typeof cutoverSteps)[number];

export const compensations = ['unfreeze', 'unflip', 'return-writes', 'stop-reverse'] as const;
export type Compensation = (typeof compensations)[number];

/** The last attempt. `attempt` is the fence of every step: one that was undone must not take effect any more. */
export type Cutover = {
  attempt: number;
  calledAt: number;
  by: Pick<Actor, 'id' | 'kind'>;
  /** End of the countdown: the freeze begins. */
  freezeAt: number;
  frozenAt?: number;
  /** The freeze ends by this time, whether or not the cutover has completed. */
  deadlineAt?: number;
  /** Done, in order. */
  done: CutoverStep[];
  /** Stack of compensations. Each is pushed before its step begins. */
  undo: Compensation[];
  flippedAt?: number;
  /** From the freeze to the end of smoke, or to the source being back. */
  downtimeMs?: number;
  /** Its workflow was lost, so `undo` may list compensations that are not needed. */
  interrupted?: true;
  /** Why it is being, or was, undone. */
  backOut?: Coded<'reason'> & { at: number; endedAt?: number };
};

export const rollbackSteps = [
  // Replicates most writes, and finds any that would be lost, before the new system is frozen.
  'carry-back',
  'check-held',
  'freeze-target',
  'apply-reverse',
  'verify-reverse',
  'unflip',
  'unfreeze',
  'stop-reverse',
  'stop-delta',
] as const;
export type RollbackStep = (typeof rollbackSteps)[number];

export type Rollback = {
  /** Sequence number of the requesting event; identifies the attempt. */
  seq: number;
  calledAt: number;
  by: Pick<Actor, 'id' | 'kind'>;
  reason: string;
  /** Default: the vendor. */
  causedBy?: RollbackParty;
  /**
   * After the rollback window: post-cutover writes are not replicated back, and a second approval is needed.
   */
  late: boolean;
  /** Number of the second approval. */
  approval?: string;
  done: RollbackStep[];
  /** The new system takes no writes from here on. */
  frozenAt?: number;
  /** The new system is unfrozen by this time unless users have been switched back. */
  deadlineAt?: number;
  /** Its workflow was lost, and it is not known yet whether users have been switched back. */
  interrupted?: true;
  /** Set while a cancelled rollback unfreezes the new system. */
  off?: Coded<'reason'> & { at: number };
  /** From the freeze until the old system was in service. */
  downtimeMs?: number;
  endedAt?: number;
};

export type MigrationRecord = Metering & {
  tenant: string;
  customer: string;
  site: string;
  no: string;
  title: string;
  /** SHA-256 in hex of the plan's canonical JSON; with `planVersion` what approvals bind. */
  planHash: string;
  planVersion: number;
  /** The hash under which the current load began, where the plan was corrected since. */
  copiedBy?: string;
  /** How often `reload` has restarted this run. */
  reloads?: number;
  /** The run that was reloaded. The plan's `replaces` skips runs that never began to load. */
  replaces?: string;
  terms: RunTerms;
  author: Person;
  state: RunState;
  phase: Phase;
  phases: PhaseRun[];
  tables: TableRun[];
  rehearsals: Rehearsal[];
  approvals: GateApproval[];
  risks: AcceptedRisk[];
  blockers: Blocker[];
  /** Tickets opened for requirements and for what was found. */
  issues: string[];
  throttle?: Throttle;
  delta?: Delta;
  cutover?: Cutover;
  reverse?: Reverse;
  rollback?: Rollback;
  /** A trial load is reconciled, and waits for `request-sign-off` or a reload. */
  isSignOffDue?: true;
  /** The request to end hypercare, which completes once reverse capture has stopped. */
  finish?: { at: number; by: Pick<Actor, 'id' | 'kind'> };
  /** The abort request. `outcome` is set once everything is undone. */
  abort?: CleanUp & { at: number; by: Pick<Actor, 'id' | 'kind'>; reason: string };
  pausedAt?: number;
  outcome?: Outcome;
  openedAt: number;
  updatedAt: number;
  nextDeadline?: number;
  /** Of the last event. */
  seq: number;
  rev: number;
  workflow: { id: string; runId?: string };
};

export const migrationEventKinds = [
  'opened',
  'started',
  'phase-entered',
  'phase-planned',
  'phase-warning',
  'phase-late',
  'phase-escalated',
  'paused',
  'resumed',
  'throttled',
  'blocked',
  'retried',
  'risk-accepted',
  'risk-refused',
  'issue-added',
  'plan-edited',
  'rehearsed',
  'approval-requested',
  'approval-decided',
  'approval-carried-over',
  'table-parked',
  'loaded',
  'verified',
  'delta-caught-up',
  'compared',
  'reconciled',
  'sign-off-requested',
  'slot-growing',
  'slot-lost',
  'cutover-called',
  'frozen',
  'flipped',
  'cut-over',
  'back-out',
  'writes-returned',
  'backed-out',
  'finish-called',
  'reverse-closed',
  'rollback-called',
  'rollback-begun',
  'rollback-called-off',
  'abort-called',
  'cancel-refused',
  'closed',
  'rolled-back',
  'aborted',
] as const;
export type MigrationEventKind = (typeof migrationEventKinds)[number];

export type MigrationEvent = FlowEvent<MigrationEventKind>;

export const isOver = ({ outcome }: Pick<MigrationRecord, 'outcome'>): boolean => outcome !== undefined;

/** Whether the run has used one migration of the contract. */
export const usesAllowance = ({ outcome, rollback }: MigrationRecord): boolean =>
  outcome === 'closed' || (outcome === 'rolled-back' && rollback?.causedBy === 'customer');

/** The finding of a rollback that names the tables and columns outside the plan in which something was entered. */
export const unmigratedFinding = 'L0.back.unmigrated';
/** In characters. Its signers must see the whole list, so it may be longer than other findings. */
export const maxUnmigratedList = 1_200;
