/** Turns an inbound message into a new ticket, or into a message on one. Both are safe to repeat. */

import type { Customer } from '@perennial/domain/customers/register/schema';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { bareSubject } from '@perennial/domain/desk/inbound/subject';
import type { Inbound } from '@perennial/domain/desk/ticket/commands/rules';
import type { Guesses } from '@perennial/domain/desk/ticket/context/rules';
import { maxAttachments, openingFiles } from '@perennial/domain/desk/ticket/message/rules';
import { takesOutageConfirmation } from '@perennial/domain/desk/ticket/outage';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { listLimits } from '@perennial/domain/desk/ticket/rules';
import { oneLine, shorten } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { giveCommand } from '../../ticket/actions/give-command.ts';
import { type OpenRequest, openTicket } from '../../ticket/actions/open-ticket.ts';
import { withoutRemovedCc } from '../../ticket/queries/removed-cc.ts';
import { bodyOf } from './body.ts';
import { ccLeftOut, ccOf } from './copies.ts';
import type { Decision } from './decide.ts';
import { type InboundDeps, recorderOf, senderScope } from './deps.ts';
import { inferContext } from './infer-context.ts';
import { raisingToP1 } from './outage.ts';
import { addNote, noteForward, noteStaffMail } from './staff-message.ts';
import { followUpKey } from './thread.ts';

/** A message as its ticket may show it. `withheld`: quoted lines that only staff may read. */
export type Shown = InboundMessage & { withheld?: string | undefined };

/** An agent who has spoken to the caller vouches for them. */
const trustOf = (message: InboundMessage): Pick<Inbound, 'unverified' | 'replyTo'> => {
  const { from, replyTo } = message;
  return from.verified || recorderOf(message) ? { ...(replyTo && { replyTo }) } : { unverified: true };
};

const outageGuessOf = ({ emergency, unsure }: InboundMessage): Guesses => {
  if (emergency) return { outage: 'unchecked' };
  return unsure ? { unsure: 'unchecked' } : { noOutage: 'unchecked' };
};

type Opening = Extract<Decision, { action: 'open' }>;

/** @throws DomainError `idempotency.conflict` if another reply has just opened the follow-up. */
const open = async (
  deps: InboundDeps,
  message: InboundMessage,
  { sender, facts, followUp }: Opening,
  customer: Customer,
): Promise<TicketRecord> => {
  const { store } = deps;
  const scope = senderScope(message, sender);
  const key = followUp ? followUpKey(followUp) : `inbound/${message.id}`;
  const first = await store.tickets.findRequest(scope, key);
  const opened = first && (await store.tickets.get(scope, first.no))?.record;
  if (opened?.inbound === message.id) return opened;

  const { locale, ticketDefaults } = customer;
  const t = mailMessages(locale);
  const { id, channel, from, subject = '', text, emergency, adoption, receivedAt } = message;
  const isOutage = Boolean(emergency && (from.verified || adoption)) && facts.urgency === undefined;
  const context = await inferContext(store, { message, sender, customer, facts, followUp }, isOutage);
  const isSiteDown =
    emergency && (facts.impact ?? 'site') === 'site' && !(isOutage && context.impact === 'module');
  const isComplete = facts.site && facts.module && facts.impact && facts.urgency;
  const title = adoption?.title ?? (bareSubject(subject) || text.trim().split('\n')[0]);
  // Without an earlier ticket, `quoted` is a chat's transcript or a diagnosis.
  const whole = followUp ? message : { ...message, text: `${text}\n\n${message.quoted ?? ''}` };
  const cc = (
    await withoutRemovedCc(store, followUp, await ccOf(store, message, sender, sender.email))
  ).sort();
  const request: OpenRequest = {
    type: 'incident',
    title: shorten(oneLine(title || t('inbound.noSubject')), subject || adoption?.title ? 200 : 80),
    description:
      bodyOf(whole, locale, ...(followUp ? [t('inbound.followUp', { no: followUp.no })] : [])) ||
      subject.trim() ||
      t('inbound.filesOnly'),
    ...context,
    urgency: isOutage ? 'critical' : (facts.urgency ?? ticketDefaults?.urgency ?? 'normal'),
    ...(isOutage && isSiteDown && { level: 'P1', levelReason: t('inbound.outage') }),
    ...(context.sources.impact !== 'stated' && { guesses: outageGuessOf(message) }),
    channel,
    requester: {
      name: sender.name,
      ...(sender.email && { email: sender.email }),
      ...(sender.phone && { phone: sender.phone }),
    },
    ...openingFiles(message.attachments.slice(0, maxAttachments)),
    ...(cc.length > 0 && { cc }),
    inbound: id,
    ...(followUp && { followUpOf: followUp.no }),
    ...(isSiteDown && { outageAt: receivedAt }),
    ...(!isComplete && { needsTriage: true }),
    ...trustOf(message),
    // An agent who chooses the priority vouches for it.
    ...(adoption && facts.impact && facts.urgency && { confirmed: true }),
  };
  return (await openTicket(deps, scope, request, receivedAt, key)).record;
};

