import { noticeChannels } from '@perennial/domain/notice/rules';
import type { StoreContext } from '../core/context.ts';
import { leaseRowsFairly } from '../core/queue.ts';
import { textUpdate } from '../core/text-update.ts';
import type { DeliveryRepository } from '../ports.ts';
import { fallBack } from './fall-back.ts';
import { listDeliveries } from './list.ts';
import { queueDeliveries } from './queue.ts';
import { releases } from './release.ts';
import { replays } from './replay.ts';
import { deliveryOf } from './row.ts';
import { storedError } from './stored-error.ts';

export const deliveryRepository = (context: StoreContext): DeliveryRepository => {
  const { rows, transact } = context;
  return {
    queue: (deliveries) => transact((session) => queueDeliveries(rows, session, deliveries)),
    async isQueued(notification, recipient) {
      const ids = noticeChannels.map((channel) => `${notification}/${recipient}/${channel}`);
      return (await rows.deliveries.findOne({ _id: { $in: ids } })) !== null;
    },
    async lease(at, leaseMs, limit) {
      return (await leaseRowsFairly(rows.deliveries, at, leaseMs, limit)).map(deliveryOf);
    },
    async sent(id, at) {
      await rows.deliveries.updateOne(
        { _id: id },
        { $set: { state: 'sent', sentAt: at }, $unset: { letter: '' }, $inc: { attempts: 1 } },
      );
    },
    async failed(id, { error, at, retryAt, park, attempted }) {
      const { $set, $unset } = textUpdate('lastError', storedError(error));
      await rows.deliveries.updateOne(
        // A late failure of an expired lease must not requeue what another process has sent.
        { _id: id, state: 'queued' },
        {
          $set: { state: park ? 'parked' : 'queued', dueAt: retryAt, ...$set },
          $unset,
          $min: { failingSince: at },
          $inc: { attempts: attempted ? 1 : 0 },
        },
      );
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
