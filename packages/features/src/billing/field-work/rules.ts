/** Remote sessions and on-site visits. Each belongs to one ticket, and reaches it through the ticket's own commands. */

import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { Actor, KeyRef } from '@perennial/domain/scope/rules';

/** The contract's clock that a dispatch starts and a check-in stops. */
export const arrivalClock = 'arrival';

export const maxPerTicket = 50;
export const maxChecklistItems = 30;
export const maxWorkMs = 7 * 86_400_000;

type Sent = 'attach-clock' | 'stop-clock' | 'log-work' | 'updates';
export type TicketCommand = { [N in Sent]: { name: N; body: CommandBodies[N] } }[Sent];
export type QueuedCommand = TicketCommand & { id: string; actor: Actor; at: number };

export type FieldWork = {
  tenant: string;
  customer: string;
  /** The ticket's number and a count, such as `T-1001-V1`. */
  id: string;
  ticket: string;
  site: string;
  /** A person's id; for a remote session also an API key's. */
  engineer: string;
  purpose: string;
  openedAt: number;
  rev: number;
  /** Without a reason, it ended with its ticket. */
  cancelled?: { at: number; reason?: string };
  /** Whether the time worked reached the ticket. Absent until the ticket has answered. */
  timeLogged?: boolean;
  /** Hashes of the Idempotency-Keys and bodies of the requests that were carried out. */
  requests: string[];
  /** Commands for the ticket. They are stored with the change that causes them, and removed once they are sent. */
  outbox: QueuedCommand[];
};

/** `stopped`: the customer withdrew consent during the session, and its summary is still missing. */
export const sessionStates = [
  'requested',
  'consented',
  'active',
  'stopped',
  'ended',
  'declined',
  'cancelled',
] as const;
export type SessionState = (typeof sessionStates)[number];

/** How staff obtained a consent that they record. */
export const consentChannels = ['phone', 'wecom', 'email', 'in-person'] as const;

export type RemoteSession = FieldWork & {
  state: SessionState;
  tool: string;
  /** `by` is who entered it: the customer's user in the portal, and otherwise the staff member that `recordedBy` names. */
  consent?: {
    name: string;
    via: 'portal' | 'key' | (typeof consentChannels)[number];
    at: number;
    by: string;
    key?: KeyRef;
    recordedBy?: string;
  };
  declined?: { name: string; at: number };
  startedAt?: number;
  endedAt?: number;
  summary?: string;
};

export const visitStates = ['dispatched', 'on-site', 'reported', 'disputed', 'signed', 'cancelled'] as const;
export type VisitState = (typeof visitStates)[number];

export const itemResults = ['done', 'not-done', 'not-applicable'] as const;
export type ChecklistItem = {
  text: string;
  result?: (typeof itemResults)[number] | undefined;
  note?: string | undefined;
};

/** `enteredAt` is later than `at` if the engineer had no connection at the time. */
export type Stamp = { at: number; enteredAt: number };

/** What the customer signs. It holds names as they were, so that its hash never changes. */
export type VisitReport = {
  visit: string;
  ticket: string;
  title: string;
  customerName: string;
  siteName: string;
  engineerName: string;
  purpose: string;
  requestedAt: number;
  checkIn: Stamp;
  checkOut: Stamp;
  checklist: ChecklistItem[];
  summary: string;
  followUp?: string;
};

/** The size of the area that a signature's points are in. */
export const signatureArea = { width: 600, height: 240 };

export type VisitSignature = {
  name: string;
  at: number;
  /** The hash of the report that was shown. */
  hash: string;
  via: 'portal' | 'key' | 'on-site';
  key?: KeyRef;
  /** Who was signed in: the signer in the portal, and the engineer on site. */
  by: string;
  /** Each stroke is x, y, x, y and so on. */
  strokes?: number[][];
};

export type Visit = FieldWork & {
  state: VisitState;
  /** When the customer asked for it. The arrival clock starts here. */
  requestedAt: number;
  plannedAt?: number;
  checklist: ChecklistItem[];
  checkIn?: Stamp;
  /** The arrival clock's due time, kept at check-in because a later visit restarts the clock. */
  arrivalDueAt?: number;
  report?: VisitReport;
  reportHash?: string;
  dispute?: { name: string; at: number; reason: string };
  signature?: VisitSignature;
};
