/** A ticket's record, shared by intake, the workflow and the read model. */

import type { ContractTerms } from '../../../contracts/contract/rules.ts';
import type { Clock } from '../../../contracts/sla/rules.ts';
import type { PolicyId } from '../../../platform/approval/rules.ts';
import type { NoticeChannel } from '../../../platform/notice/rules.ts';
import type { CustomValues } from '../../request-type/rules.ts';
import type { ChangeRecord, Estimate, NextStep, Rollback } from '../commands/rules.ts';
import type { FieldSources, Guesses, SourcedField, TicketContext } from '../context/rules.ts';
import type {
  CheckKind,
  CommandName,
  FaultClass,
  HoldTarget,
  Impact,
  Level,
  RequestKind,
  TicketChannel,
  TicketStateName,
  TicketType,
  Urgency,
} from '../rules.ts';
import type { Writer } from '../turn/rules.ts';

export type Requester = { name: string; email?: string; phone?: string };

export type { GroupRef, TicketContext } from '../context/rules.ts';

export type FirstPlan = {
  plan: string;
  rollback?: string;
  replacement?: string;
  none?: string;
  nextSteps: NextStep[];
  at: number;
  by: string;
};

export type CheckResult = {
  kind: CheckKind;
  /** `inconclusive`: the check could not be run; somebody has to check that kind by hand. */
  result: 'pass' | 'fail' | 'inconclusive';
  at: number;
  by: string;
  automated: boolean;
  check?: string;
  note?: string;
  evidence?: string;
};

export type Fix = {
  attempt: number;
  summary: string;
  rollback?: Rollback;
  proposedAt: number;
  proposedBy: string;
  appliedAt?: number;
  checks: CheckResult[];
  /** The signed approval it was applied under; `begun` with its first check. */
  approval?: { no: string; at: number; mayNotExecute: string[]; begun?: true };
};

/** Awaits a lead's `approve` command or, if `no` is set, the signatures of that approval. */
export type PendingApproval = {
  attempt: number;
  since: number;
  role?: 'lead';
  no?: string;
  policy?: PolicyId;
};

/** Set on tickets that came in through the inbound port. */
export type TicketOrigin = {
  /** The id of the inbound message that opened it. */
  inbound?: string;
  /** The channel could not prove who sent that message. */
  unverified?: true;
  /** Opened after the customer's last contract had ended. It has no SLA, and counts in no contract's figures. */
  uncovered?: true;
  /** When staff entered it, if they gave an earlier time of report. That time is `openedAt`. */
  enteredAt?: number;
  /** Its site, module or priority are the customer's defaults. Removed by triage. */
  needsTriage?: true;
  /** Where its context came from. Read it with `sourceOf`. */
  sources?: FieldSources;
  /** What was inferred at the opening, and what became of each guess. For staff only. */
  guesses?: Guesses;
  /** The cancelled ticket that it replaces. For staff only. */
  refiledFrom?: string;
  /** When the customer reported or confirmed that the whole system is down. */
  outageAt?: number;
  /** The ended ticket that it continues. */
  followUpOf?: string;
  /** Where the customer last wrote from, if that was not email or the portal. */
  replyTo?: { channel: NoticeChannel; address: string };
};

/** Everything fixed at opening. Later changes live in `TicketRecord`. */
export type TicketSnapshot = TicketOrigin &
  CustomValues & {
    cc?: string[];
    tenant: string;
    no: string;
    /** Position of the ticket in the tenant, for paging. */
    number: number;
    customer: string;
    site: string;
    module: string;
    type: TicketType;
    title: string;
    description: string;
    channel: TicketChannel;
    impact: Impact;
    urgency: Urgency;
    requester: Requester;
    attachments: string[];
    attachmentNames?: Record<string, string>;
    /** The alert's id at its source, for tickets opened by an alert. */
    fingerprint?: string;
    /** The migration or version plan that owns the ticket and tracks its time. It consumes no entitlement. */
    run?: string;
    context: TicketContext;
    terms: ContractTerms;
    openedAt: number;
  };

export type Hold = {
  /** It waits for a window at a site that has none, so it pauses no clock. */
  unagreed?: true;
  /** The end of the maintenance window, when the ticket resumes. */
  until?: number;
  on: HoldTarget;
  reason: string;
  since: number;
  from: TicketStateName;
};

export type Undelivered = {
  since: number;
  deliveries: string[];
  /** The first response was among them, so it is owed again. */
  owesResponse?: true;
  /** The reason of the hold that this ended. Sending again restores it. */
  hold?: string;
};

