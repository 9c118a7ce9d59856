import type { StoreContext } from '../core/context.ts';
import { isOutage } from '../core/outage.ts';
import { keepAhead } from './position.ts';
import type { TicketRow } from './row.ts';

/** Keeps the tickets one transaction has just written ahead of live readers; after a prompt commit it writes nothing. */
export const restamp = async ({ rows, transact, now }: StoreContext, written: TicketRow[]): Promise<void> => {
  if (written.length === 0) return;
  const stamp = (position: number) =>
    transact((session) =>
      rows.tickets.updateMany(
        { _id: { $in: written.map(({ _id }) => _id) } },
        { $set: { position } },
        { session },
      ),
    );
  try {
    await keepAhead(Math.min(...written.map((row) => row.position)), now, stamp);
  } catch (e) {
    // They are stored: a caller who is told of an outage would write them again. Boards read anew each minute.
    if (!isOutage(e)) throw e;
  }
};
