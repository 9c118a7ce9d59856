/** Brings a reported or possible outage that did not become a P1 to a person: by a page, or through the triage inbox. */

import { type InboundMessage, inboundLimits } from '@perennial/domain/desk/inbound/rules';
import { messagePagingId } from '@perennial/domain/desk/paging/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import { DomainError } from '@perennial/domain/errors';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { EventKind } from '@perennial/domain/platform/notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import type { InboundResult } from '@perennial/store/desk/inbound/port';
import { everyItem } from '@perennial/store/every-item';
import { notify } from '@perennial/store/platform/notification/notify';
import type { Delivery } from '@perennial/store/platform/notification/port';
import { assigneeOrLeads } from '@perennial/store/platform/notification/recipients';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { vendorScope } from './deps.ts';
import { linkToSameOutage, raiseToP1 } from './outage.ts';

type Escalation = Pick<InboundResult, 'pagedAt' | 'triage'> & { notices?: Delivery[] };

const headlineOf = ({ outcome, subject, text }: InboundMessage): string =>
  oneLine((outcome === 'appended' ? text : subject || text).slice(0, 1_000), 200);

/** In the triage inbox, `ticket` is only a hint. */
const ticketOf = async (store: Store, message: InboundMessage): Promise<TicketRecord | undefined> =>
  message.outcome !== 'triage' && message.ticket
    ? (await store.tickets.get(vendorScope(message), message.ticket))?.record
    : undefined;

/** Returns false if the rate limit allows no page. */
const page = async (store: Store, message: InboundMessage, ticket?: TicketRecord): Promise<boolean> => {
  const { tenant, id } = message;
  if (!(await store.inbound.claimPage(message))) return false;
  const about = ticket ? ({ kind: 'ticket', id: ticket.no } as const) : ({ kind: 'triage', id } as const);
  await store.pagings.start(tenant, { ...about, message: id, title: headlineOf(message) }, ticket);
  return true;
};

const inReview = ({ receivedAt, triage }: InboundMessage): NonNullable<Escalation['triage']> => ({
  reason: 'maybeOutage',
  ...triage,
  dueAt: receivedAt + inboundLimits.outageReviewMs,
});

/** The notification is sent at most once a minute, so that a burst does not flood the leads. */
const askForReview = async (
  { store, now }: UseCaseDeps,
  message: InboundMessage,
  ticket?: TicketRecord,
): Promise<Escalation> => {
  const { tenant } = message;
  const { outageReviewMs } = inboundLimits;
  const notices = notify({
    id: `inbound-review/${tenant}/${Math.floor(now() / 60_000)}`,
    tenant,
    event: 'reminder',
    about: 'inbound',
    now: now(),
    to: await assigneeOrLeads(store, vendorScope(message), ticket?.assignee),
    text: ({ locale }) => ({
      subject: mailMessages(locale)('inbound.reviewSubject', {
        title: `${ticket?.no ?? ''} ${headlineOf(message)}`.trim(),
      }),
      text: mailMessages(locale)('inbound.reviewText', { minutes: outageReviewMs / 60_000 }),
      path: '/triage',
    }),
  });
  return { triage: inReview(message), notices };
};

const alert = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  ticket?: TicketRecord,
): Promise<Escalation> => {
  const { store, now } = deps;
  const { emergency, adoption, intent, outcome } = message;
  const isStated = intent?.kind === 'open' && intent.impact !== undefined && outcome === 'opened';
  if (adoption || isStated || (ticket?.level === 'P1' && isUnresolved(ticket))) return {};
  if (emergency && ticket && (await store.pagings.isOutagePaged(ticket))) return {};
  if (emergency && (await page(store, message, ticket)))
    return { pagedAt: now(), ...(ticket && { triage: inReview(message) }) };
  return askForReview(deps, message, ticket);
};