export type Milestones = {
  acknowledgedAt?: number;
  triagedAt?: number;
  respondedAt?: number;
  workaroundAt?: number;
  resolvedAt?: number;
  /** Equals `resolvedAt` if an answer resolved the ticket: nothing was fixed or verified. */
  answeredAt?: number;
  recordedAt?: number;
  acceptedAt?: number;
  closedAt?: number;
  cancelledAt?: number;
  archivedAt?: number;
  lastPublicUpdateAt?: number;
};

/** The read model of a ticket: what the workflow flushes and what lists, boards and `GET` show. */
export type TicketRecord = TicketOrigin &
  CustomValues & {
    tenant: string;
    no: string;
    number: number;
    customer: string;
    site: string;
    module: string;
    type: TicketType;
    state: TicketStateName;
    level: Level;
    levelReason?: string;
    title: string;
    description: string;
    channel: TicketChannel;
    impact: Impact;
    urgency: Urgency;
    requester: Requester;
    attachments: string[];
    /** By hash. Equal bytes are stored once, so the stored file may have the name that another customer gave it. */
    attachmentNames?: Record<string, string>;
    fingerprint?: string;
    run?: string;
    /** For staff only. Lower case, sorted, and absent when there are none. */
    tags?: string[];
    /** Staff who are notified of its messages and main steps. */
    watchers?: string[];
    /** Email addresses that get the requester's mail. */
    cc?: string[];
    /** Related tickets, of any customer. For staff only. */
    links?: string[];
    /** For staff only. */
    majorIncident?: string;
    /** A merged ticket is `cancelled`. */
    merged?: {
      into: string;
      at: number;
      /** The names of the SLA clocks that were still running or paused. */
      clocks?: string[];
    };
    mergedFrom?: string[];
    /** The ticket that replaces this cancelled one, usually another customer's. For staff only. */
    refiledAs?: string;
    /** The fields that were last set by an answer of the requester. */
    answered?: SourcedField[];
    /** When such an answer raised the level. The stricter clocks count from then. */
    raisedAt?: number;
    /** What that answer replaced, until the level changes again. */
    beforeAnswer?: { level: Level; urgency: Urgency };
    /** The person who opened it, if it was one. */
    openedBy?: string;
    /** Where an imported ticket comes from: its old numbers, when it was opened there, and when it was imported. */
    imported?: { source: string; id: string; aliases?: string[]; openedAt: number; at: number };
    class?: FaultClass;
    requestKind?: RequestKind;
    estimate?: Estimate;
    assignee?: string;
    group?: string;
    context: TicketContext;
    contract: { id: string; version: number };
    /** Its clocks run on the vendor's own targets, because the contract has no SLA entered. */
    ownTargets?: true;
    plan?: FirstPlan;
    workaround?: { what: string; confirmedBy: string; at: number };
    fix?: Fix;
    changeRecord?: ChangeRecord;
    hold?: Hold;
    /** The contract requires approval for its type or class. */
    needsApproval?: true;
    pendingApproval?: PendingApproval;
    pendingRollback?: { instructions: string; since: number };
    /** When the first unread customer message on the resolved ticket arrived. Automatic closing is suspended meanwhile. */
    unreadSince?: number;
    /** Messages that the customer did not get. Automatic closing is suspended meanwhile. For staff only. */
    undelivered?: Undelivered;
    /** Absent until the second event. */
    lastWriter?: Writer;
    /** How long automatic closing has been suspended since the ticket was resolved. */
    autoCloseSuspendedMs?: number;
    /** Hours spent, as they were logged. */
    work?: { from: number; to: number; by: string; note?: string; source?: string }[];
    /** Satisfaction given on acceptance, from 1 (very dissatisfied) to 5 (very satisfied). */
    rating?: number;
    alertEndedAt?: number;
    escalation?: { step: number; to?: string };
    milestones: Milestones;
    clocks: Clock[];
    next: CommandName[];
    nextDeadline?: number;
    openedAt: number;
    updatedAt: number;
    /** Number of the last event; grows by one per event. */
    seq: number;
    /** Version of this record; grows with every flush that changes it and survives continue-as-new. */
    rev: number;
  };

/** An answer changes nothing at the site, so it needs no change record. */
export const lacksChangeRecord = ({
  changeRecord,
  milestones,
}: {
  changeRecord?: object;
  milestones: { answeredAt?: number | string };
}): boolean => changeRecord === undefined && milestones.answeredAt === undefined;

/** The fields that format 11 adds to older tickets. A running workflow gets them by this signal. */
export type Completion = Pick<TicketRecord, 'attachmentNames' | 'lastWriter' | 'sources'>;
export const completeSignal = 'complete';
