/** The times and messages of an imported ticket, as events. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { instantOf } from '@perennial/domain/contracts/calendar/zone';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import { unknownAuthor } from '@perennial/domain/desk/ticket-import/export';
import type { ExchangeMessage, ExchangeTicket } from '@perennial/domain/desk/ticket-import/schema';
import { invalidField } from '@perennial/domain/errors';
import type { EventActor, TicketEvent } from '@perennial/domain/platform/audit/rules';
import { msg } from '@perennial/messages/message';
import { type Directory, nameKey } from './directory.ts';

export type Times = {
  openedAt: number;
  closedAt: number;
  messages: (Omit<ExchangeMessage, 'at'> & { at: number })[];
};

export const isHistory = ({ state }: ExchangeTicket): boolean =>
  ['resolved', 'closed', 'cancelled'].includes(state);

/** Sorts the messages by time. @throws DomainError `request.invalid` for a time that cannot be right. */
export const timesOf = (ticket: ExchangeTicket, { timeZone }: Site, now: number): Times => {
  const instant = (path: string, time: string): number => {
    const written = Date.parse(/(Z|[+-]\d\d:\d\d)$/.test(time) ? time : `${time}Z`);
    if (written < dayMs || written > now + dayMs)
      throw invalidField(path, 'range', msg('ticketImport.timeOutOfRange', { time }));
    return /(Z|[+-]\d\d:\d\d)$/.test(time) ? written : instantOf(timeZone, written);
  };
  const openedAt = instant('/openedAt', ticket.openedAt);
  let last = openedAt;
  const messages = ticket.messages.map((message, i) => {
    if (message.at !== undefined) last = instant(`/messages/${i}/at`, message.at);
    return { ...message, at: last };
  });
  messages.sort((a, b) => a.at - b.at);
  const closedAt = ticket.closedAt === undefined ? undefined : instant('/closedAt', ticket.closedAt);
  // A closing date without a time is midnight, which may be before the opening on the same day.
  if (closedAt !== undefined && closedAt <= openedAt - dayMs && isHistory(ticket))
    throw invalidField('/closedAt', 'range', msg('ticketImport.closedBeforeOpened'));
  return { openedAt, closedAt: Math.max(openedAt, closedAt ?? messages.at(-1)?.at ?? 0), messages };
};

type Context = {
  directory: Directory;
  customer: string;
  now: number;
  attachment: (file: { name: string; sha256: string }) => MessageAttachment;
};

const actorOf = (
  { directory, customer }: Context,
  name: string | undefined,
  fromCustomer: (ofCustomer: boolean | undefined) => boolean,
): EventActor => {
  const person = name === undefined ? undefined : directory.person(name, customer);
  const ofCustomer = person && person.customer !== undefined;
  const isCustomer = fromCustomer(ofCustomer);
  // A namesake on the other side is not the author.
  const author = ofCustomer === isCustomer ? person : undefined;
  return {
    id: author?.id ?? unknownAuthor,
    ...(isCustomer ? { kind: 'customer', role: 'customer' } : { kind: 'person', role: 'agent' }),
    ...(name === undefined ? {} : { name: author?.name ?? name }),
  };
};

type Step = Pick<TicketEvent, 'kind' | 'at' | 'actor' | 'visibility' | 'data'>;

/** `opening` is the data of the first event. */
export const eventsOf = (
  ticket: ExchangeTicket,
  times: Times,
  opening: TicketEvent['data'],
  context: Context,
): TicketEvent[] => {
  const { name, email } = ticket.requester;
  const isRequester = (author = ''): boolean =>
    [name, email].some((one) => one !== undefined && nameKey(one) === nameKey(author));
  const messages = times.messages
    .filter(({ text, attachments }) => text !== '' || attachments.length > 0)
    .map(({ at, author, from, fromHint, visibility, text, attachments }): Step => {
      const actor = actorOf(context, author, (ofCustomer) =>
        from
          ? from === 'customer'
          : (ofCustomer ?? (fromHint ? fromHint === 'customer' : isRequester(author))),
      );
      const data = {
        text,
        ...(attachments.length > 0 ? { attachments: attachments.map(context.attachment) } : {}),
      };
      if (visibility?.toLowerCase() !== 'public')
        return { kind: 'note-added', at, actor, visibility: 'internal', data };
      return {
        kind: actor.kind === 'customer' ? 'message-received' : 'update-posted',
        at,
        actor,
        visibility: 'public',
        data,
      };
    });
  const isContact = name !== undefined && context.directory.isContact(name, context.customer);
  const requester = actorOf(context, name ?? email, (ofCustomer) => isContact || (ofCustomer ?? true));
  const steps: Step[] = [
    { kind: 'opened', at: times.openedAt, actor: requester, visibility: 'public', data: opening },
    ...messages,
  ];
  if (isHistory(ticket)) {
    const kind = ticket.state === 'cancelled' ? 'cancelled' : 'closed';
    const actor = { id: unknownAuthor, kind: 'system', role: 'system' };
    const after = steps.findLastIndex(({ at }) => at <= times.closedAt);
    steps.splice(after + 1, 0, { kind, at: times.closedAt, actor, visibility: 'public', data: {} });
  }
  return steps.map((step, i) => ({ seq: i + 1, ...step, notedAt: context.now, changes: [] }));
};
