/** Records what people have typed, and what the product has accepted. */
import { isObject, type Json, stringsIn, textAt } from '../json.ts';
import { feesIn, markersIn } from '../markers.ts';
import { call, send } from '../world/client.ts';
import {
  addPerson,
  founderOf,
  type Marker,
  type Person,
  personWith,
  type Ticket,
  type Vendor,
  type World,
  withSuccessors,
} from '../world/model.ts';

/** A text that is sent again keeps the step at which it was typed. */
export const noteMarkers = (world: World, text: string, marker: Omit<Marker, 'step'>): void => {
  for (const word of markersIn(text))
    world.markers.set(word, { ...marker, step: world.markers.get(word)?.step ?? world.step });
};

/** A fee that is sent again, as in an amendment, is still its first customer's. */
export const noteFees = (
  world: World,
  text: string,
  author: Person,
  customers: string[] | undefined,
): void => {
  const marker = { author, customers, typedInto: 'a fee', isInternal: false, isForOwner: true, tickets: [] };
  for (const fee of feesIn(text))
    if (!world.markers.has(fee)) world.markers.set(fee, { ...marker, step: world.step });
};

export const noteSites = (ticket: Ticket, value: Json | undefined): void => {
  for (const { field, text } of stringsIn(value)) if (field === 'site') ticket.sites.add(text);
};

export const addressesIn = (value: Json | undefined): string[] =>
  stringsIn(value).flatMap(({ text }) => (/^\S+@\S+$/.test(text) ? text : []));

export const newTicket = (customer: string, addresses: readonly string[]): Ticket => ({
  no: '',
  customer,
  sites: new Set(),
  addresses: new Set(addresses),
  removedCc: new Set(),
  messages: new Set(),
});

export const noteTicket = (vendor: Vendor, ticket: Ticket, no: string): void => {
  ticket.no = no;
  vendor.tickets.set(no, ticket);
  vendor.touched.add(`/v1/tickets/${no}`);
};

/** A follow-up has the title of the ticket that it continues, and names that ticket. */
export const isFollowUp = (description: string): boolean => /\bT-\d+/.test(description);

/** Also adopts a ticket that the product has opened by itself. Undefined if there is no such ticket. */
export const ticketOf = async (world: World, vendor: Vendor, no: string): Promise<Ticket | undefined> => {
  const known = vendor.tickets.get(no);
  if (known) return known;
  type Shown = {
    customer: string;
    site: string;
    title: string;
    description: string;
    requester: Json;
    cc?: string[];
  };
  const { ok, json } = await send(world, founderOf(vendor), `/v1/tickets/${no}`);
  if (!ok) return undefined;
  const { customer, site, title, description, requester, cc = [] } = json as Shown;
  const ticket = newTicket(customer, [...addressesIn(requester), ...cc]);
  ticket.sites.add(site);
  noteTicket(vendor, ticket, no);
  ticket.isFollowUp = isFollowUp(description);
  if (ticket.isFollowUp) for (const word of markersIn(title)) world.markers.get(word)?.tickets.push(ticket);
  return ticket;
};

const mayBeAbout = ({ tickets }: Marker, customer: string): boolean =>
  tickets.length === 0 || tickets.flatMap(withSuccessors).some((one) => one.customer === customer);

/** Staff have put a waiting message on a ticket of their choice. Its subject may be the title of another of that customer's tickets. */
export const tallyAdoption = async (
  world: World,
  vendor: Vendor,
  typed: Json | undefined,
  message: Json | undefined,
): Promise<void> => {
  const { from, sender } = isObject(message) ? message : {};
  const writer = personWith(world, textAt(from, 'address') ?? '');
  if (writer && isObject(typed) && typed.remember)
    writer.linkedTo = personWith(world, textAt(sender, 'email') ?? '');
  const ticket = await ticketOf(world, vendor, textAt(message, 'ticket') ?? '');
  if (!ticket) return;
  const isReply = textAt(message, 'subject')?.startsWith('Re: ');
  if (isReply && textAt(message, 'outcome') === 'opened') ticket.isFollowUp = true;
  const markers = markersIn(`${textAt(message, 'subject')} ${JSON.stringify(typed)}`).flatMap(
    (word) => world.markers.get(word) ?? [],
  );
  const own = markers.filter((marker) => mayBeAbout(marker, ticket.customer));
  for (const marker of own) marker.tickets = [...marker.tickets, ticket];
  // The Cc of a reply to another customer's ticket names that customer's people.
  const readers = own.length < markers.length ? [from ?? '', sender ?? ''] : message;
  for (const address of addressesIn(readers)) ticket.addresses.add(address);
};

const conversation = ['reply', 'updates', 'messages', 'answer', 'record-customer-message'];

