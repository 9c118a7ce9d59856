/** The text that people typed into a ticket, and who may read each piece. */

import type { TicketRecord } from '../../desk/ticket/record/rules.ts';
import { wordsForCustomer } from '../../desk/ticket/text-readers.ts';
import type { TicketEvent } from '../audit/rules.ts';

export type Passage = { text: string; internal: boolean };

/** Fields of an event's data that hold typed text, at any depth. The others are ids and enum values. */
const typedFields: ReadonlySet<string> = new Set([
  'subject',
  'text',
  'note',
  'comment',
  'summary',
  'plan',
  'rollback',
  'replacement',
  'none',
  'what',
  'reason',
  'instructions',
  'evidence',
  'impact',
  'prevention',
  'noChange',
  'name',
]);

export const typedIn = (value: unknown, field = ''): string[] => {
  if (typeof value === 'string') return typedFields.has(field) && value !== '' ? [value] : [];
  if (Array.isArray(value)) return value.flatMap((item) => typedIn(item, field));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => typedIn(inner, name));
};

export type SearchedEvent = Pick<TicketEvent, 'kind' | 'data' | 'reason' | 'visibility' | 'actor'>;

export const passagesOfEvent = (event: SearchedEvent): Passage[] => {
  const { kind, visibility, actor } = event;
  const isReasonTyped = actor.kind !== 'system' && kind !== 'terms-changed' && kind !== 'opened';
  const textsOf = ({ data, reason }: Pick<SearchedEvent, 'data' | 'reason'>): string[] =>
    typedIn([data, isReasonTyped && { reason }]);
  const shown = visibility === 'public' ? textsOf(wordsForCustomer(event)) : [];
  return textsOf(event).map((text) => ({ text, internal: !shown.includes(text) }));
};

/** What the vendor wrote to the customer in an event with these passages. */
export const replyIn = ({ actor }: SearchedEvent, passages: readonly Passage[]): string =>
  actor.kind === 'person' || actor.kind === 'key'
    ? passages.flatMap(({ text, internal }) => (internal ? [] : text)).join('\n')
    : '';

/** The events whose reply can stand for a ticket's answer, the best last. */
export const answerKinds: readonly TicketEvent['kind'][] = [
  'responded',
  'update-posted',
  'resolved',
  'fix-proposed',
];

export const searchedFields = [
  'title',
  'description',
  'requester',
  'levelReason',
  'changeRecord',
  'fix',
  'estimate',
  'tags',
  'imported',
  'fields',
] as const;
export type SearchedRecord = Pick<TicketRecord, (typeof searchedFields)[number]> & {
  context?: { dataScope?: string };
};

/** The description first. Apart from the title, everything else is in the ticket's events. */
export const passagesOfRecord = ({
  description,
  requester,
  levelReason,
  context: { dataScope = '' } = {},
  changeRecord,
  fix,
  estimate,
  fields,
  tags = [],
}: SearchedRecord): Passage[] => [
  ...[description, dataScope, ...typedIn([fields, changeRecord, requester])]
    .filter((text) => text !== '')
    .map((text) => ({ text, internal: false })),
  ...[...typedIn([fix?.rollback, estimate, { reason: levelReason }]), ...tags].map((text) => ({
    text,
    internal: true,
  })),
];

/** Events that change neither a ticket's text nor whether it is solved. */
const textless: ReadonlySet<string> = new Set<TicketEvent['kind']>([
  'acknowledged',
  'assigned',
  'started',
  'message-read',
  'clock-warning',
  'clock-breached',
  'breach-withdrawn',
  'escalated',
  'escalation-skipped',
  'terms-changed',
  'update-due',
  'archived',
]);

export const changesSearch = ({ kind }: Pick<TicketEvent, 'kind'>): boolean => !textless.has(kind);
