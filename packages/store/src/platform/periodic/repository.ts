/** The next due time of each periodic task, and the lease of a running one. Both cover all tenants. */
import { nextDueAt, type PeriodicTaskName, periodicTasks } from '@perennial/domain/platform/periodic/rules';
import type { StoreContext } from '../../core/context.ts';

export const leaseMs = 30_000;

const duePrefix = 'periodic-due-';
export const failingKey = (task: PeriodicTaskName): string => `periodic-failing-${task}`;
const leaseKey = (task: PeriodicTaskName): string => `periodic-lease-${task}`;

export const periodicRepository = ({ rows, now }: StoreContext) => ({
  /** Call it when a worker starts. Makes the `atStart` tasks due, and gives new tasks their first due time. */
  async initialize(): Promise<void> {
    await rows.counters.bulkWrite(
      periodicTasks.map((task) => ({
        updateOne: {
          filter: { _id: duePrefix + task.name },
          update: { $min: { value: task.atStart ? 0 : nextDueAt(task, now()) } },
          upsert: true,
        },
      })),
    );
  },
  async dueTimes(): Promise<Map<string, number>> {
    const ids = periodicTasks.map(({ name }) => duePrefix + name);
    const found = await rows.counters.find({ _id: { $in: ids } }).toArray();
    return new Map(found.map(({ _id, value }) => [_id.slice(duePrefix.length), value]));
  },
  async setDue(task: PeriodicTaskName, at: number): Promise<void> {
    await rows.counters.updateOne({ _id: duePrefix + task }, { $set: { value: at } }, { upsert: true });
  },
  /** Records whether the task's last run has failed all its attempts. */
  async setFailing(task: PeriodicTaskName, isFailing: boolean): Promise<void> {
    await rows.counters.updateOne(
      { _id: failingKey(task) },
      { $set: { value: Number(isFailing) } },
      { upsert: true },
    );
  },
  /** Returns false if the task is already leased. */
  async acquire(task: PeriodicTaskName): Promise<boolean> {
    const _id = leaseKey(task);
    const isFree = { $lte: [{ $ifNull: ['$value', 0] }, now()] };
    const lease = [{ $set: { value: { $cond: [isFree, now() + leaseMs, '$value'] } } }];
    const { modifiedCount, upsertedCount } = await rows.counters.updateOne({ _id }, lease, { upsert: true });
    return modifiedCount + upsertedCount > 0;
  },
  async renew(task: PeriodicTaskName): Promise<void> {
    await rows.counters.updateOne({ _id: leaseKey(task) }, { $set: { value: now() + leaseMs } });
  },
  async release(task: PeriodicTaskName): Promise<void> {
    await rows.counters.deleteOne({ _id: leaseKey(task) });
  },
});
