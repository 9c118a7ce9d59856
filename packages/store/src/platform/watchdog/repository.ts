import { type Level, levels } from '@perennial/domain/desk/ticket/rules';
import { hasCode } from '../../core/bulk-client.ts';
import type { StoreContext } from '../../core/context.ts';
import { maxReported, type Stall, type StallRow, type WatchedKind, watchedKinds } from './port.ts';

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

/** Reads across all tenants. Lists hold workflow ids. */
export const watchdogRepository = ({ rows, now }: StoreContext) => ({
  /** Takes or renews the right to run the watchdog. */
  async lease(holder: string, forMs: number): Promise<boolean> {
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
  /** Open records in the order of their ids, after the given one. */
  async open(kind: WatchedKind, limit: number = 0, after: string = ''): Promise<string[]> {
    const found = await rows[collections[kind]]
      .find({ ...openFilter(kind), _id: { $gt: rowIdOf(kind, after) } }, idOnly)
      .sort({ _id: 1 })
      .limit(limit)
      .toArray();
    return found.map(({ _id }) => workflowIdOf(kind, _id));
  },
  /** Tickets whose next deadline is before the instant, longest overdue first. */
  async overdue(level: Level, before: number, limit: number): Promise<string[]> {
    const found = await rows.tickets
      .find({ level, 'record.nextDeadline': { $lt: before } }, idOnly)
      .sort({ 'record.nextDeadline': 1 })
      .limit(limit)
      .toArray();
    return found.map(({ _id }) => `ticket/${_id}`);
  },
  async isAnyOverdue(before: number): Promise<boolean> {
    const filter = { 'level': { $in: levels }, 'record.nextDeadline': { $lt: before } };
    return (await rows.tickets.findOne(filter, idOnly)) !== null;
  },
  /** Those with a stall. */
  stalledTenants: (): Promise<string[]> => rows.stalls.distinct('tenant'),
  /** The vendors that have an open record or a stall. */
  async tenants(): Promise<string[]> {
    const found: string[][] = await Promise.all(
      watchedKinds.map((kind) => rows[collections[kind]].distinct('tenant', openFilter(kind))),
    );
    return [...new Set([...found.flat(), ...(await rows.stalls.distinct('tenant'))])];
  },
  /** Asks the watchdog to examine the workflow in its next pass. */
  async suspect(_id: string): Promise<void> {
    await rows.suspects.updateOne({ _id }, { $setOnInsert: { at: new Date(now()) } }, { upsert: true });
  },
  suspects: async (limit: number): Promise<string[]> =>
    (await rows.suspects.find().sort({ at: 1 }).limit(limit).toArray()).map(({ _id }) => _id),
  async clearSuspect(_id: string): Promise<void> {
    await rows.suspects.deleteOne({ _id });
  },
  async stall(_id: string): Promise<Stall | undefined> {
    const row = await rows.stalls.findOne({ _id });
    return row ? stallOf(row) : undefined;
  },
  /** A random sample, so that stalls which last do not crowd out the others. */
  async sampleStalls(size: number): Promise<string[]> {
    if (!(await rows.stalls.findOne({}, idOnly))) return [];
    const sample = (isActive: boolean) =>
      rows.stalls
        .aggregate<StallRow>([{ $match: { since: { $exists: isActive } } }, { $sample: { size } }])
        .toArray();
    return [...(await sample(true)), ...(await sample(false))].slice(0, size).map(({ _id }) => _id);
  },
  /** The stalls that need a person, oldest first and at most `maxReported`. */
  async reported(tenant?: string): Promise<Stall[]> {
    const filter = { obstacle: { $exists: true }, ...(tenant !== undefined && { tenant }) };
    return (await rows.stalls.find(filter).sort({ since: 1 }).limit(maxReported).toArray()).map(stallOf);
  },
  async save({ id, ...stall }: Stall): Promise<void> {
    await rows.stalls.replaceOne({ _id: id }, stall, { upsert: true });
  },
  async clear(_id: string): Promise<void> {
    await rows.stalls.deleteOne({ _id });
  },
});
