import type { TicketEvent } from '@perennial/domain/audit/rules';
import type { FieldFilter } from '@perennial/domain/request-type/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { ClockState } from '@perennial/domain/sla/rules';
import type { SiteChange } from '@perennial/domain/ticket/context/rules';
import type { MessageAttachment } from '@perennial/domain/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Level, TicketStateName } from '@perennial/domain/ticket/rules';
import type { TicketDeadline } from '@perennial/domain/ticket/scheduling/rules';
import type { Page } from '../core/page.ts';
import type { Delivery } from '../delivery/port.ts';
import type { EntitlementRefusal, TicketEntitlement } from '../entitlement/port.ts';
import type { SiteContext, SiteContextQuery } from '../site/context.ts';
import type { HistoryQuery } from '../site/history.ts';
import type { GuessCount } from './count-guesses.ts';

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

export interface TicketRepository {
  /** The ticket's position, from 0, among all vendors' tickets of its level that have this next deadline. */
  rankAtDeadline(deadline: TicketDeadline): Promise<number>;
  /** Allocates the tenant's next number, from 1001, outside any transaction. Gaps are allowed. */
  nextNumber(tenant: string): Promise<number>;
  open(scope: Scope, write: OpenWrite): Promise<OpenOutcome>;
  /** Stores the opening of a ticket that only its workflow knows. Notifies nobody; does nothing if the ticket exists. */
  recoverOpening(record: TicketRecord, workflowId: string): Promise<void>;
  /** The request first made with this Idempotency-Key in the last 30 days. */
  findRequest(scope: Scope, key: string): Promise<{ bodyHash: string; no: string } | undefined>;
  /**
   * Binds a key to one command body for 30 days. Idempotent. Returns whether the key is new.
   * @throws DomainError `idempotency.conflict` if it is bound to another body.
   */
  claimKey(scope: Scope, key: string, bodyHash: string, no: string): Promise<boolean>;
  /** Notes that `no` is being merged into `into`. Returns false if the merges under way lead from there back to it. */
  claimMerge(scope: Scope, no: string, into: string): Promise<boolean>;
  /** Releases the key of a refused command, unless it has since been bound to another body. */
  releaseKey(scope: Scope, key: string, bodyHash: string): Promise<void>;
  /**
   * Row and events in one transaction. Scope-free: the record carries its tenant. Returns the record if it was written.
   * @throws ForeignRecord if the store has another ticket under this number.
   */
  flush(flush: TicketFlush): Promise<{ written: number; stale: boolean; record?: TicketRecord }>;
  /** Undefined when absent or outside the scope. Looks in the archive too. */
  get(scope: Scope, no: string): Promise<{ record: TicketRecord; archived: boolean } | undefined>;
  /** Whether `get` would return this ticket, which was read for the vendor. */
  isReadable(scope: Scope, ticket: TicketRecord): Promise<boolean>;
  list(scope: Scope, filter: TicketFilter): Promise<Page<TicketRecord>>;
  /** Scope-free. What a new ticket notes of its site. */
  siteContext(tenant: string, site: string, query: SiteContextQuery): Promise<SiteContext>;
  /** Scope-free. The site's changes, upgrades, migrations and tickets' fixes, newest first. */
  changesAt(tenant: string, site: string, query: HistoryQuery): Promise<SiteChange[]>;
  /** Scope-free. What became of the guesses about the tickets that were opened since then. */
  countGuesses(tenant: string, since: number): Promise<GuessCount[]>;
  /** A customer gets the public events, without their internal text. */
  timeline(scope: Scope, no: string, page: { limit: number; cursor?: string }): Promise<Page<TicketEvent>>;
  /** The numbers of the tickets that were refiled, merged into a refiled one, or withdrawn with their import. */
  staffOnly(tenant: string): Promise<Set<string>>;

  /** The events of these kinds, by ticket number. */
  eventsOf(
    scope: Scope,
    numbers: string[],
    kinds: TicketEvent['kind'][],
  ): Promise<Map<string, TicketEvent[]>>;
  /** A file on one of the ticket's messages that the scope may read. */
  attachment(scope: Scope, no: string, sha256: string): Promise<MessageAttachment | undefined>;
  /** The tags of tickets that are not archived, sorted. None for a customer. */
  tags(scope: Scope): Promise<string[]>;
  /** The open ticket of an alert's fingerprint. */
  findByFingerprint(scope: Scope, fingerprint: string): Promise<TicketRecord | undefined>;
  /** The newest ticket that continues an ended one, unless it is archived. */
  followUpOf(ticket: TicketRecord): Promise<TicketRecord | undefined>;
  /** The site's other unresolved tickets that reported an outage around `at`, oldest first. */
  sameOutage(ticket: TicketRecord, at: number): Promise<TicketRecord[]>;
  /** Records changed after `since` (a change position), oldest first, for live boards. */
  changedSince(
    scope: Scope,
    since: number,
    limit: number,
  ): Promise<{ record: TicketRecord; position: number }[]>;
  /** Deletes the read model of the tenant's open tickets, keeping their timelines and audit trail. */
  dropOpen(tenant: string): Promise<number>;
}
