/**
 * Erasure of a person: asked by one administrator, confirmed by another, carried out in the background. The opaque id
 * stays, since it stands in chains; what can tell who it was goes. Instants are epoch ms.
 */

import { type Message, msg } from '@perennial/messages/plain';
import type { Actor } from '../../scope/rules.ts';

/** `waiting`: done but for open work that still names the person; it is swept once it is archived. */
export const erasureStates = ['asked', 'cancelled', 'running', 'waiting', 'done'] as const;
export type ErasureState = (typeof erasureStates)[number];

/** Who took a step of it, and why. */
export type ErasureStep = { by: string; at: number; reason?: string };

/** What stays, by what it is; `count` where it is rows. */
export type Retained = { what: RetainedKind; count?: number; why: { 'zh-CN': string; 'en': string } };

export type Erasure = {
  tenant: string;
  person: string;
  /** Of a contact or a requester, until the erasure is confirmed or cancelled. */
  name?: string;
  state: ErasureState;
  asked: ErasureStep;
  confirmed?: ErasureStep;
  cancelled?: ErasureStep;
  /** Rows changed or removed, by collection. */
  counts: { readonly [collection: string]: number };
  /** Open work that still names the person: `ticket/T-1001`, `approval/M-7.cutover.1`. */
  remaining: readonly string[];
  retained: readonly Retained[];
  /** The items of the review list, by state. */
  review?: ReviewCounts;
  /** It began under a release that replaced every matching text, so it may have changed other people's records. */
  byText?: true;
  doneAt?: number;
  /** Set while a page cannot be swept; it is tried again. */
  error?: string;
};

/**
 * `text` contains one of the person's names or addresses, and `contact` has one. `entry` is the title or description of
 * their ticket, and `field` one of its custom fields. `notifications` are the stored copies of a record's mails.
 */
export const reviewKinds = ['text', 'contact', 'entry', 'field', 'file', 'notifications'] as const;
export type ReviewKind = (typeof reviewKinds)[number];

/** A `ticked` item waits for the next sweep, or until its record is archived. */
export const reviewStates = ['open', 'ticked', 'erased', 'kept'] as const;
export type ReviewState = (typeof reviewStates)[number];
export type ReviewCounts = Record<ReviewState, number>;

/** A value that may be about the person, with its identical copies in the record's timeline and audit trail. */
export type ReviewItem = {
  id: string;
  /** Such as `ticket/T-1001`. */
  record: string;
  customer?: string;
  kind: ReviewKind;
  field: string;
  /** Removed when the item is erased, or the review is complete. */
  excerpt?: string;
  state: ReviewState;
};

/** A text outside the person's customer in which an erasure `byText` has put the pseudonym. */
export type EarlierChange = {
  person: string;
  record: string;
  customer?: string;
  field: string;
  excerpt: string;
};

/** What somebody else has to take over before a person can be erased. */
export type Obstacle = Message & {
  code:
    | 'ticket.assigned'
    | 'approval.open'
    | 'group.lead'
    | 'person.manager'
    | 'rota.only'
    | 'rota.member'
    | 'record.owner'
    | 'site.accountManager'
    | 'contract.names';
  /** `ticket/T-1001`, `groups/wms`. */
  subject: string;
};

/** A pseudonym continues with a code that tells erased people apart, and says nothing about them. */
export const pseudonymPrefix = 'erased person ';

/** What releases before store format 11 wrote. A sweep replaces it. */
export const formerPseudonymOf = (person: string): string => pseudonymPrefix + person;

/** The id under which a ticket's requester is erased, if the customer does not list them. */
export const requesterId = (ticket: string): string => `requester-${ticket.toLowerCase()}`;

/** Matches every pseudonym. A full stop after one is not part of its code. */
export const pseudonyms = /erased person [a-z\d](?:[\w.-]*[a-z\d])?/g;

/** In place of a whole text the person wrote. */
export const erasedText = '[erased]';

export type RetainedKind =
  | 'signatures'
  | 'signature-challenges'
  | 'audit-events'
  | 'roles-and-training'
  | 'attachment-bytes'
  | 'workflow-histories'
  | 'search-terms'
  | 'unreviewed'
  | 'kept-on-review';

/** Why each of them stays. */
export const retainedWhy: Record<RetainedKind, Retained['why']> = {
  'signatures': {
    'zh-CN': '电子签名须载明签署人的印刷体姓名，并在受控记录的保存期内留存',
    'en': 'an electronic signature must show the printed name of its signer for as long as the signed record is kept',
  },
  'signature-challenges': {
    'zh-CN': '签名所应答的挑战即其签署内容，属于签名证据',
    'en': 'the statements that the person signed, as evidence of those signatures',
  },
  'audit-events': {
    'zh-CN': '事件发生的事实及不含姓名的标识须留存，否则无法证明审计链完整',
    'en': 'audit events, with the person’s ID but without the erased values, so that the audit trail still verifies',
  },
  'roles-and-training': {
    'zh-CN': '签署时所持角色与培训的证明，仅含标识',
    'en': 'the roles and training that the person had when signing, by ID only',
  },
  'attachment-bytes': {
    'zh-CN': '本人的原始邮件及勾选的文件由每日清理任务删除；其他记录仍在使用的文件予以保留，且不检索文件内容',
    'en': 'the daily purge deletes the original mails of the person and the ticked files; files that other records use stay, and are not searched',
  },
  'workflow-histories': {
    'zh-CN': '流程引擎的历史在命名空间的保留期届满后自动删除',
    'en': 'workflow histories, until Temporal’s retention period ends',
  },
  'unreviewed': {
    'zh-CN': '待核对的文字、自定义字段和文件；勾选之前保持原样',
    'en': 'texts, custom fields and files on the review list; they stay unchanged unless somebody ticks them',
  },
  'kept-on-review': { 'zh-CN': '经核对后决定保留的内容', 'en': 'items that a reviewer decided to keep' },
  'search-terms': {
    'zh-CN': '用于检索的姓名和联系方式，保留至核对完毕且相关工作全部归档',
    'en': 'the names and addresses that are searched for, until the review is complete and open work is archived',
  },
};

type Asker = Pick<Actor, 'id' | 'roles'>;

export type SecondPersonFault = 'key' | 'self' | 'same';

export const secondPersonFaults: Record<SecondPersonFault, Message> = {
  key: msg('erasure.personRequired'),
  self: msg('erasure.self'),
  same: msg('erasure.samePerson'),
};

/** Why this caller may not take the step. Only a session proves a person: somebody else may have made a person's key. */
export const askingFault = (asker: Asker, person: string): SecondPersonFault | undefined => {
  if (asker.roles === undefined) return 'key';
  return asker.id === person ? 'self' : undefined;
};

export const confirmingFault = (
  asker: Asker,
  { person, asked }: Pick<Erasure, 'person' | 'asked'>,
): SecondPersonFault | undefined =>
  askingFault(asker, person) ?? (asker.id === asked.by ? 'same' : undefined);
