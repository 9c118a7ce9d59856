/**
 * The state of a ticket's workflow and the events that change it. Pure: no SDK, calendar or clock. All pending work
 * (planning clocks, running checks, writing the read model) is derived from the state, so it survives continue-as-new.
 */

import type { ContractTerms } from '@perennial/domain/contracts/contract/rules';
import type { Cause } from '@perennial/domain/contracts/sla/clock/rules';
import type { Pause, PlanRequest, PlanResult } from '@perennial/domain/contracts/sla/rules';
import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { CheckResult, Completion, TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { PolicyId } from '@perennial/domain/platform/approval/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { ApprovalCommand, Outcome } from '../../platform/approval/contract.ts';
import type { LastWriters } from './last-writers.ts';

export type TicketState = {
  record: TicketRecord;
  terms: ContractTerms;
  /** Every hold, and the time between resolve and reopen. */
  pauses: Pause[];
  /** Clocks whose plan is out of date, each with the cause. */
  toPlan: { name: string; cause?: Cause }[];
  /** Events that are still to be written, ascending by seq. */
  events: TicketEvent[];
  /** Earlier events that a caller was to store. Each write repeats them until they are known to be stored. */
  handedOver?: TicketEvent[];
  /** Handovers up to this `until` may have no recovery row any more. */
  recoveredUntil?: number;
  /** The last event the store confirmed. */
  flushedSeq: number;
  /** The read model was dropped: write it again though nothing changed. */
  reflush: boolean;
  wanted: {
    /** Automated checks to run for this attempt of the fix. */
    checks?: { attempt: number };
    /** An automated rollback step to run for this attempt of the fix. */
    rollback?: { attempt: number; step: string };
    /** Escalation steps that are due. */
    calls?: StepCall[];
    /**
     * A signed approval to open. The author's `name` comes from the command; the master data's name takes precedence.
     */
    approval?: { no: string; policy: PolicyId; author: { id: string; name?: string } };
    /** Signals to send to approvals. */
    tell?: { no: string; command: ApprovalCommand }[];
  };
  /** The last commands applied, oldest first, so that a repeat is not applied again. */
  commandIds: string[];
  /** The time of the last command. The next one cannot be earlier. */
  lastCommandAt: number;
  /** When a cancellation stopped the breached clocks. Earlier releases left them running. */
  stoppedAt?: number;
  lastWriters?: LastWriters;
  /** The resolution for which the missing change record was already requested. */
  recordAskedFor?: number;
};

/** One escalation step: `index` is its position in the clock's steps, and `at` its due time. */
export type StepCall = { clock: string; index: number; at: number };

/** The ids of the people reached (the first is responsible), and who was skipped and why. */
export type CallOutcome = StepCall & { called: string[]; passedOver: string[] };

export type AutomatedResult = Pick<CheckResult, 'kind' | 'result' | 'check' | 'evidence'>;

/** Everything that can happen to a ticket. */
export type ReducerEvent =
  /** `beforePatch`: replays a command by the rules from before its patch; see `patchOf`. */
  | { type: 'command'; envelope: AnyEnvelope; beforePatch?: boolean }
  | { type: 'deadline' }
  /** Plans in the order of their requests. */
  | { type: 'planned'; requests: PlanRequest[]; plans: PlanResult[] }
  | { type: 'checked'; attempt: number; results: AutomatedResult[] }
  | { type: 'rolledBack'; attempt: number; outcome: { done: string } | { failed: string } }
  | { type: 'called'; outcome: CallOutcome }
  | { type: 'approvalOpened'; no: string }
  | { type: 'approvalOutcome'; outcome: Outcome }
  | { type: 'approvalSignalled'; id: string }
  | WriteEvent;

/** Events that track writes to the store and leave the ticket unchanged. */
export type WriteEvent =
  | { type: 'flushing' }
  | { type: 'flushed'; seq: number }
  | { type: 'reflush' }
  | { type: 'completed'; values: Completion }
  | { type: 'handedOver' }
  | { type: 'confirmed'; seq: number }
  | { type: 'recover'; until: number };

/** How many command ids are kept. Older repeats are caught only by the state machine. */
export const rememberedCommands = 256;
