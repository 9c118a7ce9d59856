/** The queue of sites whose outages need a review, and the outages themselves. */

import type { Span } from '@perennial/domain/delivery/freeze/rules';
import type { Outage } from '@perennial/domain/prevention/availability/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { outageLog } from './outage-log.ts';

type SiteRef = { tenant: string; site: string };

export type Review = SiteRef & { from: number; rev: number };

const leaseMs = 15_000;

/** The write that queues a review of the states since `from`. */
export const askReview = ({ tenant, site }: SiteRef, from: number, dueAt: number) => ({
  updateOne: {
    filter: { _id: `${tenant}/${site}` },
    update: {
      $set: { tenant, site, 'review.dueAt': dueAt },
      $min: { 'review.from': from },
      $inc: { 'review.rev': 1 },
    },
    upsert: true,
  },
});

export const outageRepository = ({ rows, transact, now }: StoreContext) => ({
  ...outageLog({ rows, transact, now }),
  /** Leases the next site that is due. */
  async claimReview(): Promise<Review | undefined> {
    const row = await rows.monitoredSites.findOneAndUpdate(
      { 'review.dueAt': { $lte: now() }, 'review.leasedUntil': { $not: { $gt: now() } } },
      { $set: { 'review.leasedUntil': now() + leaseMs } },
    );
    return row?.review && { tenant: row.tenant, site: row.site, from: row.review.from, rev: row.review.rev };
  },
  /** A review that was asked for in the meantime stays due. */
  async endReview({ tenant, site, rev }: Review, againInMs?: number): Promise<void> {
    const _id = `${tenant}/${site}`;
    const unlease = { $unset: { 'review.leasedUntil': true as const } };
    const { matchedCount } = await rows.monitoredSites.updateOne(
      { _id, 'review.rev': rev },
      againInMs === undefined
        ? { $unset: { review: true } }
        : { ...unlease, $set: { 'review.dueAt': now() + againInMs } },
    );
    if (matchedCount === 0) await rows.monitoredSites.updateOne({ _id }, unlease);
  },
  async put(outage: Outage): Promise<void> {
    const { tenant, site, id } = outage;
    await rows.outages.updateOne(
      { _id: `${tenant}/${site}/${id}` },
      { $set: { tenant, outage } },
      { upsert: true },
    );
  },
  /** Those that overlap the range, the latest first, without false alarms. The caller has checked access to the sites. */
  async within(tenant: string, sites: readonly string[], { from, to }: Span): Promise<Outage[]> {
    const filter = {
      tenant,
      'isFalse': { $exists: false },
      'outage.site': { $in: sites },
      'outage.to': { $not: { $lt: from } },
      'outage.from': { $lt: to },
    };
    return (await rows.outages.find(filter).sort({ 'outage.from': -1 }).toArray()).map(
      ({ outage }) => outage,
    );
  },
});

export type OutageRepository = ReturnType<typeof outageRepository>;
