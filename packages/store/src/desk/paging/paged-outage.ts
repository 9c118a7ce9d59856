import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import { sameOutageMs } from '@perennial/domain/desk/ticket/outage';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { sameOutage } from '../ticket/same-outage.ts';

const hasStatedSite = (ticket: TicketRecord): boolean => sourceOf(ticket, 'site') === 'stated';

/** Whether another report of the site's outage is paging, or has reached somebody. A guessed site proves neither. */
export const isOutagePaged = async (
  { rows, now }: StoreContext,
  session: Session,
  ticket: TicketRecord,
): Promise<boolean> => {
  if (!hasStatedSite(ticket)) return false;
  const { tenant, site, level } = ticket;
  // Simultaneous reports conflict on this row, so that the second sees the first.
  await rows.counters.updateOne(
    { _id: `${tenant}/outage/${site}` },
    { $inc: { value: 1 } },
    { session, upsert: true },
  );
  const others = await sameOutage(rows, ticket, now(), session);
  // A forged report must not silence a P1.
  const numbers = others
    .filter(hasStatedSite)
    .filter((other) => level !== 'P1' || other.level === 'P1')
    .map(({ no }) => no);
  const filter = {
    tenant,
    'subject.id': { $in: numbers },
    'startedAt': { $gt: now() - sameOutageMs },
    $or: [{ ended: { $exists: false } }, { 'ended.how': 'acknowledged' }],
  };
  return (await rows.pagings.findOne(filter, { session })) !== null;
};
