/** What a polling loop needs in order to sleep until its queue has work. */

import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import { guarded } from '../../core/outage.ts';
import { relayedJobs } from '../job/row.ts';
import { collectionChanges } from './changes.ts';

const queued = { field: 'dueAt', filter: { state: 'queued' } };

/** Where each queue keeps the time at which a row is due. An index covers each, except for the few `kfSyncs`. */
const dueTimes = {
  deliveries: queued,
  jobs: { ...queued, filter: { ...queued.filter, ...relayedJobs } },
  notices: { ...queued, filter: { ...queued.filter, kind: 'notice' }, collection: 'jobs' },
  inbound: queued,
  kfSyncs: { field: 'dueAt', filter: {} },
  monitors: { field: 'dueAt', filter: {} },
  monitoredSites: { field: 'review.dueAt', filter: {} },
};

export type TimedQueue = keyof typeof dueTimes;

export const queueRepository = (db: mongo.Db, { now }: StoreContext) => ({
  wakeUps: collectionChanges(db, now),
  ...guarded({
    /** Ms until the next row is due, or its lease ends; 0 if one is due, and Infinity if the queue is empty. */
    async dueInMs(name: TimedQueue): Promise<number> {
      const { field, filter, collection } = { collection: name, ...dueTimes[name] };
      const next = await db
        .collection(collection)
        .findOne<{ dueAt: number }>(
          { ...filter, [field]: { $gte: Number.NEGATIVE_INFINITY } },
          { sort: { [field]: 1 }, projection: { _id: 0, dueAt: `$${field}` } },
        );
      return next ? Math.max(0, next.dueAt - now()) : Number.POSITIVE_INFINITY;
    },
  }),
});

export type QueueRepository = ReturnType<typeof queueRepository>;
