import { levels } from '@perennial/domain/ticket/rules';
import { hasCode } from '../core/bulk-client.ts';
import type { StoreContext } from '../core/context.ts';
import {
  maxReported,
  type Stall,
  type StallRow,
  type WatchdogRepository,
  type WatchedKind,
  watchedKinds,
} from './port.ts';

const duplicateKey = 11_000;
const idOnly = { projection: { _id: 1 } };

const collections = {
  'ticket': 'tickets',
  'migration': 'migrations',
  'upgrade': 'upgrades',
  'site-upgrade': 'siteUpgrades',
  'approval': 'approvals',
  'quarterly-report': 'quarterlyReports',
} as const;

const openFilter = (kind: WatchedKind): object => {
  if (kind === 'quarterly-report') return { 'review.state': 'asked' };
  // A ticket leaves its collection when it is archived.
  return kind === 'ticket' ? {} : { open: true };
};

/** A report's workflow id has a dot before the period, where its row has a slash. */
const workflowIdOf = (kind: WatchedKind, rowId: string): string =>
  `${kind}/${kind === 'quarterly-report' ? rowId.replace(/\/(?=[^/]*$)/, '.') : rowId}`;

const rowIdOf = (kind: WatchedKind, workflowId: string): string => {
  const rest = workflowId.slice(kind.length + 1);
  return kind === 'quarterly-report' ? rest.replace(/\.(?=[^.]*$)/, '/') : rest;
};

const stallOf = ({ _id, ...stall }: StallRow): Stall => ({ id: _id, ...stall });

export const watchdogRepository = ({ rows, now }: StoreContext): WatchdogRepository => ({
  async lease(holder, forMs) {
    try {
      await rows.counters.updateOne(
        { _id: 'watchdog-lease', $or: [{ holder }, { value: { $lte: now() } }] },
        { $set: { holder, value: now() + forMs } },
        { upsert: true },
      );
      return true;
    } catch (e) {
      if (hasCode(e, duplicateKey)) return false;
      throw e;
    }
  },
  async open(kind, limit = 0, after = '') {
    const found = await rows[collections[kind]]
      .find({ ...openFilter(kind), _id: { $gt: rowIdOf(kind, after) } }, idOnly)
      .sort({ _id: 1 })
      .limit(limit)
      .toArray();
    return found.map(({ _id }) => workflowIdOf(kind, _id));
  },
  async overdue(level, before, limit) {
    const found = await rows.tickets
      .find({ level, 'record.nextDeadline': { $lt: before } }, idOnly)
      .sort({ 'record.nextDeadline': 1 })
      .limit(limit)
      .toArray();
    return found.map(({ _id }) => `ticket/${_id}`);
  },
  async isAnyOverdue(before) {
    const filter = { 'level': { $in: levels }, 'record.nextDeadline': { $lt: before } };
    return (await rows.tickets.findOne(filter, idOnly)) !== null;
  },
  stalledTenants: () => rows.stalls.distinct('tenant'),
  async tenants() {
    const found: string[][] = await Promise.all(
      watchedKinds.map((kind) => rows[collections[kind]].distinct('tenant', openFilter(kind))),
    );
    return [...new Set([...found.flat(), ...(await rows.stalls.distinct('tenant'))])];
  },
  async suspect(_id) {
    await rows.suspects.updateOne({ _id }, { $setOnInsert: { at: new Date(now()) } }, { upsert: true });
  },
  suspects: async (limit) =>
    (await rows.suspects.find().sort({ at: 1 }).limit(limit).toArray()).map(({ _id }) => _id),
  async clearSuspect(_id) {
    await rows.suspects.deleteOne({ _id });
  },
  async stall(_id) {
    const row = await rows.stalls.findOne({ _id });
    return row ? stallOf(row) : undefined;
  },
  async sampleStalls(size) {
    if (!(await rows.stalls.findOne({}, idOnly))) return [];
    const sample = (isActive: boolean) =>
      rows.stalls
        .aggregate<StallRow>([{ $match: { since: { $exists: isActive } } }, { $sample: { size } }])
        .toArray();
    return [...(await sample(true)), ...(await sample(false))].slice(0, size).map(({ _id }) => _id);
  },
  async reported(tenant) {
    const filter = { obstacle: { $exists: true }, ...(tenant !== undefined && { tenant }) };
    return (await rows.stalls.find(filter).sort({ since: 1 }).limit(maxReported).toArray()).map(stallOf);
  },
  async save({ id, ...stall }) {
    await rows.stalls.replaceOne({ _id: id }, stall, { upsert: true });
  },
  async clear(_id) {
    await rows.stalls.deleteOne({ _id });
  },
});
