/** Puts what colleagues write by mail on a ticket. Only a personal token for a public reply lets the customer read it. */

import type { Person } from '@perennial/domain/customers/register/schema';
import type { InboundMessage } from '@perennial/domain/desk/inbound/rules';
import { isAgent } from '@perennial/domain/desk/ticket/access';
import { maxAttachments } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import type { UseCaseDeps } from '../../../deps.ts';
import { staffActor } from '../../../platform/people/actions/staff-actor.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';
import { bodyOf } from './body.ts';
import { vendorScope } from './deps.ts';
import { audienceOf, type ReplyAudience } from './staff-audience.ts';

/** The note's author is the agent who adopted the message, or else Perennial. `key` sets several notes on one message apart. */
export const addNote = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  ticket: TicketRecord,
  note: Pick<InboundMessage, 'text' | 'attachments'>,
  locale: Locale,
  key = 'note',
): Promise<void> => {
  await giveCommand(deps, ticket, {
    name: 'updates',
    id: `inbound-${key}:${message.id}`,
    actor: message.adoption?.by ?? systemActor,
    receivedAt: deps.now(),
    requestId: vendorScope(message).requestId,
    body: {
      text: bodyOf(note, locale),
      attachments: note.attachments.slice(0, maxAttachments),
      visibility: 'internal',
    },
  });
};

export const noteForward = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  ticket: TicketRecord,
  locale: Locale,
): Promise<void> => {
  if (!message.forwardedBy) return;
  const text = mailMessages(locale)('inbound.forwardedBy', message.forwardedBy);
  await addNote(deps, message, ticket, { text, attachments: [] }, locale);
};

export const noteStaffMail = (
  deps: UseCaseDeps,
  message: InboundMessage,
  ticket: TicketRecord,
  { name, locale }: Person,
): Promise<void> => {
  const text = mailMessages(locale)('inbound.staffMail', { name, text: message.text });
  return addNote(deps, message, ticket, { ...message, text }, locale);
};

/** Returns undefined, and writes nothing, if the sender may no longer write on tickets. */
export const postStaffReply = async (
  deps: UseCaseDeps,
  message: InboundMessage,
  ticket: TicketRecord,
  staff: Person,
): Promise<ReplyAudience | undefined> => {
  const scope = vendorScope(message);
  const actor = await staffActor(deps, scope, staff.id);
  if (!actor || !isAgent({ ...scope, actor })) return undefined;
  const audience = await audienceOf(deps.store, message, ticket);
  await giveCommand(deps, ticket, {
    name: 'updates',
    id: `inbound:${message.id}`,
    actor: { ...actor, name: staff.name },
    receivedAt: message.receivedAt,
    requestId: scope.requestId,
    ...(audience.visibility === 'public' && { selfAssign: true }),
    body: {
      text: bodyOf(message, staff.locale),
      attachments: message.attachments.slice(0, maxAttachments),
      visibility: audience.visibility,
    },
  });
  return audience;
};
