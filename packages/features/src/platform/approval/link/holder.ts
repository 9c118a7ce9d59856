import type { Person } from '@perennial/domain/customers/register/schema';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import { vendorOf } from '@perennial/domain/scope/rules';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { ownersOf } from '@perennial/store/platform/notification/recipients';
import type { Context } from 'hono';
import { findHolder, type Holder, type LinkDeps } from '../../personal-link/holder.ts';
import { mailChannels } from '../../personal-link/mailboxes.ts';
import { claimsOf } from './url.ts';

export type Owner = Holder & { person: Person; record: ApprovalRecord };

/** Undefined unless the link's address still belongs to one of the customer's owners. */
export const ownerOf = async (deps: LinkDeps, c: Context<AppEnv>): Promise<Owner | undefined> => {
  const { store } = deps;
  const { tenant = '', no = '', token = '' } = c.req.param();
  const presented = { ...claimsOf({ tenant, no }), token, requestId: c.var.requestId };
  const vendor = vendorOf(presented);
  const id = (await store.approvals.get(vendor, no))?.customer;
  const customer = id && (await store.registers.get(vendor, 'customers', id));
  if (!customer) return undefined;
  const owners = await ownersOf(store, vendor, customer.id);
  const readers = owners.map(({ id, name, contacts }) => ({
    id,
    name,
    email: contacts.email,
    register: 'people' as const,
  }));
  const holder = await findHolder(deps, presented, customer, readers);
  const person = owners.find((one) => one.id === holder?.scope.actor.id);
  if (!holder || !person) return undefined;
  const scope = { ...holder.scope, actor: { ...holder.scope.actor, role: 'customer-owner' as const } };
  const record = await store.approvals.get(scope, no);
  return record && { ...holder, no, scope, locale: person.locale, person, record };
};

/** Whether the vendor's staff would read what is mailed to the owner. */
export const isVendorAddress = async ({ store }: LinkDeps, { scope, address }: Owner): Promise<boolean> => {
  const email = address.toLowerCase();
  const [{ isStaff }, login, mailboxes] = await Promise.all([
    store.senders.find(scope.tenant, 'email', email),
    store.identity.logins.byEmail(email),
    mailChannels(store, scope.tenant),
  ]);
  const isStaffAccount = login?.tenant === scope.tenant && login.customer === undefined;
  return isStaff || isStaffAccount || mailboxes.some(({ settings }) => settings.address === email);
};
