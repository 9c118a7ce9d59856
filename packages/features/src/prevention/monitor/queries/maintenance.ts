/** When sites were in maintenance: their agreed windows, and the stages of upgrades in which users are off the system. */

import { mergeIntervals } from '@perennial/domain/contracts/calendar/intervals';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import { offlineStages } from '@perennial/domain/delivery/upgrade/site/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { windowsOf, withCurrent } from '@perennial/store/prevention/availability/site-history';
import { clip, windowSpans } from '../rules/intervals.ts';

export const siteMaintenance = ({ rows, now }: StoreContext) => {
  const versionsOf = async (tenant: string, sites: readonly Site[]) => {
    const found = await rows.monitoredSites
      .find({ _id: { $in: sites.map(({ id }) => `${tenant}/${id}`) } })
      .toArray();
    return new Map(found.map(({ site, windows }) => [site, windows]));
  };
  return {
    async maintenance(
      tenant: string,
      sites: readonly Site[],
      range: Span,
    ): Promise<(site: Site, countsWeekly: boolean) => Span[]> {
      const projection = {
        'site': 1,
        'open': 1,
        'record.updatedAt': 1,
        'record.stages.stage': 1,
        'record.stages.startedAt': 1,
        'record.stages.endedAt': 1,
      };
      const [stored, upgrades] = await Promise.all([
        versionsOf(tenant, sites),
        rows.siteUpgrades
          .find(
            {
              tenant,
              site: { $in: sites.map(({ id }) => id) },
              $or: [{ open: true }, { 'record.updatedAt': { $gte: range.from } }],
            },
            { projection },
          )
          .toArray(),
      ]);
      const upgradesAt = Map.groupBy(upgrades, ({ site }) => site);
      // Most sites share their windows, and expanding a year of them takes milliseconds.
      const expanded = new Map<string, Span[]>();
      return (site, countsWeekly) => {
        const versions = withCurrent(stored.get(site.id), windowsOf(site), now());
        const key = JSON.stringify([versions, countsWeekly]);
        const windows = expanded.get(key) ?? windowSpans(versions, range, countsWeekly);
        expanded.set(key, windows);
        const stages = (upgradesAt.get(site.id) ?? []).flatMap(({ open, record }) =>
          record.stages
            .filter(({ stage }) => offlineStages.includes(stage))
            .map(({ startedAt, endedAt }) => ({
              from: startedAt,
              to: endedAt ?? (open ? range.to : record.updatedAt),
            })),
        );
        return mergeIntervals([...windows, ...clip(stages, range)]);
      };
    },
  };
};
