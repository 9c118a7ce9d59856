import type { Period } from '@perennial/domain/contracts/attainment/in-period';
import type { TicketFact } from '@perennial/domain/contracts/quarterly-report/rules';
import { resolvedAt } from '@perennial/domain/contracts/quarterly-report/ticket-fact';
import type { Titles, WorkDone, WorkTicket } from '@perennial/domain/contracts/work-done/rules';
import type { Collections } from '../../core/collections.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { type OfContract, unmeasuredTickets } from '../opening/tickets.ts';

/** A ticket that was imported open is among both kinds, and counts once, from the time of its report. */
export const workTickets = async (
  of: OfContract,
  measured: readonly TicketFact[],
  period: Period,
): Promise<WorkTicket[]> => {
  const others = await unmeasuredTickets(of, period);
  const own = measured
    .filter(({ imported }) => !imported)
    .map((fact): WorkTicket => {
      const { no, type, level, openedAt, cancelledAt } = fact;
      return {
        no,
        type,
        level,
        openedAt,
        resolvedAt: resolvedAt(fact),
        isImported: false,
        isCancelled: cancelledAt !== undefined,
      };
    });
  return [...own, ...others];
};

/** A ticket that was refiled since may be another customer's, so it gets no title. */
export const titlesOf = async (
  rows: Collections,
  tenant: string,
  work: WorkDone | undefined,
): Promise<Titles> => {
  const $in = (work?.items ?? []).flatMap((item) => ('ticket' in item ? tenantKey(tenant, item.ticket) : []));
  const titles: Record<string, string> = {};
  if ($in.length === 0) return titles;
  const filter = { _id: { $in }, 'record.refiledAs': { $exists: false } };
  for (const collection of [rows.tickets, rows.archive])
    for await (const { record } of collection.find(filter, {
      projection: { 'record.no': 1, 'record.title': 1 },
    }))
      titles[record.no] = record.title;
  return titles;
};
