/** The activities of the ticket workflow, implemented in `workflows/activities`. */

import type { StepAudience } from '@perennial/domain/contracts/sla/policy/rules';
import type { PlanRequest, PlanResult } from '@perennial/domain/contracts/sla/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import type { TicketDeadline } from '@perennial/domain/desk/ticket/scheduling/rules';
import type { ApprovalRecord, PolicyId } from '@perennial/domain/platform/approval/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { AutomatedResult, CallOutcome } from './state.ts';

export type Projection = { record: TicketRecord; events: TicketEvent[]; archive: boolean };
export type ModuleAt = { tenant: string; site: string; module: string };

export type StepRequest = {
  tenant: string;
  to: StepAudience[];
  at: number;
  level: Level;
  assignee?: string;
  group?: string;
  /** The person escalated to last. The next step goes to their manager. */
  lastCalled?: string;
};

export type FixToApprove = {
  record: TicketRecord;
  no: string;
  policy: PolicyId;
  author: { id: string; name?: string };
};

export type TicketActivities = {
  planClocks(tenant: string, requests: PlanRequest[]): Promise<PlanResult[]>;
  /** How many ms after a deadline that it shares with other tickets this one should wake. */
  wakeUpDelay(deadline: TicketDeadline): Promise<number>;
  /** Finds the recipient of an escalation step: on call, outside quiet hours, and not yet notified for this clock. */
  callStep(call: StepRequest): Promise<Pick<CallOutcome, 'called' | 'passedOver'>>;
  /** Writes the record and its events to the store in one transaction. Idempotent. */
  projectTicket(projection: Projection): Promise<void>;
  /** Builds the initial record of a fix's approval: what is signed, by whom, and under which policy. */
  draftApproval(fix: FixToApprove): Promise<ApprovalRecord>;
  /** Runs the module's automated checks; one that cannot be run is `inconclusive`. */
  runChecks(ticket: ModuleAt & { workflowId: string; attempt: number }): Promise<AutomatedResult[]>;
  /** Runs one automated rollback step, and returns `failed` if it did not succeed. */
  runRollback(
    ticket: ModuleAt & { workflowId: string; attempt: number; step: string },
  ): Promise<{ done: string } | { failed: string }>;
};
