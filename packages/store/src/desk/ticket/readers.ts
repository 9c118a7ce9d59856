/** The one test of which tickets a customer's user reads. Pages, search, exports and deliveries all use it. */

import { withdrawalActor } from '@perennial/domain/desk/ticket-import/rules';
import type { Scope, SiteContact } from '@perennial/domain/scope/rules';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { mongo } from 'mongoose';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { TicketRow } from './row.ts';

type Filter = mongo.Filter<TicketRow>;
type Owner = Pick<Scope, 'tenant' | 'customer'>;

const isRefiled = { 'record.refiledAs': { $exists: true } };
export const notRefiled = { 'record.refiledAs': { $exists: false } };

const valuesOf = async (
  { tickets, archive }: Collections,
  field: string,
  filter: Filter,
): Promise<string[]> => [
  // In this order, so that a ticket that is archived meanwhile is found.
  ...(await tickets.distinct(field, filter)),
  ...(await archive.distinct(field, filter)),
];

const numbered = (tenant: string, numbers: readonly string[]): Filter => ({
  _id: { $in: numbers.map((no) => tenantKey(tenant, no)) },
});

/** These tickets, and those that were merged into them at any depth. */
export const withDuplicates = async (
  rows: Collections,
  tenant: string,
  numbers: readonly string[],
): Promise<Set<string>> => {
  const all = new Set<string>();
  for (let added = numbers; added.length > 0;) {
    for (const no of added) all.add(no);
    const merged = await valuesOf(rows, 'record.mergedFrom', numbered(tenant, added));
    added = merged.filter((no) => !all.has(no));
  }
  return all;
};

/**
 * No customer reads these and no report counts them: refiled tickets with their duplicates, and those of a withdrawn
 * import. All of them are cancelled.
 */
export const staffOnlyTickets = async (rows: Collections, tenant: string): Promise<Set<string>> => {
  const [refiled, withdrawn] = await Promise.all([
    valuesOf(rows, 'record.no', { tenant, ...isRefiled }),
    rows.events.distinct('no', { 'event.actor.id': withdrawalActor.id, tenant, 'event.kind': 'cancelled' }),
  ]);
  return withDuplicates(rows, tenant, [...refiled, ...withdrawn]);
};

/** A site that is only a default gives its contacts no access. */
const concerning = ({ sites, email, phone }: SiteContact, { actor }: Scope): Filter[] => [
  { 'site': { $in: sites }, 'record.sources.site': { $ne: 'unknown' } },
  // Senders of mail and chats share the id `contact`.
  ...(actor.id === 'contact' ? [] : [{ 'record.openedBy': actor.id }]),
  ...(phone ? [{ 'record.requester.phone': phone }] : []),
  ...(email
    ? [
        { 'record.requester.email': new RegExp(`^${escapeRegExp(email)}$`, 'i') },
        { 'record.cc': email.toLowerCase() },
      ]
    : []),
];

/** Leaves a site's contact the tickets of their sites, and those that name them. Empty for everybody else. */
export const ofSiteContact = (scope: Scope): Filter =>
  scope.siteContact ? { $or: concerning(scope.siteContact, scope) } : {};

/** The filter of the ticket rows that the scope may read. Empty for staff. */
export const readableBy = async (rows: Collections, scope: Scope): Promise<Filter> => {
  const { tenant, customer } = scope;
  if (customer === undefined) return {};
  return {
    customer,
    'record.no': { $nin: [...(await staffOnlyTickets(rows, tenant))] },
    ...ofSiteContact(scope),
  };
};

export const readableAmong = async (rows: Collections, scope: Scope, numbers: string[]): Promise<string[]> =>
  valuesOf(rows, 'record.no', { ...numbered(scope.tenant, numbers), ...(await readableBy(rows, scope)) });

/** For an index that knows only each ticket's customer: the numbers that the scope may not read all the same. */
export const hiddenFrom = async (rows: Collections, scope: Scope): Promise<Set<string>> => {
  const { tenant, customer, siteContact } = scope;
  if (customer === undefined) return new Set();
  if (!siteContact) return staffOnlyTickets(rows, tenant);
  return new Set(
    await valuesOf(rows, 'record.no', { tenant, customer, $nor: [await readableBy(rows, scope)] }),
  );
};

/** The tickets that were refiled from this customer to another, with their duplicates. Empty for staff. */
export const misfiledTickets = async (rows: Collections, { tenant, customer }: Owner): Promise<string[]> => {
  if (customer === undefined) return [];
  const own = (field: string, filter: Filter): Promise<string[]> =>
    valuesOf(rows, field, { tenant, customer, ...filter });
  const refiled = await own('record.no', isRefiled);
  if (refiled.length === 0) return [];
  const kept = await own('record.refiledFrom', numbered(tenant, await own('record.refiledAs', isRefiled)));
  const moved = refiled.filter((no) => !kept.includes(no));
  return [...(await withDuplicates(rows, tenant, moved))];
};

/** A filter of approvals that leaves out those of the customer's misfiled tickets. */
export const notOfMisfiled = async (rows: Collections, scope: Owner): Promise<object> => {
  const subjects = (await misfiledTickets(rows, scope)).map((no) => `ticket/${no}`);
  return subjects.length === 0 ? {} : { $nor: [{ subject: { $in: subjects } }] };
};
