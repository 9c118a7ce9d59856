import type { StoreContext } from '../core/context.ts';
import { isOutage } from '../core/outage.ts';
import { keepAhead } from './position.ts';
import type { TicketRow } from './row.ts';

/** Keeps the tickets one transaction has just opened ahead of live readers; after a prompt commit it writes nothing. */
export const restampOpened = async (
  { rows, transact, now }: StoreContext,
  opened: TicketRow[],
): Promise<void> => {
  if (opened.length === 0) return;
  const stamp = (position: number) =>
    transact((session) =>
      rows.tickets.bulkWrite(
        opened.map(({ _id }) => ({ updateOne: { filter: { _id }, update: { $set: { position } } } })),
        { session },
      ),
    );
  try {
    await keepAhead(Math.min(...opened.map((row) => row.position)), now, stamp);
  } catch (e) {
    // They are stored: a caller who is told of an outage would open them again. Boards read anew each minute.
    if (!isOutage(e)) throw e;
  }
};
