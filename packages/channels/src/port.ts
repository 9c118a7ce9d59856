import type { Invitation } from '@perennial/domain/contracts/calendar/icalendar';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { CodedError } from '@perennial/messages/coded-error';
import type { Text } from '@perennial/messages/message';

/** Interface of outbound notification channels. */
export type Message = {
  /** Same key, same message: whoever receives it twice can tell. */
  key: string;
  /** The vendor, whose settings and credentials the channel uses. */
  tenant: string;
  /** The number or id of the object that it is about. */
  about?: string;
  /** The kind of event that it reports, and in which role the recipient gets it. */
  notice?: { event: string; audience: string };
  locale?: 'zh-CN' | 'en';
  /** An email address, a phone number, a WeCom id, or the id of a webhook or robot. */
  to: string;
  /** When it was queued, in epoch ms. A mail is dated by this. */
  writtenAt?: number;
  subject: string;
  text: string;
  /** The same for programs that show it; a channel without it sends the text. */
  html?: string;
  /** Files that the text names. A channel may send them along. */
  attachments?: MessageAttachment[];
  /** For email: an event that the reader's calendar adds, updates or removes. */
  calendar?: Invitation;
  /** What belongs together in the reader's mail program. */
  thread: string;
  /** Set for a page, which has its own templates and rate limits. */
  page?: true;
  /** For chat channels: the console page that it is about, and the key of its Acknowledge button. */
  card?: { url: string; acknowledge?: string };
  /** Set for a member of staff who may not answer on the ticket by mail. */
  readOnly?: true;
  /** The reply of a member of staff goes to the customer. Otherwise it is an internal note. */
  takesPublicReply?: true;
  /** The body of a webhook. */
  json?: unknown;
};

/**
 * At least once: whoever is cut off after the last byte cannot know whether it was heard, and sends again. The same key
 * always comes under the same id (Message-ID, `webhook-id`), so that the receiver can see a repeat as one. What every
 * channel keeps to is tested by `channelContract` of testkit.
 */
export interface Channel {
  /** Answers once the other side has taken it. @throws DeliveryFailed and nothing else */
  deliver(message: Message): Promise<void>;
}

type FailureOptions = {
  retryable: boolean;
  retryAfterMs?: number;
  destination?: DeliveryFailed['destination'];
  cause?: unknown;
};

export class DeliveryFailed extends CodedError {
  /** Whether trying later may help. */
  readonly retryable: boolean;
  readonly retryAfterMs: number | undefined;
  /** Set if other messages are affected too: the mail server or endpoint needs a pause, or wants no more messages. */
  readonly destination: 'busy' | 'gone' | undefined;

  constructor(reason: Text | string, options: FailureOptions) {
    super(reason, { cause: options.cause });
    this.name = 'DeliveryFailed';
    this.retryable = options.retryable;
    this.retryAfterMs = options.retryAfterMs;
    this.destination = options.destination;
  }
}

/** The recipient has had as many messages as the provider allows. */
export class RateLimited extends DeliveryFailed {
  constructor(reason: Text | string, retryAfterMs: number) {
    super(reason, { retryable: true, retryAfterMs });
  }
}
