import { noticeChannels } from '@perennial/domain/platform/notice/rules';
import type { StoreContext } from '../../core/context.ts';
import { leaseRows, leaseRowsFairly } from '../../core/queue.ts';
import { textUpdate } from '../../core/text-update.ts';
import type { Session } from '../../core/transaction.ts';
import { fallBack } from './fall-back.ts';
import { listDeliveries } from './list.ts';
import type { Delivery, DeliveryFailure } from './port.ts';
import { queueDeliveries } from './queue.ts';
import { releases } from './release.ts';
import { replays } from './replay.ts';
import { reportOutcome } from './report-outcome.ts';
import { deliveryOf } from './row.ts';
import { storedError } from './stored-error.ts';
import { isUrgent, urgentEvents } from './urgent.ts';

export const deliveryRepository = (context: StoreContext) => {
  const { rows, transact } = context;
  return {
    /** Queues the result of `notify`. Skips ids that were queued before and returns the number of new ones. */
    queue: (deliveries: readonly Delivery[]): Promise<number> =>
      transact((session) => queueDeliveries(rows, session, deliveries)),
    /** Whether this notification was queued for the recipient, on any channel. */
    async isQueued(notification: string, recipient: string): Promise<boolean> {
      const ids = noticeChannels.map((channel) => `${notification}/${recipient}/${channel}`);
      return (await rows.deliveries.findOne({ _id: { $in: ids } })) !== null;
    },
    /** Pages and codes come first, and on top of `limit`. */
    async lease(at: number, leaseMs: number, limit: number): Promise<Delivery[]> {
      const oldest = await leaseRowsFairly(rows.deliveries, at, leaseMs, limit);
      // A single row was the only one that is due.
      const urgent =
        oldest.length > 1
          ? await leaseRows(rows.deliveries, at, leaseMs, limit, { event: { $in: urgentEvents } })
          : [];
      return [...urgent, ...oldest].map(deliveryOf).sort((a, b) => Number(isUrgent(b)) - Number(isUrgent(a)));
    },
    /** When an earlier message of the same ticket to the same address is due, if one is still queued. */
    async earlierDueAt({ tenant, ticket, seq, channel, address }: Delivery): Promise<number | undefined> {
      const filter = { tenant, ticket, channel, address, seq: { $lt: seq } };
      // As an expression, these leave the planner only the index of the ticket.
      const $expr = {
        $and: [{ $eq: ['$state', 'queued'] }, { $eq: [{ $indexOfBytes: ['$_id', 'ticket/'] }, 0] }],
      };
      const prefix = `notice/ticket/${tenant}/${ticket}/`;
      const unwritten = {
        '_id': { $gt: prefix, $lt: `${prefix}~` },
        'event.seq': { $lt: seq },
        'state': 'queued',
      };
      const pipeline = [
        // In this order, so that a notice that becomes a delivery meanwhile is found.
        { $match: unwritten },
        {
          $unionWith: { coll: rows.deliveries.collectionName, pipeline: [{ $match: { ...filter, $expr } }] },
        },
        { $limit: 1 },
        { $project: { dueAt: 1 } },
      ];
      const found = await rows.jobs.aggregate<{ dueAt: number }>(pipeline, { hint: { _id: 1 } }).toArray();
      return found[0]?.dueAt;
    },
    async postpone(id: string, dueAt: number): Promise<void> {
      await rows.deliveries.updateOne({ _id: id, state: 'queued' }, { $set: { dueAt } });
    },
    async sent(id: string, at: number): Promise<void> {
      const row = await rows.deliveries.findOneAndUpdate(
        { _id: id },
        { $set: { state: 'sent', sentAt: at }, $unset: { letter: '' }, $inc: { attempts: 1 } },
        { returnDocument: 'after', projection: { payload: 0 } },
      );
      if (row?.isReplayed) await transact((session) => reportOutcome(context, session, row));
    },
    async failed(id: string, { error, at, retryAt, park, attempted }: DeliveryFailure): Promise<void> {
      const { $set, $unset } = textUpdate('lastError', storedError(error));
      const write = (session?: Session) =>
        rows.deliveries.findOneAndUpdate(
          // A late failure of an expired lease must not requeue what another process has sent.
          { _id: id, state: 'queued' },
          {
            $set: { state: park ? 'parked' : 'queued', dueAt: retryAt, ...$set },
            $unset,
            $min: { failingSince: at },
            $inc: { attempts: attempted ? 1 : 0 },
          },
          { session, returnDocument: 'after' },
        );
      if (!park) return void (await write());
      await transact(async (session) => {
        const row = await write(session);
        if (row) await reportOutcome(context, session, row);
      });
    },
    fallBack: fallBack(context),
    /** Newest first. */
    list: listDeliveries(context),
    /** The mails to a customer's people since then that were about no ticket. */
    otherMails: (tenant: string, customer: string, since: number): Promise<Delivery[]> =>
      context.rows.deliveries
        .find({ tenant, createdAt: { $gte: since }, customer, channel: 'email', ticket: { $not: /^T-\d+$/ } })
        .map(deliveryOf)
        .toArray(),
    ...replays(context),
    ...releases(context),
  };
};

export type DeliveryRepository = ReturnType<typeof deliveryRepository>;
