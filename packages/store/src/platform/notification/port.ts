import type { Invitation } from '@perennial/domain/contracts/calendar/icalendar';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import type { ConfirmationLetter } from '@perennial/domain/platform/approval/rules';
import type { Route } from '@perennial/domain/platform/notice/channel';
import type { Audience, EventKind, NoticeChannel } from '@perennial/domain/platform/notice/rules';
import type { Traced } from '@perennial/domain/platform/trace/context';
import type { VendorContact } from '@perennial/domain/platform/vendor/rules';
import type { Coded, Text } from '@perennial/messages/message';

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
