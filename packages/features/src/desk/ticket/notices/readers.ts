/** Who is notified of an action, and of which of its events. The preview and the dispatcher both ask here. */

import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { mainEventOf } from '@perennial/domain/platform/notice/action';
import { type Route, routesTo } from '@perennial/domain/platform/notice/channel';
import { invitesPublicReply } from '@perennial/domain/platform/notice/public-reply';
import {
  type Audience,
  customerAudiences,
  type NoticeChannel,
} from '@perennial/domain/platform/notice/rules';
import { type ContactRows, isTicketReader } from '@perennial/domain/platform/notice/subscribers';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { contactRowsOf } from '@perennial/store/platform/notification/contact-rows';
import type { Store } from '../../../store.ts';
import { isUnanswered } from './acknowledgement.ts';
import { emailWhilePaged, robotsOf } from './chat.ts';
import { type NamedRecipient, outsideRecipients } from './recipients.ts';
import { staffResolver } from './staff.ts';
import { audiencesOf, type Notice, type NoticePolicy } from './table.ts';

export type NoticeStore = Pick<
  Store,
  'registers' | 'contracts' | 'channels' | 'pagings' | 'inbound' | 'identity' | 'search' | 'articles'
>;

/** One recipient of one event. */
type Addressed = {
  event: TicketEvent;
  audience: Audience;
  side: 'customer' | 'staff' | 'robot';
  recipient: NamedRecipient & { canReply?: boolean };
  byContract?: NoticeChannel;
};

/** `event` is the main one of `events`. */
export type NoticeReader = Addressed & { events: TicketEvent[]; route: Route; destination: string };

export const noticeScope = ({ tenant, no }: TicketRecord): Scope =>
  vendorOf({ tenant, requestId: `notices/${no}` });

export const noticePolicyOf = async (store: NoticeStore, ticket: TicketRecord): Promise<NoticePolicy> => {
  const [contract, { mailEveryStep }] = await Promise.all([
    store.contracts.get(noticeScope(ticket), ticket.contract.id, ticket.contract.version),
    store.identity.vendors.settings(ticket.tenant),
  ]);
  return { byContract: contract?.notices, mailEveryStep };
};

const addressedBy = async (
  store: NoticeStore,
  notice: Notice,
  policy: NoticePolicy,
  contacts: ContactRows | undefined,
): Promise<Addressed[]> => {
  const { event, record } = notice;
  const scope = noticeScope(record);
  const wanted = audiencesOf(event, record, policy);
  const [unlessPaged, isAutomatic, robots] = await Promise.all([
    emailWhilePaged(store, scope, notice),
    isUnanswered(store, scope, notice),
    robotsOf(store, notice),
  ]);
  const staffOf = staffResolver(store.registers, scope, notice);
  const outside = { contacts, mailsRequester: wanted.has('requester') };
  const mayRead = ({ contacts: { email } }: NamedRecipient): boolean =>
    !contacts || !email || isTicketReader(contacts, record, email);
  const all: Addressed[] = [];
  for (const [audience, byContract] of wanted) {
    if (isAutomatic && customerAudiences.has(audience)) continue;
    for (const recipient of await outsideRecipients(store, scope, audience, notice, outside))
      if (mayRead(recipient)) all.push({ event, audience, byContract, side: 'customer', recipient });
    for (const person of await staffOf(audience)) {
      const recipient = { ...unlessPaged(person), name: person.name, canReply: person.canReplyByMail };
      all.push({ event, audience, byContract, side: 'staff', recipient });
    }
  }
  for (const recipient of robots) all.push({ event, audience: 'group', side: 'robot', recipient });
  // Skips the event's author and deactivated people.
  return all.filter(({ recipient }) => recipient.id !== event.actor.id && !recipient.deactivatedAt);
};

const destinationOf = ({ channel, address }: Route): string => `${channel}:${address.toLowerCase()}`;

/** Entries that share a destination are one person. In several audiences of an event, the first counts. */
const byPerson = (all: readonly Addressed[]): Addressed[][] => {
  const people = new Map<string, Addressed[]>();
  for (const one of all) {
    const destinations = routesTo(one.recipient, one.byContract).map(destinationOf);
    const own = destinations.map((destination) => people.get(destination)).find(Boolean) ?? [];
    if (!own.some(({ event }) => event === one.event)) own.push(one);
    for (const destination of destinations) if (!people.has(destination)) people.set(destination, own);
  }
  return [...new Set(people.values())];
};

const readerOf = (own: readonly Addressed[]): NoticeReader | [] => {
  // A colleague who is also the requester must not get an internal event in a customer's letter.
  const asStaff = own.filter(({ side }) => side === 'staff');
  const candidates = asStaff.length > 0 ? asStaff : own;
  const event = mainEventOf(candidates.map((one) => one.event));
  const main = candidates.find((one) => one.event === event);
  const [route] = main ? routesTo(main.recipient, main.byContract) : [];
  if (!main || !route) return [];
  return { ...main, route, destination: destinationOf(route), events: own.map((one) => one.event) };
};

/** `ticket` is as the action leaves it. `contacts` are read only if a customer may be notified or answered. */
export const readersOfAction = async (
  store: NoticeStore,
  ticket: TicketRecord,
  events: readonly TicketEvent[],
  known?: NoticePolicy,
): Promise<{ readers: NoticeReader[]; contacts: ContactRows | undefined }> => {
  const policy = known ?? (await noticePolicyOf(store, ticket));
  const concernsCustomer = (event: TicketEvent): boolean =>
    invitesPublicReply(event, ticket) ||
    [...audiencesOf(event, ticket, policy).keys()].some((audience) => customerAudiences.has(audience));
  const contacts = events.some(concernsCustomer)
    ? await contactRowsOf(store, noticeScope(ticket), ticket)
    : undefined;
  const addressed = await Promise.all(
    events.map((event) => addressedBy(store, { event, record: ticket }, policy, contacts)),
  );
  return { readers: byPerson(addressed.flat()).flatMap(readerOf), contacts };
};
