/** Finds who has an address: in the registers, and among the addresses that agents have linked. */

import type { Customer, Person, Site } from '@perennial/domain/customers/register/schema';
import { addressKey, listsPhone } from '@perennial/domain/desk/inbound/address';
import { mailDomainOf } from '@perennial/domain/desk/inbound/mail-domain';
import type { Claim, InboundChannel, Sender } from '@perennial/domain/desk/inbound/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { cached } from '../../platform/reference/cache.ts';
import { linkId, type SenderLink } from './row.ts';

/** `senders` has at most one entry for each customer. `staff` is the member of staff with the address. */
export type Known = {
  senders: Sender[];
  isStaff: boolean;
  staff?: Person | undefined;
  /** The address is only that of a deactivated member of staff. */
  isFormerStaff?: true;
};

type Contact = {
  name: string;
  email?: string | undefined;
  phone?: string | undefined;
  wecom?: string | undefined;
};
type Found =
  | { register: 'people'; row: Person }
  | { register: 'sites'; row: Site }
  | { register: 'customers'; row: Customer };

const senderOf = (customer: string, { name, email, phone }: Contact): Sender => ({
  customer,
  name,
  ...(email && { email }),
  ...(phone && { phone }),
});

/** Narrows the search in the database. Numbers are written with any separators. */
const patternOf = (channel: InboundChannel, key: string): RegExp =>
  channel === 'phone'
    ? new RegExp([...key.slice(-7)].join('\\D*'))
    : new RegExp(`^${escapeRegExp(key)}$`, 'i');

/** Those whom the registers list with the address. */
export const listedSenders = async (
  rows: StoreContext['rows'],
  tenant: string,
  field: 'email' | 'phone' | 'wecom',
  key: string,
  matches = (entry: string): boolean => addressKey(field, entry) === key,
): Promise<Known> => {
  const has = (contact: Omit<Contact, 'name'>): boolean => matches(contact[field] ?? '');
  const found = await cached(rows, tenant, `senders/${field}/${key}`, () =>
    rows.registers
      .find<Found>({
        tenant,
        register: { $in: ['people', 'sites', 'customers'] },
        [`row.contacts.${field}`]: patternOf(field, key),
      })
      .toArray(),
  );
  const people = found.flatMap(({ register, row }) =>
    register === 'people' && has(row.contacts) ? [row] : [],
  );
  const active = people.filter((person) => person.deactivatedAt === undefined);
  const listed = found.flatMap(({ register, row }): Sender[] => {
    if (register === 'people') return [];
    if (register === 'customers') return row.contacts.filter(has).map((one) => senderOf(row.id, one));
    return (row.contacts ?? []).filter(has).map((one) => ({ ...senderOf(row.customer, one), site: row.id }));
  });
  const all: Sender[] = [
    ...active.flatMap(({ id, name, customer, contacts }) =>
      customer === undefined ? [] : [{ ...senderOf(customer, { name, ...contacts }), person: id }],
    ),
    // Deactivating a person also ends the entries that list their address.
    ...listed.filter(
      ({ customer }) => !people.some((one) => one.customer === customer && !active.includes(one)),
    ),
  ];
  const senders = [...Map.groupBy(all, (one) => one.customer).values()].flatMap(
    ([first, ...others]): Sender | [] => {
      if (!first) return [];
      // A person's own entry comes first; a contact entry may add the other address.
      const { site: _, ...sender }: Sender = Object.assign(
        {},
        ...others.filter(({ name }) => name === first.name),
        first,
      );
      const entries = [first, ...others];
      const sites = [...new Set(entries.flatMap((one) => one.site ?? []))];
      return {
        ...sender,
        ...(sites.length === 1 && { site: sites[0] }),
        ...(entries.every((one) => one.site !== undefined) && { sites }),
      };
    },
  );
  const staff = active.find((person) => person.customer === undefined);
  const isFormerStaff =
    !staff && senders.length === 0 && people.some(({ customer }) => customer === undefined);
  return { senders, isStaff: staff !== undefined, staff, ...(isFormerStaff && { isFormerStaff }) };
};

export const senderRepository = ({ rows, transact, now }: StoreContext) => {
  const linked = async (tenant: string, id: string): Promise<Sender[]> => {
    const row = await cached(rows, tenant, `senderLinks/${id}`, () =>
      rows.senderLinks.findOne({ _id: `${tenant}/${id}` }),
    );
    const sender = row?.link.sender;
    if (sender?.person === undefined) return sender ? [sender] : [];
    const filter = { tenant, register: 'people', id: sender.person, customer: sender.customer };
    return (await rows.registers.findOne({ ...filter, 'row.deactivatedAt': { $exists: false } }))
      ? [sender]
      : [];
  };
  const audited = (scope: Scope, action: string, link: SenderLink, reason?: string) =>
    entryOf(scope, {
      type: 'sender',
      id: link.id,
      action,
      at: now(),
      record: link,
      reason,
      changes: [{ path: '/customer', old: null, new: link.sender.customer }],
    });
  return {
    async find(tenant: string, channel: InboundChannel, address: string): Promise<Known> {
      const key = addressKey(channel, address);
      if (key === '' || channel === 'chatbot' || channel === 'self-diagnosis' || channel === 'portal')
        return { senders: [], isStaff: false };
      const known = await listedSenders(rows, tenant, channel, key);
      if (known.senders.length > 0) return known;
      const senders = await linked(tenant, linkId(channel, address));
      if (senders.length > 0) return { senders, isStaff: known.isStaff, staff: known.staff };
      if (known.isStaff || channel !== 'phone') return known;
      return listedSenders(rows, tenant, channel, key, (entry) => listsPhone(entry, address));
    },
    /** A newcomer at each customer that lists the address's domain. They read only their own tickets. */
    async byDomain(tenant: string, { address, name = address }: Claim): Promise<Sender[]> {
      const email = addressKey('email', address);
      const filter = { tenant, register: 'customers', 'row.mailDomains': mailDomainOf(email) };
      const customers = await rows.registers.find(filter).toArray();
      // Somebody who was deactivated is no newcomer.
      const former = { tenant, register: 'people', 'row.contacts.email': patternOf('email', email) };
      if (customers.length === 0 || (await rows.registers.findOne(former))) return [];
      return customers.map(({ id }) => ({ customer: id, name, email, sites: [] }));
    },
    /** Later messages from the address are taken as this sender's. */
    link: (scope: Scope, channel: InboundChannel, address: string, sender: Sender): Promise<void> =>
      transact(async (session) => {
        const { tenant } = scope;
        const link = { id: linkId(channel, address), channel, address, sender, createdAt: now() };
        await rows.senderLinks.replaceOne(
          { _id: `${tenant}/${link.id}` },
          { tenant, link },
          { session, upsert: true },
        );
        await appendAudit(rows, session, [audited(scope, 'sender.linked', link)]);
      }),
    links: async ({ tenant }: Scope): Promise<SenderLink[]> =>
      (await rows.senderLinks.find({ tenant }).sort({ 'link.createdAt': -1 }).toArray()).map(
        (row) => row.link,
      ),
    unlink: (scope: Scope, id: string, reason: string): Promise<SenderLink | undefined> =>
      transact(async (session) => {
        const row = await rows.senderLinks.findOne({ _id: `${scope.tenant}/${id}` }, { session });
        if (!row) return undefined;
        await rows.senderLinks.deleteOne({ _id: row._id }, { session });
        await appendAudit(rows, session, [audited(scope, 'sender.unlinked', row.link, reason)]);
        return row.link;
      }),
  };
};
