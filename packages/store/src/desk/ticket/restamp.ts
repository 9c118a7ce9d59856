import type { StoreContext } from '../../core/context.ts';
import { isOutage } from '../../core/outage.ts';
import { keepAhead } from './position.ts';
import type { TicketRow } from './row.ts';

/** Keeps the tickets one transaction has just written ahead of live readers; after a prompt commit it writes nothing. */
export const restamp = async ({ rows, now }: StoreContext, written: TicketRow[]): Promise<void> => {
  if (written.length === 0) return;
  const ids = written.map(({ _id }) => _id);
  // Only live boards read the position. Waiting for a majority would double the work just when commits are slow.
  const stamp = (position: number) =>
    rows.tickets.updateMany({ _id: { $in: ids } }, { $set: { position } }, { writeConcern: { w: 1 } });
  try {
    await keepAhead(Math.min(...written.map((row) => row.position)), now, stamp);
  } catch (e) {
    // The tickets are stored, so an error would only cause a needless retry. Boards refetch every minute.
    if (!isOutage(e)) throw e;
  }
};
