import { noticeChannels } from '@perennial/domain/notice/rules';
import type { StoreContext } from '../core/context.ts';
import { leaseRows, leaseRowsFairly } from '../core/queue.ts';
import { textUpdate } from '../core/text-update.ts';
import type { Session } from '../core/transaction.ts';
import type { DeliveryRepository } from '../ports.ts';
import { fallBack } from './fall-back.ts';
import { listDeliveries } from './list.ts';
import { queueDeliveries } from './queue.ts';
import { releases } from './release.ts';
import { replays } from './replay.ts';
import { reportOutcome } from './report-outcome.ts';
import { deliveryOf } from './row.ts';
import { storedError } from './stored-error.ts';
import { isUrgent, urgentEvents } from './urgent.ts';

export const deliveryRepository = (context: StoreContext): DeliveryRepository => {
  const { rows, transact } = context;
  return {
    queue: (deliveries) => transact((session) => queueDeliveries(rows, session, deliveries)),
    async isQueued(notification, recipient) {
      const ids = noticeChannels.map((channel) => `${notification}/${recipient}/${channel}`);
      return (await rows.deliveries.findOne({ _id: { $in: ids } })) !== null;
    },
    async lease(at, leaseMs, limit) {
      const oldest = await leaseRowsFairly(rows.deliveries, at, leaseMs, limit);
      // A single row was the only one that is due.
      const urgent =
        oldest.length > 1
          ? await leaseRows(rows.deliveries, at, leaseMs, limit, { event: { $in: urgentEvents } })
          : [];
      return [...urgent, ...oldest].map(deliveryOf).sort((a, b) => Number(isUrgent(b)) - Number(isUrgent(a)));
    },
    async earlierDueAt({ tenant, ticket, seq, channel, address }) {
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
    async postpone(id, dueAt) {
      await rows.deliveries.updateOne({ _id: id, state: 'queued' }, { $set: { dueAt } });
    },
    async sent(id, at) {
      const row = await rows.deliveries.findOneAndUpdate(
        { _id: id },
        { $set: { state: 'sent', sentAt: at }, $unset: { letter: '' }, $inc: { attempts: 1 } },
        { returnDocument: 'after', projection: { payload: 0 } },
      );
      if (row?.isReplayed) await transact((session) => reportOutcome(context, session, row));
    },
    async failed(id, { error, at, retryAt, park, attempted }) {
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
    list: listDeliveries(context),
    otherMails: (tenant, customer, since) =>
      context.rows.deliveries
        .find({ tenant, createdAt: { $gte: since }, customer, channel: 'email', ticket: { $not: /^T-\d+$/ } })
        .map(deliveryOf)
        .toArray(),
    ...replays(context),
    ...releases(context),
  };
};
