/** Approvals: who has to sign, who may, and what an approval looks like while it waits. */

import { msg } from '@perennial/messages/plain';
import type { subjectLinks } from '../../generated/features.ts';
import type { Actor, Role } from '../../scope/rules.ts';
import type { JsonValue } from '../audit/rules.ts';
import type {
  Authentication,
  Meaning,
  Person,
  Purpose,
  RecordRef,
  Statement,
  Summary,
  Verdict,
} from '../signature/rules.ts';

/** `required`: no number of other seats makes up for it. */
export type Seat = { role: Role; count: number; required?: boolean };

/** The policies the product comes with, by id; `policies.ts` says what each asks for. */
export const policyIds = [
  'change',
  'standard-change',
  'major-change',
  'emergency-change',
  'two-of-three',
  'fleet',
  'major-fleet',
  'fix',
  'document',
  'report',
  'engineer',
  'customer',
] as const;
export type PolicyId = (typeof policyIds)[number];

export const presets = ['small-team'] as const;
export type Preset = (typeof presets)[number];

export type ApprovalPolicy = {
  id: string;
  version: number;
  seats: readonly Seat[];
  /** How many of all seats have to be filled; absent: every one. */
  need?: number;
  /** What an approving signature means. */
  meaning: Meaning;
  remindEveryMs?: number;
  deadline?: { afterMs: number; outcome: 'reject' } | { afterMs: number; outcome: 'escalate'; to: Role };
  /** The longest a seat may be handed on for; absent: not at all. */
  delegation?: { maxMs: number };
  /** How long an approval may wait for its execution; absent: nothing is executed, approved is the end. */
  validForMs?: number;
  breakGlass?: { roles: readonly Role[]; reviewers: readonly Role[]; reviewWithinMs: number };
  /** What its quorum has let begin is reviewed afterwards, too: by whom and how soon `breakGlass` says. */
  retrospective?: true;
  /** Default: author and executor are different persons, as either is from every approver. */
  executorMayBeAuthor?: boolean;
  /** People besides the author who may not sign, such as co-authors and an earlier reviewer. */
  barred?: readonly string[];
  /** Set if the vendor's preset adapted the policy; see `small-team.ts`. */
  preset?: Preset;
  /** The customer's owner may use a mailed code; see `isConfirmable`. */
  confirmable?: true;
};

export const approvalStates = ['pending', 'approved', 'executing', 'rejected', 'expired'] as const;
export type ApprovalState = (typeof approvalStates)[number];

/** A signature the approval has taken. One that is void no longer counts and stays in sight. */
export type Signed = {
  id: string;
  by: Person;
  onBehalfOf?: Person;
  role: Role;
  purpose: Purpose;
  meaning: Meaning;
  verdict: Verdict;
  reason?: string;
  authentication: Authentication;
  /** Epoch ms. */
  at: number;
  void?: { at: number; why: 'revoked' | 'record-changed'; by: string };
};

/** The mail with the code. `page` is the link at which it is entered. */
export type ConfirmationLetter = {
  kind: 'confirmationCode';
  name: string;
  code: string;
  minutes: number;
  verdict: Signed['verdict'];
  title: string;
  vendorName: string;
  page: string;
};

/** Of one seat of one approval, for [since, until). */
export type Delegation = {
  from: Person;
  to: Person;
  role: Role;
  since: number;
  until: number;
  reason: string;
};

/** An emergency is looked at afterwards by somebody who had no part in it. */
export type Retrospective = {
  reviewDueAt: number;
  overdueAt?: number;
  review?: { signature: string; by: Person; verdict: Verdict; at: number; reason?: string };
};

export type BreakGlass = Retrospective & { signature: string; by: Person; reason: string; at: number };

/**
 * Every kind of record that can be approved. `review` is a security review, `revision` belongs to a controlled
 * document, and `document` is any document that an API caller names.
 */
export const platformSubjects = [
  'change',
  'checkset',
  'concession',
  'contract',
  'document',
  'migration',
  'ticket',
  'upgrade',
] as const;
export type PlatformSubject = (typeof platformSubjects)[number];
export type ApprovalSubject = PlatformSubject | keyof typeof subjectLinks;

