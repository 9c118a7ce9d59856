/** State and reducer events of the migration workflow. Everything is JSON-serialisable. */

import type { MigrationCommand } from '@perennial/domain/delivery/migration/run/commands/rules';
import type { MigrationEvent, MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import type { Coded } from '@perennial/messages/plain';
import type { MissingSigners, Outcome } from '../../platform/approval/contract.ts';
import type { FlushEvent } from '../../platform/flow/flush.ts';
import type { OutgoingSignal } from '../../platform/flow/gates.ts';
import type { PhasePlanned } from '../../platform/flow/plan-phase.ts';
import type { Signers } from '../../platform/flow/run-tasks.ts';
import type { StepResult } from './activities.ts';
import type { TableProgress } from './table-progress.ts';

/** A request to accept a risk. An activity verifies its signature. */
export type RiskRequest = Extract<MigrationCommand, { name: 'accept-risk' }>;

export type WorkflowState = {
  record: MigrationRecord;
  /** Events the store has not confirmed yet, ascending by seq. */
  events: MigrationEvent[];
  flushedSeq: number;
  /** Forces a flush even without new events. */
  reflush: boolean;
  commandIds: string[];
  /** Steps of the phase that are done, by their keys. */
  done: string[];
  /** Number of phases entered. Part of every work key, so that stale results are ignored. */
  epoch: number;
  /** Number of invariant re-checks, and the count of applied changes at the last one. */
  lookedAgain?: { times: number; applied: number };
  /** After a restart from the store: no work starts earlier, because that of the lost workflow may still be running. */
  quietUntil?: number;
  /** After a restart before the cutover: the databases have yet to confirm that users are on the old system. */
  isUnconfirmed?: true;
  /** The customer is asked to sign once both sides have been checked again. */
  isSignOffAsked?: true;
  /** Unset for a rollback that an earlier release began. */
  settlesLossFirst?: true;
  /** Set while a history is replayed that asked the customer at once. */
  asksUnchecked?: true;
  /** Whether there is progress that the read model does not show yet. */
  unshown: boolean;
  shownAt: number;
  /** Approvals to be opened. */
  asking: string[];
  /** Signals to send to approvals. */
  tell: OutgoingSignal[];
  signers?: Signers;
  risks: RiskRequest[];
  /** Commands whose signature was refused, with the reason. */
  refusedRisks: { id: string; reason: string }[];
};

export type ReducerEvent =
  | { type: 'command'; command: MigrationCommand }
  | { type: 'answered'; key: string; answer: StepResult }
  | ({ type: 'failed'; key: string } & Coded<'reason'>)
  | { type: 'progress'; progress: TableProgress }
  | { type: 'lost'; table: string; attempt: number; load: string; reason: string }
  | { type: 'approval'; outcome: Outcome }
  | { type: 'signers'; missing: MissingSigners }
  /** `failed`: it could not be opened, and why. */
  | { type: 'approval-opened'; no: string; failed?: string }
  /** `gone`: the approval workflow has already ended. */
  | { type: 'signal-sent'; id: string; no: string; gone: boolean }
  | { type: 'risk'; id: string; verdict: { by: string } | { refused: string } }
  /** `counts`: absent where the replication slot could not be measured. */
  | { type: 'slot'; counts?: Record<string, number> }
  | { type: 'cancelled' }
  | { type: 'deadline' }
  | PhasePlanned
  | FlushEvent;
