/** What the scheduler and the heartbeat hook need. */
import { randomUUID } from 'node:crypto';
import type { Beat, Monitor, MonitorRef } from '@perennial/domain/prevention/availability/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { sha256 } from '@perennial/store/core/hash';
import { monitorOf } from '@perennial/store/prevention/availability/row';
import { monitorKey, timeoutOf } from '../rules/schedule.ts';

export type Claimed = { monitor: Monitor; lease: string };

/** Beyond the probe's timeout, for storing its result. */
const leaseMarginMs = 15_000;

export const monitorRuns = ({ rows, now }: StoreContext) => ({
  /** Leases the monitors that are due. Of several workers, one gets each. */
  async claim(limit: number): Promise<Claimed[]> {
    const [at, lease] = [now(), randomUUID()];
    const isDue = { dueAt: { $lte: at } };
    const due = await rows.monitors.find(isDue).sort({ dueAt: 1 }).limit(limit).toArray();
    if (due.length === 0) return [];
    const longest = Math.max(...due.map(({ settings }) => timeoutOf(settings)));
    const ids = { _id: { $in: due.map(({ _id }) => _id) } };
    const { modifiedCount } = await rows.monitors.updateMany(
      { ...ids, ...isDue },
      { $set: { lease, dueAt: at + longest + leaseMarginMs } },
    );
    const mine = modifiedCount === due.length ? due : await rows.monitors.find({ ...ids, lease }).toArray();
    return mine.map((row) => ({ monitor: monitorOf(row), lease }));
  },
  /** Runs these monitors now, unless they are running, have failed already or have a result since `unseenSince`. */
  async expedite(monitors: readonly MonitorRef[], unseenSince: number): Promise<void> {
    await rows.monitors.updateMany(
      {
        _id: { $in: monitors.map(monitorKey) },
        lease: { $not: { $gt: '' } },
        dueAt: { $gt: now() },
        'last.at': { $not: { $gte: unseenSince } },
        'last.verdict': { $ne: 'down' },
      },
      { $set: { dueAt: now() } },
    );
  },
  /** Returns false for an unknown token. */
  async beat(token: string, beat: Beat): Promise<boolean> {
    const row = await rows.monitors.findOne({ tokenHash: sha256(token) });
    if (!row) return false;
    // At most one result a second, however often a job calls. A check that is running has missed this beat.
    const due = row.settings.enabled && { dueAt: Math.max(now(), (row.last?.at ?? 0) + 1_000), lease: '' };
    await rows.monitors.updateOne({ _id: row._id }, { $set: { beat, ...due } });
    return true;
  },
});
