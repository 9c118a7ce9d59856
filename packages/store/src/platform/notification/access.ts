/** Tests a recipient's access as a delivery is sent, which may be days after it was queued. */

import { isDeepStrictEqual } from 'node:util';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { addressOn } from '@perennial/domain/platform/notice/channel';
import { customerAudiences, type NoticeChannel } from '@perennial/domain/platform/notice/rules';
import {
  contactsToNotify,
  hasLeft,
  knownContacts,
  sameAddress,
} from '@perennial/domain/platform/notice/subscribers';
import type { CurrentPerson } from '@perennial/domain/platform/people/current';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { encodeCursor } from '../../core/cursor.ts';
import { everyItem } from '../../every-item.ts';
import type { PlatformStore } from '../../open.ts';
import { contactRowsOf } from './contact-rows.ts';
import type { Delivery } from './port.ts';

export type AccessStore = Pick<PlatformStore, 'registers' | 'identity' | 'tickets' | 'approvals' | 'senders'>;

/** These warn of a takeover, so they also go to a former address or a former owner. */
const securityNotices: readonly Delivery['event'][] = [
  'account-change',
  'passwordChanged',
  'passkeyAdded',
  'passkeyRemoved',
];

/** These go to the address of the account, which may differ from the register's, and need no role. */
const signInMessages: readonly Delivery['event'][] = ['invitation', 'reset', 'recovery', 'signInCode'];

const isVisibleToCustomer = (
  { tickets }: AccessStore,
  scope: Scope,
  ticket: TicketRecord,
): Promise<boolean> => tickets.isReadable({ ...scope, customer: ticket.customer }, ticket);

/** A refiled ticket's approvals are hidden from the customer under whom it was misfiled. */
const isHiddenApproval = async (
  { approvals }: AccessStore,
  scope: Scope,
  no: string,
  customer: string,
): Promise<boolean> =>
  (await approvals.get(scope, no))?.subject.type === 'ticket' &&
  (await approvals.get({ ...scope, customer }, no)) === undefined;

/** Narrower than `isTicketReader`: a colleague may open the ticket, but is mailed only while they follow it. */
const followsTicket = async (
  store: AccessStore,
  scope: Scope,
  { event, audience, channel, address }: Delivery,
  ticket: TicketRecord,
): Promise<boolean> => {
  const [rows, isVisible] = await Promise.all([
    contactRowsOf(store, scope, ticket),
    isVisibleToCustomer(store, scope, ticket),
  ]);
  if (!isVisible || hasLeft(rows, address)) return false;
  const isListed = knownContacts(rows).some(({ email }) => sameAddress(email, address));
  const mayBeStaff = channel === 'email' && !isListed;
  if (mayBeStaff && (await store.senders.find(scope.tenant, channel, address)).isFormerStaff) return false;
  // It goes to the colleague who has just asked.
  if (event === 'answer') return true;
  const people = [
    ticket.requester,
    ...contactsToNotify(rows, ticket),
    ...(audience === 'customerContact' ? contactsToNotify(rows, ticket, false) : []),
  ];
  const addresses = [
    ticket.replyTo?.address,
    ...(ticket.cc ?? []),
    ...people.map((one) => addressOn(one, channel)),
  ];
  return addresses.some((one) => sameAddress(one, address));
};

const isListedContact = async (
  { registers }: AccessStore,
  scope: Scope,
  { customer, channel, address }: Delivery,
): Promise<boolean> => {
  const [row, sites, people] = await Promise.all([
    registers.get(scope, 'customers', customer),
    everyItem((page) => registers.list(scope, 'sites', { ...page, where: { customer } })),
    registers.people(scope, { of: [customer] }),
  ]);
  const contacts = [row, ...sites].flatMap((one) => one?.contacts ?? []);
  return (
    !hasLeft({ people }, address) && contacts.some((one) => sameAddress(addressOn(one, channel), address))
  );
};

const isStillRecipient = (
  person: CurrentPerson,
  { event, customer, channel, address, requiredRoles }: Delivery,
): boolean => {
  if (person.deactivatedAt !== undefined) return false;
  if (signInMessages.includes(event)) return true;
  if (customer !== '' && (person.customer ?? customer) !== customer) return false;
  // An answer goes back to the conversation that asked.
  if (event !== 'answer' && !sameAddress(addressOn(person.contacts, channel), address)) return false;
  if (!requiredRoles) return person.isActive;
  return requiredRoles.length === 0 || requiredRoles.some((role) => person.roles.includes(role));
};

type ReaderTest = (store: AccessStore, scope: Scope, delivery: Delivery) => Promise<boolean>;

const asPerson: ReaderTest = async (store, scope, delivery) => {
  const { event, audience, recipient, ticket: about } = delivery;
  if (securityNotices.includes(event)) return true;
  const ticket = await store.tickets.get(scope, about);
  if (ticket && customerAudiences.has(audience)) return followsTicket(store, scope, delivery, ticket.record);
  const [person] = await store.registers.people(scope, { ids: [recipient] });
  if (!person) return !/^contact-\d+$/.test(recipient) || isListedContact(store, scope, delivery);
  if (!isStillRecipient(person, delivery)) return false;
  if (!ticket) return !(person.customer && (await isHiddenApproval(store, scope, about, person.customer)));
  if (person.customer !== undefined) return isVisibleToCustomer(store, scope, ticket.record);
  return (await store.registers.ticketStaff(scope, [recipient])).has(recipient);
};

/** A customer's webhook gets an event only as that customer reads it now, even if it was queued for staff. */
const asWebhook: ReaderTest = async ({ registers, tickets }, scope, { address, ticket, seq, payload }) => {
  const customer = (await registers.get(scope, 'webhooks', address))?.customer;
  if (customer === undefined) return true;
  const [event] = (
    await tickets.timeline({ ...scope, customer }, ticket, { limit: 1, cursor: encodeCursor(seq - 1) })
  ).items;
  return event?.seq === seq && isDeepStrictEqual(Object(payload.json).data?.event, event.data);
};

/** A robot posts in a group of the vendor's own staff. */
const asStaffGroup: ReaderTest = async () => true;

/** A new channel does not compile until it names its reader here. */
const readerOf: Record<NoticeChannel, ReaderTest> = {
  'email': asPerson,
  'sms': asPerson,
  'voice': asPerson,
  'wecom': asPerson,
  'wecom-kf': asPerson,
  'webhook': asWebhook,
  'wecom-robot': asStaffGroup,
  'dingtalk-robot': asStaffGroup,
  'feishu-robot': asStaffGroup,
};

export const mayReceive = (store: AccessStore, delivery: Delivery): Promise<boolean> =>
  readerOf[delivery.channel](
    store,
    vendorOf({ tenant: delivery.tenant, requestId: 'delivery-access' }),
    delivery,
  );
