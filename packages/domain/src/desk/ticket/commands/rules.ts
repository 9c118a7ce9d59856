/** Ticket command payloads as the workflow receives them. HTTP bodies are in `../schema.ts`. */

import type { ContractTerms } from '../../../contracts/contract/rules.ts';
import type { Clock } from '../../../contracts/sla/rules.ts';
import type { Targeted } from '../../../platform/flow/identity/rules.ts';
import type { NoticeChannel } from '../../../platform/notice/rules.ts';
import type { Actor } from '../../../scope/rules.ts';
import type { InboundChannel } from '../../inbound/rules.ts';
import type { CustomValues, FieldValue } from '../../request-type/rules.ts';
import type { TicketContext } from '../context/rules.ts';
import type { MessageAttachment } from '../message/rules.ts';
import type {
  CheckKind,
  CommandName,
  FaultClass,
  HoldTarget,
  Impact,
  Level,
  MessageChannel,
  RequestKind,
  SelectableType,
  TicketChannel,
  Urgency,
} from '../rules.ts';

export type NextStep = { what: string; owner: string; by: number };

export type ChangeRecord = { what: string; impact: string; prevention: string } | { noChange: string };

export type ListChange = { add?: string[]; remove?: string[] };

type Message = { text: string; attachments?: MessageAttachment[] };

/** Of a message that came in through the inbound port. */
export type Inbound = {
  id: string;
  via: InboundChannel;
  unverified?: true;
  /** The message only thanks, so a resolved ticket does not wait for staff to read it. */
  onlyThanks?: true;
  /** Set if the sender changed it. */
  subject?: string;
  original?: MessageAttachment;
  /** Addresses to add to the ticket's CC. */
  cc: string[];
  replyTo?: { channel: NoticeChannel; address: string };
};

/** The last event that the author has seen. The command is refused if somebody else has written since. */
type Seen = { seenSeq?: number };

export type Place = { site: string; module: string; context: TicketContext; terms: ContractTerms };

/** A level, and its SLA clocks that are due before the ticket's own. */
export type StricterSla = { level: Level; openedAt: number; clocks: Clock[] };

/** A value that equals the ticket's confirms it. An empty `dataScope` states that no data is affected. */
export type Correction = {
  title?: string;
  description?: string;
  requester?: { name: string; email?: string; phone?: string };
  channel?: TicketChannel;
  site?: string;
  module?: string;
  impact?: Impact;
  urgency?: Urgency;
  dataScope?: string;
};

/** `at` is the time of the message. `isOwed`: it was for the one who asked, and not a copy. */
type MissedMessage = { delivery: string; at: number; isOwed: boolean };