export type ApprovalRecord = {
  tenant: string;
  customer: string;
  /** `{subject}.{gate}.{attempt}` */
  no: string;
  subject: { type: ApprovalSubject; id: string };
  gate: string;
  attempt: number;
  title: string;
  statement: Statement;
  /** Absent from an API caller's approval, and from those of earlier releases: the statement serves instead. */
  summary?: Summary;
  record: RecordRef;
  policy: ApprovalPolicy;
  /** Whose work is approved. */
  author: Person;
  executor?: Person;
  /** Approved ahead for an execution within [from, to). */
  window?: { from: number; to: number };
  state: ApprovalState;
  signatures: Signed[];
  delegations: Delegation[];
  breakGlass?: BreakGlass;
  /** Since its execution has begun, where the policy wants one and the glass is whole. */
  retrospective?: Retrospective;
  /** Seats still empty, whether or not the quorum needs each of them. */
  missing: Seat[];
  openedAt: number;
  updatedAt: number;
  lastRemindedAt?: number;
  escalatedAt?: number;
  approvedAt?: number;
  /** Of the last event. */
  seq: number;
  rev: number;
  /** Known once the workflow has written for the first time; the run its chain began with. */
  workflow: { id: string; runId?: string };
};

export const approvalEventKinds = [
  'requested',
  'signed',
  'signature-refused',
  'command-refused',
  'approved',
  'rejected',
  'expired',
  'reminded',
  'escalated',
  'delegated',
  'revoked',
  'record-changed',
  'execution-begun',
  'glass-broken',
  'review-due',
  'reviewed',
  'review-overdue',
] as const;
export type ApprovalEventKind = (typeof approvalEventKinds)[number];

export type ApprovalEvent = {
  seq: number;
  kind: ApprovalEventKind;
  /** The instant that decides; epoch ms. */
  at: number;
  actor: Pick<Actor, 'id' | 'kind'>;
  data: { [key: string]: JsonValue };
  reason?: string;
  requestId?: string;
  /** Set on the last event of a command, on its way to the store. */
  commandId?: string;
};

/** Why a signature or a command was not taken; the words are for the one who gave it. */
export const refusals = {
  'signature.unknown': msg('approval.signature.unknown'),
  'signature.forged': msg('approval.signature.forged'),
  'signature.copied': msg('approval.signature.copied'),
  'signature.stale': msg('approval.signature.stale'),
  'signature.replayed': msg('approval.signature.replayed'),
  'signature.expired': msg('approval.signature.expired'),
  'signature.duplicate': msg('approval.signature.duplicate'),
  'signature.clock': msg('approval.signature.clock'),
  'signature.purpose': msg('approval.signature.purpose'),
  'signature.required': msg('approval.signature.required'),
  'quorum.broken': msg('approval.quorum.broken'),
  'role.notHeld': msg('approval.role.notHeld'),
  'role.notAsked': msg('approval.role.notAsked'),
  'role.seatTaken': msg('approval.role.seatTaken'),
  'role.otherCustomer': msg('approval.role.otherCustomer'),
  'person.author': msg('approval.person.author'),
  'person.barred': msg('approval.person.barred'),
  'person.notAuthor': msg('approval.person.notAuthor'),
  'person.alreadySigned': msg('approval.person.alreadySigned'),
  'person.executor': msg('approval.person.executor'),
  'person.brokeGlass': msg('approval.person.brokeGlass'),
  'delegation.none': msg('approval.delegation.none'),
  'delegation.notAllowed': msg('approval.delegation.notAllowed'),
  'delegation.notHeld': msg('approval.delegation.notHeld'),
  'delegation.notTransitive': msg('approval.delegation.notTransitive'),
  'delegation.self': msg('approval.delegation.self'),
  'delegation.period': msg('approval.delegation.period'),
  'delegation.past': msg('approval.delegation.past'),
  'reason.missing': msg('reason.required'),
  'state.closed': msg('approval.state.closed'),
  'state.notApproved': msg('approval.state.notApproved'),
  'state.executing': msg('approval.state.executing'),
  'state.alreadyApproved': msg('approval.state.alreadyApproved'),
  'window.outside': msg('approval.window.outside'),
  'revoke.none': msg('approval.revoke.none'),
  'edit.same': msg('approval.edit.same'),
  'edit.version': msg('approval.edit.version'),
  'subject.own': msg('approval.subject.own'),
  'breakGlass.notAllowed': msg('approval.breakGlass.notAllowed'),
  'review.none': msg('approval.review.none'),
} as const;
export type Refusal = keyof typeof refusals;
