import type { ConfirmationLetter } from '@perennial/domain/approval/rules';
import type { Invitation } from '@perennial/domain/calendar/icalendar';
import type { Route } from '@perennial/domain/notice/channel';
import type { Audience, EventKind, NoticeChannel } from '@perennial/domain/notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { MessageAttachment } from '@perennial/domain/ticket/message/rules';
import type { Traced } from '@perennial/domain/trace/context';
import type { VendorContact } from '@perennial/domain/vendor/rules';
import type { Coded, Text } from '@perennial/messages/message';
import type { Page } from '../core/page.ts';

/** A one-time link to a person. */
export type LetterKind = 'invitation' | 'reset' | 'recovery';
export type Letter =
  | {
      kind: LetterKind | 'survey' | 'surveyReminder';
      name: string;
      url: string;
      expiresAt: number;
      timeZone: string;
      vendor?: VendorContact;
    }
  | { kind: 'signInCode'; name: string; code: string; minutes: number; portalOf?: VendorContact }
  | ConfirmationLetter
  | { kind: 'passkeyAdded' | 'passkeyRemoved'; name: string; passkey: string; at: number; timeZone: string };

export type DeliveryState = 'queued' | 'sent' | 'parked' | 'held';

export type Delivery = Traced & {
  /** `{workflowId}/{seq}/{recipient}/{channel}`: unique, so a repeated dispatch makes no second one. */
  id: string;
  tenant: string;
  customer: string;
  ticket: string;
  seq: number;
  event:
    | EventKind
    | Letter['kind']
    | 'account-change'
    | 'passwordChanged'
    | 'digest'
    | 'change-notice'
    | 'quarterly-report'
    | 'annual-review'
    | 'drill'
    | 'advisory'
    | 'health-check'
    | 'dashboard'
    | 'assessment'
    | 'reminder'
    | 'answer'
    | 'page';
  audience: Audience | 'person';
  channel: NoticeChannel;
  /** A person's or webhook's id, or `requester`. */
  recipient: string;
  /** The recipient must hold one of these when it is sent. Empty: it also goes to staff who have lost every role. */
  requiredRoles?: readonly string[];
  /** If it reaches none of its recipients, it shows in the inbox. */
  needsAnswer?: true;
  /** Where it goes: an email address, a phone number, a WeCom id, or the id of a webhook or robot. */
  address: string;
  /** Tried in order once `channel` has finally failed. The id keeps the name of the first channel. */
  fallbacks?: Route[];
  /** The channels that it has given up on. */
  tried?: (Coded<'error'> & { channel: NoticeChannel; at: number })[];
  locale: 'zh-CN' | 'en';
  /** Rendered when queued, so that a replay sends the same words. */
  payload: {
    subject: string;
    text: string;
    html?: string;
    /** For chat channels; see `Message`. */
    card?: { url: string; acknowledge?: string };
    /** A page of the console. Its URL is appended to the text when that is sent. */
    path?: string;
    readOnly?: true;
    /** The reply of a member of staff goes to the customer. */
    takesPublicReply?: true;
    json?: unknown;
    attachments?: MessageAttachment[];
    calendar?: Invitation;
  };
  /** In place of the words: rendered when sent and erased then, for its link is a secret of the receiver. */
  letter?: Letter;
  /** `unreachable`: the notification had no recipient with an address. Only the inbox lists such a row. */
  state: DeliveryState | 'unreachable';
  attempts: number;
  isReplayed?: true;
  lastError?: string;
  lastErrorCode?: string;
  lastErrorParams?: Text['messageParams'];
  /** When it first failed since it was queued or replayed; the retry period starts here. */
  failingSince?: number;
  createdAt: number;
  sentAt?: number;
  nextAttemptAt: number;
};

export type DeliveryFilter = {
  state?: DeliveryState;
  ticket?: string;
  /** Id of a webhook: what was sent to it. */
  webhook?: string;
  limit: number;
  cursor?: string;
};

/** `since` (inclusive) and `until` (exclusive) bound `createdAt`. */
export type ReplayFilter = Pick<DeliveryFilter, 'ticket' | 'webhook'> & {
  channel?: NoticeChannel;
  since?: number;
  until?: number;
};

/** `attempted` is false if it was only postponed because its destination is paused. */
export type DeliveryFailure = {
  error: Text | string;
  at: number;
  retryAt: number;
  park: boolean;
  attempted: boolean;
};

export interface DeliveryRepository {
  /** Queues the result of `notify`. Skips ids that were queued before and returns the number of new ones. */
  queue(deliveries: readonly Delivery[]): Promise<number>;
  /** Whether this notification was queued for the recipient, on any channel. */
  isQueued(notification: string, recipient: string): Promise<boolean>;
  /** Pages and codes come first, and on top of `limit`. */
  lease(now: number, leaseMs: number, limit: number): Promise<Delivery[]>;
  /** When an earlier message of the same ticket to the same address is due, if one is still queued. */
  earlierDueAt(delivery: Delivery): Promise<number | undefined>;
  postpone(id: string, dueAt: number): Promise<void>;
  sent(id: string, now: number): Promise<void>;
  failed(id: string, failure: DeliveryFailure): Promise<void>;
  /**
   * Gives up on `channel`, also after it was sent there: queues the delivery on its next channel, or parks it if there
   * is none. Returns the new state, or undefined if the delivery is no longer on that channel.
   */
  fallBack(
    id: string,
    failure: { channel: NoticeChannel; error: Text | string; at: number },
  ): Promise<DeliveryState | undefined>;
  /** Newest first. */
  list(scope: Scope, filter: DeliveryFilter): Promise<Page<Delivery>>;
  /** The mails to a customer's people since then that were about no ticket. */
  otherMails(tenant: string, customer: string, since: number): Promise<Delivery[]>;
  /** The number of held deliveries of each customer. */
  countHeld(scope: Scope): Promise<Map<string, number>>;
  /** Ends a customer's hold. The deliveries that are `kept` stay held, and can be replayed one by one. */
  release(scope: Scope, customer: string, reason: string): Promise<{ sent: number; kept: number }>;
  /** Queues a parked or held delivery; undefined for any other. Writes an audit event. */
  replay(scope: Scope, id: string, reason: string): Promise<Delivery | undefined>;
  /** Queues all matching parked deliveries again, each with its audit event, and returns their number. */
  replayAll(scope: Scope, filter: ReplayFilter, reason: string): Promise<number>;
}
