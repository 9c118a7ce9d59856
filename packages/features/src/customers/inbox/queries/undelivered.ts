import type { Collections } from '@perennial/store/core/collections';

const maxRows = 200;

/** A delivery's id ends with its recipient and channel. */
const notificationOf = ({ _id }: { _id: string }): string => _id.split('/').slice(0, -2).join('/');

/** Reads, for each record, the newest notification that needs an answer and has reached none of its recipients. */
export const undeliveredReader =
  (rows: Collections) => async (within: { tenant: string; customer?: string }, since: number) => {
    const failed = await rows.deliveries
      .find({
        ...within,
        state: { $in: ['unreachable', 'parked'] },
        needsAnswer: true,
        createdAt: { $gte: since },
      })
      .hint({ tenant: 1, state: 1 })
      .sort({ createdAt: -1 })
      .limit(maxRows)
      .toArray();
    if (failed.length === 0) return [];
    const others = await rows.deliveries
      .find({
        tenant: within.tenant,
        ticket: { $in: failed.map(({ ticket }) => ticket) },
        state: { $in: ['queued', 'sent', 'held'] },
      })
      .project<{ _id: string }>({ _id: 1 })
      .toArray();
    const reached = new Set(others.map(notificationOf));
    const lost = failed.filter((row) => !reached.has(notificationOf(row)));
    return [...Map.groupBy(lost, ({ customer, ticket }) => `${customer}/${ticket}`).values()].flatMap(
      (same) => same.slice(0, 1),
    );
  };