/** For a command that was accepted. */
export const tallyCommand = (
  person: Person,
  ticket: Ticket,
  command: string,
  body: Json | undefined,
): void => {
  const { tickets } = person.vendor;
  const fields = isObject(body) ? body : {};
  if (conversation.includes(command))
    for (const word of markersIn(textAt(body, 'text') ?? '')) ticket.messages.add(word);
  noteSites(ticket, body);
  if (fields.module) ticket.lacksModule = false;
  if (command === 'cc') {
    for (const address of addressesIn(fields.remove)) ticket.removedCc.add(address);
    for (const address of addressesIn(fields.add)) ticket.removedCc.delete(address);
  }
  if (['cc', 'correct', 'merge', 'refile'].includes(command)) ticket.readdressedAt = Date.now();
  if (
    command === 'correct' &&
    ticket.isAlert &&
    fields.requester &&
    addressesIn(fields.requester).length === 0
  )
    ticket.isForCompany = true;
  if (['accept', 'rate'].includes(command) && person.customer && typeof fields.rating === 'number')
    ticket.rating = fields.rating;
  if (command === 'reopen') ticket.rating = undefined;
  const target = command === 'merge' ? tickets.get(textAt(body, 'into') ?? '') : undefined;
  if (!target) return;
  ticket.successor = target;
  for (const address of ticket.addresses) target.addresses.add(address);
};

type Listed = {
  id: string;
  name: string;
  email?: string;
  subscribed?: boolean;
  isContact: boolean;
  roles: string[];
};

/** The earlier address stays on its tickets, and is then nobody's in the register. */
const changeAddress = (earlier: Person, person: Person): void => {
  const { account, token, goneAt, isOwner, hasSubscribed = false } = earlier;
  Object.assign(person, { account, token, goneAt, isOwner, hasSubscribed });
  for (const ticket of person.vendor.tickets.values())
    if (ticket.openedBy === person.id) ticket.addresses.add(person.email);
  Object.assign(earlier, {
    id: '',
    formerId: person.id,
    account: undefined,
    token: undefined,
    changedAt: Date.now(),
  });
};

/** For a change to a customer's people, whose response lists them all. */
export const tallyContacts = (vendor: Vendor, customer: string, response: Json | undefined): void => {
  for (const { id, name, email, subscribed, isContact, roles } of (response as { items?: Listed[] }).items ??
    []) {
    if (!email) continue;
    const person =
      vendor.people.find((one) => one.email === email) ?? addPerson(vendor, { id, name, email, customer });
    const earlier = vendor.people.find((one) => one.id === id && one !== person);
    if (earlier) changeAddress(earlier, person);
    if (subscribed) person.hasSubscribed = true;
    if (isContact || roles.includes('customer-owner')) person.isRepresentative = true;
    if (roles.includes('customer-owner')) person.isOwner = true;
  }
};

/** `roles` are those that have not ended. */
type Overview = { id: string; status: string; roles: Json[]; accounts: Json[] };

/** After a change to a person's account, roles or listing. */
export const tallyPerson = async (
  world: World,
  vendor: Vendor,
  id: string,
  action: string,
): Promise<void> => {
  const { items } = await call<{ items: Overview[] }>(world, founderOf(vendor), '/v1/people/overview');
  const { status, roles = [], accounts = [] } = items.find((one) => one.id === id) ?? {};
  const hasLostRoles = accounts.length > 0 && roles.length === 0;
  if (action.endsWith('/erase/confirm'))
    for (const person of vendor.people)
      if ([person.id, person.formerId].includes(id))
        Object.assign(person, { isErased: true, changedAt: Date.now() });
  for (const person of vendor.people.filter((one) => one.id === id)) {
    person.changedAt = Date.now();
    person.may = undefined;
    if (roles.some((grant) => textAt(grant, 'role') === 'customer-owner')) person.isOwner = true;
    if (action.endsWith('/reset')) person.token = undefined;
    // A customer's user who loses the role still gets the mail of their own tickets.
    const isGone = person.isErased || status === 'deactivated' || (hasLostRoles && !person.customer);
    if (!isGone && person.goneAt !== undefined)
      person.absences = [
        ...(person.absences ?? []),
        { from: person.goneAt, to: world.step, endedAt: Date.now() },
      ];
    person.goneAt = isGone ? (person.goneAt ?? world.step) : undefined;
  }
  for (const key of vendor.keys)
    if (key.holders.some((one) => one.isErased || (one.id === id && status === 'deactivated')))
      key.hasEnded = true;
};

/** The tickets that were merged into it go along, and so do their addresses that are the new customer's. */
export const tallyRefiling = ({ tickets, people }: Vendor, refiled: Ticket, successor: Ticket): void => {
  const listed = people.filter(({ customer }) => customer === successor.customer);
  for (const ticket of [...tickets.values()].filter((one) => withSuccessors(one).includes(refiled))) {
    ticket.refiledAt ??= Date.now();
    ticket.readdressedAt = Date.now();
    if (ticket === refiled) continue;
    for (const { email } of listed) if (ticket.addresses.has(email)) successor.addresses.add(email);
  }
  refiled.successor = successor;
};

export const tallyKey = (creator: Person, created: Json | undefined): void => {
  const { people, keys } = creator.vendor;
  keys.push({
    name: textAt(created, 'name') ?? '',
    secret: textAt(created, 'secret') ?? '',
    holders: [creator, ...people.filter(({ id }) => id === textAt(created, 'person'))],
  });
};
