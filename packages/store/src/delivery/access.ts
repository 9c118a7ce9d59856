/** Tests a recipient's access as a delivery is sent, which may be days after it was queued. */
import { addressOn, isPersonalChannel } from '@perennial/domain/notice/channel';
import { customerAudiences } from '@perennial/domain/notice/rules';
import { contactsToNotify, hasLeft, knownContacts, sameAddress } from '@perennial/domain/notice/subscribers';
import type { CurrentPerson } from '@perennial/domain/people/current';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { everyItem } from '../every-item.ts';
import type { PlatformStore } from '../ports.ts';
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

const isVisibleToCustomer = async (
  { tickets }: AccessStore,
  scope: Scope,
  { no, customer }: TicketRecord,
): Promise<boolean> => (await tickets.get({ ...scope, customer }, no)) !== undefined;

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

export const mayReceive = async (store: AccessStore, delivery: Delivery): Promise<boolean> => {
  const { tenant, event, audience, recipient, ticket: about } = delivery;
  if (!isPersonalChannel(delivery.channel) || securityNotices.includes(event)) return true;
  const scope = vendorOf({ tenant, requestId: 'delivery-access' });
  const ticket = await store.tickets.get(scope, about);
  if (ticket && customerAudiences.has(audience)) return followsTicket(store, scope, delivery, ticket.record);
  const [person] = await store.registers.people(scope, { ids: [recipient] });
  if (!person) return !/^contact-\d+$/.test(recipient) || isListedContact(store, scope, delivery);
  if (!isStillRecipient(person, delivery)) return false;
  if (!ticket) return !(person.customer && (await isHiddenApproval(store, scope, about, person.customer)));
  if (person.customer !== undefined) return isVisibleToCustomer(store, scope, ticket.record);
  return (await store.registers.ticketStaff(scope, [recipient])).has(recipient);
};
