/** A refiled ticket is kept for staff. No customer reads it, and only its replacement counts. */
import type { Collections } from '../core/collections.ts';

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