/** Instants are epoch milliseconds. */
export type CommandBodies = {
  'acknowledge': Record<never, never>;
  'triage': {
    class?: FaultClass;
    requestKind?: RequestKind;
    estimate?: Estimate;
    level?: Level;
    levelReason?: string;
    /** Added by intake: a person chose the level. */
    isJudged?: true;
    group?: string;
    site?: string;
    module?: string;
    /** Added by intake if the site or module changes. */
    place?: Place;
  };
  'assign': { assignee?: string; group?: string };
  'respond': {
    plan: string;
    rollback?: string;
    replacement?: string;
    none?: string;
    nextSteps: NextStep[];
  } & Seen;
  /** Replies to a question and resolves it. */
  'answer': Message & Seen & { mentions?: string[] };
  'retype': { type: SelectableType; reason: string } & Seen;
  'set-fields': {
    requestType?: string;
    fields: Record<string, string>;
    /** From If-Match: the command is refused if the ticket has a later event. */
    expectedSeq?: number;
    /** Added by intake. An empty text removes a value. `keys`: all fields of the request type. */
    validated?: { requestType: { no: string; name: string }; values: FieldValue[]; keys: string[] };
  };
  'correct': Correction & {
    reason?: string;
    /** Added by intake. `from`: the site and module that the ticket had when `place` was looked up. */
    move?: { place: Place; from: Pick<Place, 'site' | 'module'> };
    /** Added by intake unless an agent gives the command. */
    byRequester?: { sla?: StricterSla };
  };
  'start': Record<never, never>;
  'workaround': { what: string; confirmedBy: string };
  'updates': Message & Seen & { visibility: 'public' | 'internal'; mentions?: string[] };
  'messages': Message & { inbound?: Inbound };
  'record-customer-message': Message & { channel: MessageChannel; from?: string };
  'mark-read': Record<never, never>;
  /** Intake sets `unagreed` and `until`, so commands of earlier releases replay unchanged. */
  'hold': { on: HoldTarget; reason: string; unagreed?: true; until?: number };
  'resume': { note?: string };
  /**
   * `outage`: when one was confirmed, and the clocks from then on that are due before the ticket's own. `isJudged`: a person
   * chose the level.
   */
  'priority': { level: Level; reason: string; isJudged?: true; outage?: { at: number; clocks: Clock[] } };
  'propose-fix': { summary: string; changeRecord?: ChangeRecord; rollback?: Rollback };
  'approve': { verdict: 'approve' | 'reject'; reason: string };
  'verify': { checks: { kind: CheckKind; result: 'pass' | 'fail'; note?: string; evidence?: string }[] };
  'rollback': { note: string };
  /** `rating`: customer satisfaction from 1 (very dissatisfied) to 5 (very satisfied). */
  'accept': { note?: string; rating?: number };
  'close': { changeRecord?: ChangeRecord; note?: string };
  /** Intake sets `unassign` if the assignee has left. */
  'reopen': { reason: string; unassign?: true };
  'cancel': { reason: string; refiledAs?: string };
  'alert-ended': { endedAt: number };
  /** A notification about the ticket was refused or bounced. `missed` is set if the customer has to hear it. */
  'delivery-failed': { recipient: string; error: string; errorCode?: string; missed?: MissedMessage };
  /** Staff have sent these deliveries again, or have told their recipient in another way. */
  'delivery-settled': { recipient: string; deliveries: string[]; isResent: boolean };
  /** Gives or corrects the rating of a ticket that was accepted or closed, or adds a remark. */
  'rate': { note?: string; rating?: number };
  /** `since`: when the triggering event became known. Default: now. */
  'attach-clock': { clock: string; since?: number; reason: string };
  /** `cancel`: a clock that is not breached yet counts as cancelled, not as met. Only a visit sets it. */
  'stop-clock': { clock: string; note?: string; cancel?: true };
  /** `source`: the visit or remote session. Each is logged once, and also on a closed ticket. */
  'log-work': { from: number; to: number; note?: string; source?: string; by?: string };
  /** `source` names what was changed: `contract/acme-2026`, `calendar/cn-office`. */
  'retarget': {
    terms: ContractTerms;
    reason: 'contract-changed' | 'calendar-changed';
    source: string;
    /** Breaches up to this time stay. Default: the command's time. */
    keepsUntil?: number;
    /** The ticket was opened without a contract, and these terms include its day. */
    covers?: true;
  };
  'tag': ListChange;
  'watch': ListChange;
  'cc': ListChange;
  'link': { ticket: string };
  'unlink': { ticket: string };
  /** Without `incident`, the ticket leaves its major incident. */
  'major-incident': { incident?: string };
  'merge': { into: string };
  /** The target's half of a merge: what it takes over from `ticket`. */
  'absorb': {
    ticket: string;
    title: string;
    tags: string[];
    watchers: string[];
    cc: string[];
    /** Commands of earlier releases lack these two. */
    sla?: StricterSla;
    details?: CustomValues & { dataScope?: string };
  };
};

/** `step` names one of the module's automated rollback steps; `instructions` are carried out and confirmed by hand. */
export type Rollback = { step: string } | { instructions: string };

/** Estimated effort of a service request. */
export type Estimate = { hours: number; note?: string };

/** A caller's offer to store the command's result itself, which saves an activity and a workflow task. */
export type Handover = {
  /** When the caller's recovery row is due, in epoch ms. From then on the workflow declines the offer. */
  until: number;
  /** The last event that the caller has read from the store. */
  storedSeq: number;
  /** That event's `notedAt`, which tells it from another event with its number. */
  storedAt?: number | undefined;
};

/** One command on its way to a ticket's workflow; it is the only argument of the update of the same name. */
export type Envelope<N extends CommandName = CommandName> = Targeted & {
  name: N;
  /** The same in every attempt: the Idempotency-Key of the request, or one made for it. */
  id: string;
  actor: Actor;
  /** When intake received it; this instant decides met or breached. Epoch ms. */
  receivedAt: number;
  requestId: string;
  /** Assigns the ticket to the actor if it has no assignee. Commands of earlier releases lack it, and replay unchanged. */
  selfAssign?: true;
  /** It repeats a step of a refiled ticket, so its events notify nobody and trigger no rule. */
  copied?: true;
  /** Without it, as in earlier releases, the workflow stores the result before it responds. */
  handover?: Handover;
  /** Further commands of the same action. All are applied, or none. */
  following?: FollowingCommand[];
  /** With `following`: the action is refused if the ticket has a later event than this. */
  plannedSeq?: number | undefined;
  body: CommandBodies[N];
};

export type AnyEnvelope = { [N in CommandName]: Envelope<N> }[CommandName];

type FollowingCommand = {
  [N in CommandName]: { name: N; body: CommandBodies[N]; selfAssign?: true };
}[CommandName];

/** An envelope with `following` has an update of its own, so that a worker of an earlier release applies no part of it. */
export const actionUpdate = 'act';

/** The commands of an action, each in its own envelope. */
export const commandsOf = ({ following = [], ...first }: AnyEnvelope): AnyEnvelope[] => {
  const { id, actor, receivedAt, requestId } = first;
  return [first, ...following.map((command) => ({ id, actor, receivedAt, requestId, ...command }))];
};
