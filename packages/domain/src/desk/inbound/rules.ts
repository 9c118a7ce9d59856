/** The one form into which every adapter turns what arrives on its channel. */

import type { MessageParams } from '@perennial/messages/plain';
import type { NoticeChannel } from '../../platform/notice/rules.ts';
import type { Actor } from '../../scope/rules.ts';
import type { MessageAttachment } from '../ticket/message/rules.ts';
import type { Impact, TicketChannel, Urgency } from '../ticket/rules.ts';

export const inboundChannels = [
  'email',
  'wecom',
  'phone',
  'chatbot',
  'self-diagnosis',
  'portal',
] as const satisfies TicketChannel[];
export type InboundChannel = (typeof inboundChannels)[number];

/** Who a message says that it is from. */
export type Claim = {
  /** An email address, a phone number, or the channel's own user id. */
  address: string;
  name?: string;
  /** Whether the channel proved that the message comes from this address. */
  verified: boolean;
  /** Set by a channel that authenticated the user itself, with a session or a signed token. The address is not looked up then. */
  identity?: { customer: string; person?: string; email?: string; phone?: string; site?: string };
};

/** What is known about a new ticket. The rest comes from the customer's defaults, and the ticket is then marked for triage. */
export type TicketFacts = { site?: string; module?: string; impact?: Impact; urgency?: Urgency };

/** What a channel with a dialogue has already learned. Without one, the intent is read from the text. */
export type Intent =
  | ({ kind: 'open' } & TicketFacts)
  | { kind: 'append'; ticket: string }
  /** The text is on the ticket already, and may report an outage. */
  | { kind: 'review'; ticket: string }
  | { kind: 'status'; ticket?: string }
  /** Needs a person, such as a missed call. */
  | { kind: 'triage'; reason: TriageReason };

/** Only `auto-reply` and `loop` are set aside. The others may carry a request. */
export const automaticKinds = ['auto-reply', 'bulk', 'loop', 'generated'] as const;

export type InboundDraft = {
  channel: InboundChannel;
  /** The id of the configured channel that received it; absent for the portal and for an agent's API key. */
  source?: string;
  /** The channel's own id of the message. A second message with the same id is a repeat. */
  externalId: string;
  /** When it reached the vendor. SLA clocks start here. */
  receivedAt: number;
  from: Claim;
  subject?: string;
  /** Plain text. A mail's quote is moved to `quoted` once its ticket is known. */
  text: string;
  /** Quoted text that was folded away. */
  quoted?: string;
  attachments: MessageAttachment[];
  /** The message as it arrived. Only staff can download it. */
  original?: MessageAttachment;
  cc?: string[];
  /** How many further addresses were copied. */
  moreCc?: number;
  /** The ticket that a valid reply token or a reference to one of our own messages names. */
  thread?: string;
  /** The `externalId`s of earlier inbound messages that this one answers, the nearest first. */
  references?: string[];
  intent?: Intent;
  /** Where answers go, if not to the sender's registered email address. */
  replyTo?: { channel: NoticeChannel; address: string };
  /** Sent by a program, so it gets no automatic answer. */
  automatic?: (typeof automaticKinds)[number];
  /** A MIME part says that a mail program wrote it at the press of this button. */
  button?: 'reaction' | 'meetingReply';
  /** The colleague who passed it on. Their remark becomes an internal note. */
  forwardedBy?: { name: string; remark: string };
  /** It carries the sender's personal token for `thread`, which allows at most this visibility. `cc` then has all other recipients. */
  staffReply?: 'public' | 'internal';
  /** The sender confirmed that the system is down, by a link or a button. */
  confirmsOutage?: true;
  /** A report that one of our deliveries did not arrive. A delay is not `final`. `isOver`: its replay has been sent. */
  bounce?: { delivery?: string; recipient?: string; reason: string; final: boolean; isOver?: true };
  /** The adapter could not read it, so it waits for a person. */
  fault?: 'tooLarge' | 'unreadable';
  adoption?: Adoption;
};

/** The file name under which a mail is stored as it arrived. */
export const originalMailName = 'original.eml';

export const triageReasons = [
  'unknownSender',
  'severalCustomers',
  'fromStaff',
  'maybeAutomatic',
  'unclear',
  'refused',
  'flood',
  'tooLarge',
  'unreadable',
  'failed',
  'missedCall',
  'wantsPerson',
  'leftChat',
  'afterClosing',
  'maybeOutage',
  'otherCustomer',
  'otherMail',
] as const;
export type TriageReason = (typeof triageReasons)[number];

/** `answered`: a status request or a turn of a chat. */
export const inboundOutcomes = ['opened', 'appended', 'answered', 'triage', 'ignored', 'bounce'] as const;
export type InboundOutcome = (typeof inboundOutcomes)[number];

/** A customer's person, as the registers or the channel know them. */
export type Sender = {
  customer: string;
  name: string;
  person?: string;
  /** Set for a contact of one site. */
  site?: string;
  /** Set if only these sites list them, and not their customer. */
  sites?: readonly string[];
  email?: string;
  phone?: string;
};

/** What an agent decided about a message from the triage inbox, or about a call. */
export type Adoption = {
  by: Actor;
  sender: Sender;
  intent: Extract<Intent, { kind: 'open' | 'append' }>;
  title?: string;
  /** Replaces the message's text, such as with the notes of a call. */
  text?: string;
};

export const inboundLimits = {
  /** The triage inbox's clock. Half of the shortest usual response target, which also counts from arrival. */
  triageMs: 30 * 60_000,
  /** For a possible outage. After that, the person on call is paged. */
  outageReviewMs: 10 * 60_000,
  /** Past any of these, a sender's messages wait in the triage inbox. */
  floods: [
    { outcome: 'opened', max: 30, withinMs: 10 * 60_000 },
    { outcome: 'opened', max: 100, withinMs: 24 * 3_600_000 },
    { outcome: 'appended', max: 100, withinMs: 10 * 60_000 },
    { outcome: 'answered', max: 100, withinMs: 10 * 60_000 },
  ],
  /** Pages an hour for emergencies that could not be verified. */
  pagesPerSender: 1,
  pagesPerVendor: 3,
  /** Of `text` and of `quoted`. The original has the rest. */
  characters: 100_000,
  /** Of a mail's text before its quote is folded, so that an answer below a long quote is found. */
  mailCharacters: 1_100_000,
  ticketCharacters: 20_000,
  keepDays: 400,
} as const;

export type InboundMessage = InboundDraft & {
  tenant: string;
  id: string;
  /** Absent until it is processed. */
  outcome?: InboundOutcome;
  sender?: Sender;
  ticket?: string;
  /** Set once it has waited in the triage inbox. A possible outage waits there although it is on a ticket. */
  triage?: {
    reason: TriageReason;
    /** Why the ticket or command was refused, or why processing failed. */
    detail?: string;
    detailCode?: string;
    detailParams?: MessageParams;
    dueAt: number;
    handled?: { by: string; at: number; note?: string };
    remindedAt?: number;
  };
  /** The text reports an outage. */
  emergency?: true;
  /** The text may report one. */
  unsure?: true;
  pagedAt?: number;
};