/** Tells staff what the ticket does not show of the message. */
const noteOmissions = async (
  deps: InboundDeps,
  message: Shown,
  ticket: TicketRecord,
  locale: Locale,
): Promise<void> => {
  const t = mailMessages(locale);
  const count = ccLeftOut(message, ticket);
  const text = [
    count > 0 && t('inbound.ccLeftOut', { count, max: listLimits.cc }),
    message.withheld && t('inbound.withheld', { text: message.withheld }),
  ]
    .filter(Boolean)
    .join('\n\n');
  if (text) await addNote(deps, message, ticket, { text, attachments: [] }, locale, 'omissions');
};

export const openFrom = async (
  deps: InboundDeps,
  message: Shown,
  opening: Opening,
  customer: Customer,
): Promise<string> => {
  const { staff, similar = [] } = opening;
  const { locale } = customer;
  // The customer sees only the subject of a colleague's mail, unless the agent wrote a description.
  const description = message.adoption?.text;
  const shown = staff
    ? { ...message, text: description ?? '', quoted: '', attachments: [], cc: [] }
    : message;
  const ticket = await open(deps, shown, opening, customer);
  if (staff && (description === undefined || message.attachments.length > 0))
    await noteStaffMail(deps, message, ticket, staff);
  await noteForward(deps, message, ticket, locale);
  await noteOmissions(deps, shown, ticket, locale);
  if (similar.length > 0) {
    const text = mailMessages(locale)('inbound.similar', { numbers: similar.join(', ') });
    await addNote(deps, message, ticket, { text, attachments: [] }, locale);
  }
  return ticket.no;
};

export const appendTo = async (
  deps: InboundDeps,
  message: Shown,
  { sender, ticket, subject: newSubject, onlyThanks }: Extract<Decision, { action: 'append' }>,
  locale: Locale,
): Promise<string> => {
  const { id, channel, original, receivedAt, subject = '' } = message;
  const { actor, requestId } = senderScope(message, sender);
  const attachments = message.attachments.slice(0, maxAttachments);
  const text =
    bodyOf(message, locale) ||
    (attachments.length > 0 ? '' : subject.trim() || mailMessages(locale)('inbound.noSubject'));
  const cc = await ccOf(deps.store, message, sender, ticket.requester.email);
  const inbound: Inbound = {
    id,
    via: channel,
    cc: await withoutRemovedCc(deps.store, ticket, cc),
    ...(newSubject && { subject: newSubject }),
    ...(onlyThanks && { onlyThanks }),
    ...(original && { original }),
    ...trustOf(message),
  };
  const body = { text, ...(attachments.length > 0 && { attachments }), inbound };
  const isRaised = message.confirmsOutage && takesOutageConfirmation(ticket);
  const following = isRaised && { following: [await raisingToP1(deps, message, ticket)] };
  const head = { id: `inbound:${id}`, actor, receivedAt, requestId, ...following };
  const after = await giveCommand(
    deps,
    ticket,
    recorderOf(message)
      ? { ...head, name: 'record-customer-message', body: { text, channel: 'phone', from: sender.name } }
      : { ...head, name: 'messages', body },
  );
  await noteForward(deps, message, after, locale);
  await noteOmissions(deps, message, after, locale);
  return ticket.no;
};
