/** The input, updates, signals and query of the ticket workflow. Services import only these types and names. */

import type { ContractTerms } from '@perennial/domain/contracts/contract/rules';
import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import type { Projection } from './activities.ts';
import type { TicketState } from './state.ts';

/**
 * The workflow's argument. `record` is what intake stored when it opened the ticket, so that both start from the same
 * deadlines. Only continue-as-new sets `carried`.
 */
export type TicketInput = {
  /** The vendor's language and time zone, for Temporal UI. */
  display?: Display;
  record: TicketRecord;
  /** The contract's terms at opening; a ticket keeps them. */
  terms: ContractTerms;
  carried?: TicketState;
  /** Unset in workflows that began before 0.5.0. A patch would cost each ticket an update of its search attributes. */
  plansWallTime?: true;
};

/**
 * Each command is an update with the command's name, and the caller's Idempotency-Key as its id. It returns once the
 * read model has this version or a later one, or with a `projection` that the caller must store.
 */
export type CommandResult = { seq: number; rev: number; projection?: Projection & { runId: string } };
export type TicketCommand = AnyEnvelope;

/** Signal: write the read model again, e.g. after it was dropped. */
export const reflushSignal = 'reflush';
/** Signal, with a handover's `until`: its caller has failed, so the workflow stores what it handed over. */
export const recoverSignal = 'recover';
/** Update: returns once the workflow itself has stored what it handed over. */
export const flushUpdate = 'flush';
/** Query for engineers and tests: the record as the workflow holds it now. */
export const recordQuery = 'record';
