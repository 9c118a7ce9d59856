import type {
  Adoption,
  InboundChannel,
  InboundDraft,
  InboundMessage,
  InboundOutcome,
} from '@perennial/domain/inbound/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Page } from '../core/page.ts';
import type { Delivery } from '../delivery/port.ts';

export type InboundResult = Pick<InboundMessage, 'sender' | 'ticket' | 'triage' | 'emergency' | 'pagedAt'> & {
  outcome: InboundOutcome;
};

export type MailHead = Pick<InboundMessage, 'externalId' | 'subject' | 'from' | 'sender' | 'cc' | 'triage'>;

export type InboundFilter = {
  outcome?: InboundOutcome | undefined;
  ticket?: string | undefined;
  channel?: InboundChannel | undefined;
  limit: number;
  cursor?: string | undefined;
};

export interface InboundRepository {
  /**
   * Stores the new ones of the messages, and the channel's cursor, in one transaction. Acknowledge them to the sender
   * afterwards. Returns them all in order, a repeat as it was first stored. Intake processes them within a poll interval.
   */
  accept(
    tenant: string,
    drafts: readonly InboundDraft[],
    cursor?: { source: string; value: string },
  ): Promise<InboundMessage[]>;
  /** As `accept`, but leased to the caller, who processes it at once. */
  acceptLeased(tenant: string, draft: InboundDraft): Promise<InboundMessage>;
  /** Stores a message to be processed at `dueAt`. A repeat postpones it and replaces its content, until an agent has handled it. */
  defer(tenant: string, draft: InboundDraft, dueAt: number): Promise<InboundMessage>;
  /** Deletes a deferred message, unless an agent has handled it or somebody was paged for it. */
  withdraw(message: InboundMessage): Promise<void>;
  /** Messages that wait to be processed, of every vendor, oldest first. */
  lease(limit: number): Promise<{ message: InboundMessage; attempts: number }[]>;
  retry(message: InboundMessage, at: number): Promise<void>;
  /** Stores the outcome with the answers to send. Changes nothing if another process was faster. */
  finish(
    message: InboundMessage,
    result: InboundResult,
    answers?: readonly Delivery[],
  ): Promise<InboundMessage>;
  /** The ticket of the first of these earlier messages that has one. */
  ticketOf(message: InboundMessage, externalIds: readonly string[]): Promise<string | undefined>;
  /** The first and the latest mails that reached a ticket, oldest first. */
  mailsOf(tenant: string, ticket: string): Promise<MailHead[]>;
  /** The same sender's messages with this outcome in the time before the message arrived. */
  countRecent(message: InboundMessage, outcome: InboundOutcome, withinMs: number): Promise<number>;
  /** Reserves one of the hour's pages for unverified emergencies. Returns false if none is left. */
  claimPage(message: InboundMessage): Promise<boolean>;
  /** The messages on a ticket about which somebody was paged. */
  pagedOn(tenant: string, ticket: string): Promise<InboundMessage[]>;
  /** The stored message of which this one would be a repeat. */
  find(tenant: string, draft: InboundDraft): Promise<InboundMessage | undefined>;
  get(scope: Scope, id: string): Promise<InboundMessage | undefined>;
  /** The triage inbox oldest first, any other list newest first. */
  list(scope: Scope, filter: InboundFilter): Promise<Page<InboundMessage>>;
  summary(scope: Scope): Promise<{ waiting: number; overdue: number }>;
  /**
   * Queues a message again with an agent's decision, leased to the caller.
   * @throws DomainError `inbound.handled` unless it waits in triage or was set aside.
   */
  adopt(scope: Scope, id: string, adoption: Adoption): Promise<InboundMessage | undefined>;
  /**
   * Takes it out of the triage inbox; with `sameSender`, also the sender's other waiting messages. Returns them.
   * A possible outage stays on its ticket.
   */
  dismiss(scope: Scope, id: string, how: { reason: string; sameSender: boolean }): Promise<InboundMessage[]>;
  /** Queues the sender's other messages again that wait only because nobody knew the sender. */
  requeueUnknown(message: InboundMessage): Promise<void>;
  /** Overdue messages of every vendor that nobody was reminded of. */
  overdue(limit: number): Promise<InboundMessage[]>;
  reminded(messages: readonly InboundMessage[], reminders: readonly Delivery[]): Promise<void>;
  /** Marks a sent delivery as failed, and returns it. */
  bounced(tenant: string, delivery: string, error: string): Promise<Delivery | undefined>;
}
