/** A site's settings over time, so that an edit applies from its own instant and never to past availability. */

import type { Site } from '@perennial/domain/customers/register/schema';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { AgreedWindows, SiteUse } from '@perennial/domain/prevention/availability/rules';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { RowWrite } from '../../customers/register/write-row.ts';

export const windowsOf = ({ timeZone, maintenance }: Site): Omit<AgreedWindows, 'since'> => ({
  timeZone,
  weekly: maintenance?.weekly ?? [],
  extra: (maintenance?.extra ?? []).map(({ from, to }) => ({ from: Date.parse(from), to: Date.parse(to) })),
});

const useOf = ({ customer, staging }: Site): Omit<SiteUse, 'since'> => ({
  customer,
  staging: staging === true,
});

/** Adds `current` if it differs from the last version. The first version has always applied. */
export const withCurrent = <T extends object>(
  versions: (T & { since: number })[] | undefined,
  current: T,
  now: number,
): (T & { since: number })[] => {
  const last = versions?.at(-1);
  if (!versions || !last) return [{ ...current, since: 0 }];
  if (canonicalText(last) === canonicalText({ ...current, since: last.since })) return versions;
  return [...versions, { ...current, since: Math.max(last.since, now) }];
};

export const noteSiteChanges = async (
  rows: Collections,
  session: Session,
  writes: readonly RowWrite[],
): Promise<void> => {
  for (const { old, next, at } of writes) {
    if (old?.register !== 'sites') continue;
    const [before, after] = [old.row as Site, next.row as Site];
    if ([windowsOf, useOf].every((of) => canonicalText(of(before)) === canonicalText(of(after)))) continue;
    const { tenant, id: site } = old;
    const _id = `${tenant}/${site}`;
    const stored = await rows.monitoredSites.findOne({ _id }, { session });
    const windows = withCurrent(withCurrent(stored?.windows, windowsOf(before), at), windowsOf(after), at);
    const uses = withCurrent(withCurrent(stored?.uses, useOf(before), at), useOf(after), at);
    await rows.monitoredSites.updateOne(
      { _id },
      { $set: { tenant, site, windows, uses } },
      { session, upsert: true },
    );
  }
};

export const siteHistory = ({ rows, now }: StoreContext) => ({
  /** Returns when a site was in production for a customer. */
  async production(
    tenant: string,
    sites: readonly Site[],
  ): Promise<(site: Site, customer: string) => Span[]> {
    const found = await rows.monitoredSites
      .find({ _id: { $in: sites.map(({ id }) => `${tenant}/${id}`) }, uses: { $exists: true } })
      .toArray();
    const stored = new Map(found.map(({ site, uses }) => [site, uses]));
    return (site, customer) =>
      withCurrent(stored.get(site.id), useOf(site), now()).flatMap((use, i, all) =>
        use.customer === customer && !use.staging
          ? { from: use.since, to: all[i + 1]?.since ?? Infinity }
          : [],
      );
  },
  /** Includes the sites that have since moved to another customer. */
  changedSitesOf: (tenant: string, customer: string): Promise<string[]> =>
    rows.monitoredSites.distinct('site', {
      _id: { $gt: `${tenant}/`, $lt: `${tenant}0` },
      'uses.customer': customer,
    }),
  /** When each site was entered in the register. */
  async registeredAt(tenant: string, sites: readonly Site[]): Promise<Map<string, number>> {
    const first = await rows.audit
      .find({ _id: { $in: sites.map(({ id }) => `${tenant}/sites/${id}/1`) } })
      .toArray();
    return new Map(first.map(({ event }) => [event.record.id, Date.parse(event.at)]));
  },
});
