import { narrowedTo } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { pageOf, textCursor } from '../../core/cursor.ts';
import { positionAt, reach } from '../../core/reach.ts';
import type { Rows } from '../../core/rows.ts';
import type { DeliveryFilter } from './port.ts';
import { deliveryOf } from './row.ts';

type Row = Rows['deliveries'];

/** Where a page ends: the instant and the id, which may hold anything but comes last. */
const markOf = ({ createdAt, _id }: Row): string => `${positionAt(createdAt)}/${_id}`;
const readMark = (mark: string) => ({
  at: Number.parseInt(mark, 10) || 0,
  id: mark.slice(mark.indexOf('/') + 1),
});

/** How far back is looked first, and how many times more with each further look. */
const firstLookMs = 86_400_000;
const growth = 8;

/**
 * Newest first. Sorting is done over all that match, which are millions after some years: so the last day is looked through
 * first, then more and more of the days before. Those of one ticket and those that are not sent are few, and read at once.
 */
export const listDeliveries =
  ({ rows, now }: StoreContext) =>
  async (scope: Scope, { state, ticket, webhook, limit, cursor }: DeliveryFilter) => {
    const own = reach(scope, 'delivery.read');
    if (!own) return { items: [] };
    const mark = textCursor(cursor);
    const last = mark === undefined ? undefined : readMark(mark);
    const bounds = narrowedTo(scope, last ? { to: last.at + 1 } : {});
    const { from: oldest = 0, to: newest = Number.MAX_SAFE_INTEGER } = bounds;
    const fit = {
      ...own,
      state: state ?? { $ne: 'unreachable' as const },
      ...(ticket ? { ticket } : {}),
      ...(webhook ? { channel: 'webhook' as const, recipient: webhook } : {}),
      ...(last ? { $or: [{ createdAt: { $lt: last.at } }, { _id: { $lt: last.id } }] } : {}),
    };
    const areFew = ticket !== undefined || (state !== undefined && state !== 'sent');
    const found: Row[] = [];
    let to = newest;
    for (let width = areFew ? Number.POSITIVE_INFINITY : firstLookMs; ; width *= growth) {
      const from = Math.max(oldest, Math.min(to, now()) - width);
      const wanted = limit + 1 - found.length;
      const look = rows.deliveries.find({ ...fit, createdAt: { $gte: from, $lt: to } });
      found.push(...(await look.sort({ createdAt: -1, _id: -1 }).limit(wanted).toArray()));
      if (found.length > limit || from <= oldest) return pageOf(found, limit, deliveryOf, markOf);
      to = from;
    }
  };
