/** What operators monitor, across all tenants: the queues of notifications, and when each process last did its work. */

import { periodicTasks } from '@perennial/domain/platform/periodic/rules';
import type { StoreContext } from '../../core/context.ts';
import { noticeJobs } from '../notice/row.ts';
import { failingKey } from '../periodic/repository.ts';

export type Component = 'intake' | 'worker' | 'watchdog';
export type NotificationQueue = 'notices' | 'deliveries';

/** Intake marks itself active this often. After three times as long, it counts as having been down. */
export const activeEveryMs = 4_000;
const downAfterMs = 3 * activeEveryMs;

const componentId = (component: Component): string => `active-${component}`;

const queueOf = (rows: StoreContext['rows'], queue: NotificationQueue) =>
  queue === 'notices'
    ? { collection: noticeJobs(rows), only: { kind: 'notice' as const } }
    : { collection: rows.deliveries, only: {} };

export const healthRepository = ({ rows, now }: StoreContext) => ({
  async markActive(component: Component): Promise<void> {
    const at = now();
    const wasUp = { $gte: ['$value', at - downAfterMs] };
    const $set = { value: at, since: { $cond: [wasUp, { $ifNull: ['$since', at] }, at] } };
    await rows.counters.updateOne({ _id: componentId(component) }, [{ $set }], { upsert: true });
  },
  /** Since when intake has been up without interruption. Undefined while it is down. */
  async intakeUpSince(): Promise<number | undefined> {
    const row = await rows.counters.findOne({
      _id: componentId('intake'),
      value: { $gte: now() - downAfterMs },
    });
    return row?.since;
  },
  /** Ms since the last `markActive` of any replica; Infinity if there was none. */
  async idleMs(component: Component): Promise<number> {
    const row = await rows.counters.findOne({ _id: componentId(component) });
    return row ? Math.max(0, now() - row.value) : Number.POSITIVE_INFINITY;
  },
  /** Ms for which the oldest due row has waited; 0 if none is due. A row that awaits its retry is not due. */
  async overdueMs(queue: NotificationQueue): Promise<number> {
    const { collection, only } = queueOf(rows, queue);
    const options = { sort: { dueAt: 1 }, projection: { dueAt: 1 } } as const;
    const oldest = await collection.findOne({ ...only, state: 'queued' }, options);
    return oldest ? Math.max(0, now() - oldest.dueAt) : 0;
  },
  /** Periodic tasks whose last run has failed all its attempts. */
  failingTasks: (): Promise<number> =>
    rows.counters.countDocuments({
      _id: { $in: periodicTasks.map(({ name }) => failingKey(name)) },
      value: 1,
    }),
  /** Dead-lettered rows, counted up to 10,000. */
  parked(queue: NotificationQueue): Promise<number> {
    const { collection, only } = queueOf(rows, queue);
    return collection.countDocuments({ ...only, state: 'parked' }, { limit: 10_000 });
  },
});

export type HealthRepository = ReturnType<typeof healthRepository>;
