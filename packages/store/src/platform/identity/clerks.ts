/** Who may enter the portal with a mailed code alone. */

import { roleCode } from '@perennial/domain/customers/register/roles';
import { personRow } from '@perennial/domain/customers/register/schema';
import { isPending, rolesAt } from '@perennial/domain/platform/people/roles';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { StoreContext } from '../../core/context.ts';
import { sha256 } from '../../core/hash.ts';
import { listedSenders } from '../../desk/inbound/senders.ts';
import { readSettings } from '../vendor/read-settings.ts';
import { listedOwners } from './listed-owners.ts';
import type { Clerk } from './port.ts';

/** The actor id of a contact who signs in with a code and is not in the register of people. */
export const contactSignInId = (tenant: string, customer: string, email: string): string =>
  `contact-${sha256(`${tenant}/${customer}/${email.toLowerCase()}`).slice(0, 12)}`;

/** Whether anybody with this address is staff, has another role, has lost access, or signs in with another address. */
const isBarred = async (
  { rows, now }: StoreContext,
  tenant: string,
  email: string,
  unenrolledOwners: readonly string[],
): Promise<boolean> => {
  const login = await rows.logins.findOne({ tenant, email });
  const listed = { 'row.contacts.email': new RegExp(`^${escapeRegExp(email)}$`, 'i') };
  const people = await rows.registers
    .find({ tenant, register: 'people', $or: [listed, ...(login ? [{ id: login.person }] : [])] })
    .toArray();
  for (const { row } of people) {
    const { id: person, customer, roles, deactivatedAt } = personRow.parse(row);
    if (deactivatedAt !== undefined && person !== login?.person) continue;
    const grants = (await rows.grants.find({ tenant, person }).toArray()).map(({ grant }) => grant);
    const held = [
      ...(unenrolledOwners.includes(person) ? [] : roles.map(roleCode)),
      ...grants.filter((grant) => isPending(grant, now())).map(({ role }) => role),
    ];
    if (deactivatedAt || customer === undefined || held.some((role) => role !== 'customer')) return true;
    if (grants.length > 0 && !rolesAt(grants, [], now()).includes('customer')) return true;
    // Staff can edit the register's address, which must not let them into somebody's account.
    if (person !== login?.person && (await rows.logins.findOne({ tenant, person }))) return true;
  }
  return false;
};

export const clerkRepository = (context: StoreContext) => {
  const { rows } = context;
  return {
    /** The vendors whose portal takes a mailed code alone. */
    async tenants(): Promise<string[]> {
      const all = await rows.registers.distinct('tenant');
      const settings = await Promise.all(all.map((tenant) => readSettings(rows, tenant)));
      return all.filter((_, i) => settings[i]?.portalCodes);
    },
    /** One for each customer that lists this lower-case address. None if the vendor's setting is off. */
    async find(tenant: string, email: string): Promise<Clerk[]> {
      if (!(await readSettings(rows, tenant)).portalCodes) return [];
      const { senders } = await listedSenders(rows, tenant, 'email', email);
      const listed = await Promise.all(senders.map(({ customer }) => listedOwners(rows, tenant, customer)));
      const owners = listed.flat().map(({ id }) => id);
      if (await isBarred(context, tenant, email, owners)) return [];
      return senders.map(({ customer, person, name, phone, sites }): Clerk => {
        const id = person ?? contactSignInId(tenant, customer, email);
        return {
          tenant,
          customer,
          id,
          name,
          email,
          ...(phone && { phone }),
          ...(sites && { sites }),
          ...(owners.includes(id) && { seesFee: true }),
        };
      });
    },
  };
};
