/** Which audiences hear of an event: the vendor's default, or the contract's own row. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { hearsOfCorrection } from '@perennial/domain/platform/notice/correction';
import {
  type Audience,
  audiences,
  customerAudiences,
  type EventKind,
  type NoticeChannel,
  type NoticeTable,
  noticeTable,
  withFollowers,
} from '@perennial/domain/platform/notice/rules';

/** An event, and the ticket as its action left it. */
export type Notice = { event: TicketEvent; record: TicketRecord };
export type NoticePolicy = { byContract: Partial<NoticeTable> | undefined; mailEveryStep: boolean };
type Row = NoticeTable[EventKind];

const maxPoorRating = 2;

/** Begins the request id of what monitoring writes on an outage's ticket. */
export const outageReviewPrefix = 'outage-review/';

/** Steps that need nothing of the customer and carry no message. */
const bookkeeping: readonly EventKind[] = [
  'acknowledged',
  'releveled',
  'retyped',
  'fix-proposed',
  'clock-breached',
  'closed',
];

const defaultRow = ({ kind, data, actor }: TicketEvent, mailEveryStep: boolean): Row => {
  if (mailEveryStep) return noticeTable[kind];
  if (kind === 'assigned' && data.assignee === actor.id) return { webhook: 'webhook' };
  const { requester: _requester, customerContact: _contacts, ...vendorOnly } = noticeTable[kind];
  const isBookkeeping = bookkeeping.includes(kind) || (kind === 'held' && data.on !== 'customer');
  return isBookkeeping ? vendorOnly : noticeTable[kind];
};

/** A poor rating reaches the lead, and any comment the assignee, whatever the contract says. */
const feedbackRow = ({ kind, data: { rating, note } }: TicketEvent): Row => {
  if (kind !== 'accepted') return {};
  if (typeof rating === 'number' && rating <= maxPoorRating) return { assignee: 'email', lead: 'email' };
  return note ? { assignee: 'email' } : {};
};

const isOfOutage = ({ actor, requestId }: TicketEvent): boolean =>
  actor.kind === 'system' && requestId?.startsWith(outageReviewPrefix) === true;

/** A finding that occurs again, and an outage's recovery, reach those who work on its ticket. */
const recurrenceRow = (event: TicketEvent, { run, type, assignee }: TicketRecord): Row => {
  const isOfFinding = event.actor.kind === 'system' && run !== undefined && type === 'alert';
  if (event.kind !== 'update-posted' || !(isOfFinding || isOfOutage(event))) return {};
  return assignee === undefined ? { group: 'email' } : { assignee: 'email' };
};

/**
 * A finding is the vendor's own work, so the customer is mailed only if it is urgent or late, or somebody acts on it. A
 * migration mails its findings to staff itself.
 */
const isUnmailed = (
  audience: Audience,
  { kind, actor }: TicketEvent,
  { run, type, urgency, fingerprint }: TicketRecord,
): boolean =>
  run !== undefined &&
  type === 'alert' &&
  urgency === 'normal' &&
  actor.kind === 'system' &&
  !kind.startsWith('clock-') &&
  (customerAudiences.has(audience) || fingerprint?.startsWith('migration/') === true);

export const isForStaff = ({ event, record }: Notice): boolean =>
  event.visibility === 'internal' || record.refiledAs !== undefined;

export const audiencesOf = (
  event: TicketEvent,
  ticket: TicketRecord,
  { byContract, mailEveryStep }: NoticePolicy,
): Map<Audience, NoticeChannel> => {
  const chosen = byContract?.[event.kind] ?? defaultRow(event, mailEveryStep);
  const row = {
    ...feedbackRow(event),
    ...recurrenceRow(event, ticket),
    ...withFollowers(event.kind, chosen),
  };
  return new Map(
    audiences.flatMap((audience) => {
      const channel = row[audience];
      if (!channel || (isForStaff({ event, record: ticket }) && customerAudiences.has(audience))) return [];
      if (channel === 'email' && isUnmailed(audience, event, ticket)) return [];
      // The update before it has announced the recovery.
      if (channel === 'email' && event.kind === 'alert-ended' && isOfOutage(event)) return [];
      if (event.kind === 'corrected' && !hearsOfCorrection(audience, event, ticket)) return [];
      return [[audience, channel]];
    }),
  );
};