/** `message` has its outcome. */
export const escalate = async (deps: UseCaseDeps, message: InboundMessage): Promise<Escalation> => {
  const { emergency, unsure, outcome = '' } = message;
  if (!(emergency || unsure) || !['opened', 'appended', 'triage'].includes(outcome)) return {};
  const ticket = await ticketOf(deps.store, message);
  const escalation = await alert(deps, message, ticket);
  if (emergency && ticket) await linkToSameOutage(deps, message, ticket);
  return escalation;
};

/** The messages whose paging ends with this dismissal. A ticket has one paging at a time, which later reports share. */
const noLongerUrgent = async (store: Store, dismissed: InboundMessage): Promise<InboundMessage[]> => {
  const ticket = dismissed.triage?.reason === 'maybeOutage' ? await ticketOf(store, dismissed) : undefined;
  if (!ticket) return [dismissed];
  if (ticket.level === 'P1') return [];
  const paged = await store.inbound.pagedOn(ticket.tenant, ticket.no);
  const lastOpenAt = Math.max(
    ...paged.filter(({ triage }) => !triage?.handled).map(({ pagedAt = 0 }) => pagedAt),
  );
  return paged.filter(({ pagedAt = 0 }) => pagedAt > lastOpenAt);
};

/** Takes messages out of the triage inbox, and ends the paging about them. Returns how many. */
export const dismissInbound = async (
  store: Store,
  scope: Scope,
  id: string,
  how: { reason: string; sameSender: boolean },
): Promise<number> => {
  const dismissed = await store.inbound.dismiss(scope, id, how);
  for (const one of dismissed.filter(({ pagedAt }) => pagedAt))
    for (const paged of await noLongerUrgent(store, one))
      await store.pagings.end(scope, messagePagingId(paged.id));
  return dismissed.length;
};

/** An agent confirms a possible outage. @throws DomainError `inbound.handled` unless it waits for that. */
export const confirmReview = async (
  deps: UseCaseDeps,
  scope: Scope,
  message: InboundMessage,
): Promise<void> => {
  const { id, triage } = message;
  const ticket = await ticketOf(deps.store, message);
  if (!ticket || triage?.reason !== 'maybeOutage' || triage.handled)
    throw new DomainError('inbound.handled', msg('inbound.notInReview'));
  if (!isUnresolved(ticket) && !ticket.next.includes('reopen'))
    throw new DomainError('inbound.refused', msg('inbound.reopenFirst', { no: ticket.no }));
  // A ticket has one paging at a time, and the P1 must start its own.
  await deps.store.pagings.end(scope, messagePagingId(id));
  const raised =
    ticket.level === 'P1' && isUnresolved(ticket) ? ticket : await raiseToP1(deps, scope, message, ticket);
  await linkToSameOutage(deps, message, raised);
  await dismissInbound(deps.store, scope, id, { reason: 'P1', sameSender: false });
};

/** Tagging or assigning a ticket does not show that anybody has read the message. */
const reviewKinds: readonly EventKind[] = [
  'acknowledged',
  'triaged',
  'responded',
  'update-posted',
  'resolved',
  'cancelled',
];

const isReview = ({ kind, actor }: Pick<TicketEvent, 'kind' | 'actor'>): boolean =>
  kind === 'releveled' || (actor.kind === 'person' && reviewKinds.includes(kind));

/**
 * Pages about an overdue message that may report an outage, unless a person has dealt with its ticket since. Returns
 * whether the message still waits.
 */
export const escalateOverdue = async (store: Store, message: InboundMessage): Promise<boolean> => {
  const { id, emergency, unsure, pagedAt, receivedAt } = message;
  if (!(emergency || unsure)) return true;
  const scope = vendorScope(message);
  const ticket = await ticketOf(store, message);
  const events = ticket ? await everyItem((one) => store.tickets.timeline(scope, ticket.no, one)) : [];
  const isSeen = events.some((event) => event.at >= receivedAt && isReview(event));
  if (!ticket || !isSeen) {
    if (!pagedAt && !(ticket && (await store.pagings.isOutagePaged(ticket))))
      await page(store, message, ticket);
    return true;
  }
  await store.inbound.dismiss(scope, id, { reason: ticket.level, sameSender: false });
  return false;
};
