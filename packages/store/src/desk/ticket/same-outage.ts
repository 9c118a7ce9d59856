import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import { sameOutageMs } from '@perennial/domain/desk/ticket/outage';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { unresolvedStates } from '@perennial/domain/desk/ticket/rules';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';

const maxReports = 100;

const hasSite = (ticket: TicketRecord): boolean => sourceOf(ticket, 'site') !== 'unknown';

/** The site's other unresolved tickets that reported an outage around `at`, oldest first. */
export const sameOutage = async (
  rows: Collections,
  ticket: TicketRecord,
  at: number,
  session?: Session,
): Promise<TicketRecord[]> => {
  if (!hasSite(ticket)) return [];
  const { tenant, site, number } = ticket;
  const recent = { $gt: at - sameOutageMs };
  const filter = {
    tenant,
    site,
    number: { $ne: number },
    state: { $in: unresolvedStates },
    $or: [{ 'record.outageAt': recent }, { 'level': 'P1', 'record.impact': 'site', 'openedAt': recent }],
  };
  const found = await rows.tickets.find(filter, { session }).sort({ number: 1 }).limit(maxReports).toArray();
  return found.map((row) => row.record).filter(hasSite);
};
