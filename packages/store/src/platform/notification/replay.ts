import type { Scope } from '@perennial/domain/scope/rules';
import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';
import type { Delivery, ReplayFilter } from './port.ts';
import { deliveryOf } from './row.ts';

type Row = Rows['deliveries'];

/** Rows per transaction. */
const batch = 200;

export const replays = ({ rows, transact, now }: StoreContext) => {
  const requeue = (scope: Scope, filter: mongo.Filter<Row>, reason: string): Promise<Row[]> =>
    transact(async (session) => {
      const { tenant, customer } = scope;
      const parked = {
        state: 'parked' as const,
        ...filter,
        tenant,
        ...(customer === undefined ? {} : { customer }),
      };
      const found = await rows.deliveries.find(parked, { session }).sort({ _id: 1 }).limit(batch).toArray();
      const at = now();
      const fresh = { state: 'queued', dueAt: at, attempts: 0, isReplayed: true } as const;
      const queued = ({ failingSince: _, ...row }: Row): Row => ({ ...row, ...fresh });
      await rows.deliveries.updateMany(
        { _id: { $in: found.map(({ _id }) => _id) } },
        { $set: fresh, $unset: { failingSince: '' } },
        { session },
      );
      const entries = found.map((row) =>
        entryOf(scope, {
          type: 'delivery',
          id: row._id,
          customer: row.customer,
          action: 'delivery.replayed',
          at,
          reason,
          rev: row.attempts,
          record: queued(row),
          changes: [{ path: '/state', old: row.state, new: 'queued' }],
        }),
      );
      await appendAudit(rows, session, entries);
      return found.map(queued);
    });
  return {
    /** Queues a parked or held delivery; undefined for any other. Writes an audit event. */
    replay: async (scope: Scope, id: string, reason: string): Promise<Delivery | undefined> =>
      (await requeue(scope, { _id: id, state: { $in: ['parked', 'held'] } }, reason)).map(deliveryOf)[0],
    /** Queues all matching parked deliveries again, each with its audit event, and returns their number. */
    async replayAll(
      scope: Scope,
      { ticket, webhook, channel, since = 0, until = Number.MAX_SAFE_INTEGER }: ReplayFilter,
      reason: string,
    ): Promise<number> {
      const filter: mongo.Filter<Row> = {
        createdAt: { $gte: since, $lt: until },
        ...(ticket === undefined ? {} : { ticket }),
        ...(channel === undefined ? {} : { channel }),
        ...(webhook === undefined ? {} : { $and: [{ channel: 'webhook', recipient: webhook }] }),
      };
      let count = 0;
      // Paged by id, so that a delivery that is parked again meanwhile is not replayed twice.
      for (let after = ''; ;) {
        const done = await requeue(scope, { ...filter, _id: { $gt: after } }, reason);
        const last = done.at(-1);
        if (!last) return count;
        count += done.length;
        after = last._id;
      }
    },
  };
};
