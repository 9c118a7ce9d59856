/** A refiled ticket is kept for staff. No customer reads it, and only its replacement counts. */
import type { Scope } from '@perennial/domain/scope/rules';
import type { Collections } from '../core/collections.ts';
import { ticketKey } from './row.ts';

export const isRefiled = { 'record.refiledAs': { $exists: true } };
export const notRefiled = { 'record.refiledAs': { $exists: false } };

/** The filter of a customer's ticket rows. Empty for staff. */
export const readableBy = (customer: string | undefined) =>
  customer === undefined ? {} : { customer, ...notRefiled };

export const refiledTickets = async (
  { tickets, archive }: Collections,
  tenant: string,
): Promise<Set<string>> =>
  new Set([
    // In this order, so that a ticket that is archived meanwhile is found.
    ...(await tickets.distinct('record.no', { tenant, ...isRefiled })),
    ...(await archive.distinct('record.no', { tenant, ...isRefiled })),
  ]);

/** The tickets that were refiled from this customer to another. Empty for staff. */
export const misfiledTickets = async (
  { tickets, archive }: Collections,
  { tenant, customer }: Pick<Scope, 'tenant' | 'customer'>,
): Promise<string[]> => {
  if (customer === undefined) return [];
  const own = async (field: string, filter: object): Promise<string[]> => [
    ...(await tickets.distinct(field, { tenant, customer, ...filter })),
    ...(await archive.distinct(field, { tenant, customer, ...filter })),
  ];
  const refiled = await own('record.no', isRefiled);
  if (refiled.length === 0) return [];
  const replacements = (await own('record.refiledAs', isRefiled)).map((no) => ticketKey(tenant, no));
  const kept = await own('record.refiledFrom', { _id: { $in: replacements } });
  return refiled.filter((no) => !kept.includes(no));
};

/** A filter of approvals that leaves out those of the customer's misfiled tickets. */
export const notOfMisfiled = async (
  rows: Collections,
  scope: Pick<Scope, 'tenant' | 'customer'>,
): Promise<object> => {
  const subjects = (await misfiledTickets(rows, scope)).map((no) => `ticket/${no}`);
  return subjects.length === 0 ? {} : { $nor: [{ subject: { $in: subjects } }] };
};
