import type { ClockState } from '@perennial/domain/contracts/sla/rules';
import type { FieldFilter } from '@perennial/domain/desk/request-type/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Level, TicketStateName } from '@perennial/domain/desk/ticket/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { EntitlementRefusal, TicketEntitlement } from '../../contracts/entitlement/port.ts';
import type { Delivery } from '../../platform/notification/port.ts';

export type TicketFilter = {
  state?: readonly TicketStateName[];
  level?: Level[];
  customer?: string;
  /** A ticket whose site or module is unknown matches only `unknownPlace`. */
  site?: string;
  module?: string;
  assignee?: string;
  tag?: string;
  /** The requester's email address. */
  requester?: string;
  requestType?: string;
  field?: FieldFilter;
  majorIncident?: string;
  /** Tickets with at least one clock in this state. */
  sla?: ClockState;
  /** Only tickets whose workflow still runs. */
  openOnly?: boolean;
  limit: number;
  cursor?: string;
};

/** What intake writes in one transaction when it opens a ticket. */
export type OpenWrite = {
  record: TicketRecord;
  /** Seq 1, `opened`. */
  event: TicketEvent;
  /** The Idempotency-Key of the request with a hash of its body; unique per tenant. */
  request?: { key: string; bodyHash: string };
  /** Beside the usual notifications of a new ticket. */
  deliveries?: Delivery[];
  /** Argument of the workflow start, as JSON. */
  start: { workflowId: string; input: unknown };
};

export type OpenOutcome =
  | { kind: 'created'; record: TicketRecord; entitlement?: TicketEntitlement }
  /** Same key and body: the existing ticket. */
  | { kind: 'repeated'; record: TicketRecord }
  /** Same key, another body. */
  | { kind: 'conflict' }
  /** The entitlement is exhausted. Nothing was stored. */
  | ({ kind: 'refused' } & EntitlementRefusal);

/** One flush of a ticket's workflow. Idempotent: repeating it, or an older one after it, changes nothing. */
export type TicketFlush = {
  workflowId: string;
  runId: string;
  record: TicketRecord;
  /** Events not yet acknowledged as written, ascending by seq, without gaps. */
  events: TicketEvent[];
  /** Moves the ticket to the archive. */
  archive: boolean;
  /** Imported history: sends no notifications. */
  untold?: true;
  /** Throw `MissingEvents` instead of leaving a gap in the ticket's events. */
  contiguous?: true;
  /** The caller's delayed signal, which is deleted in the same transaction. */
  recoveryRow?: string;
};
