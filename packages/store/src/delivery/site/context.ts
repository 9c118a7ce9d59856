/** What a new ticket notes of its site: the last change, the open tickets and the work under way. */
import type { SiteChange } from '@perennial/domain/desk/ticket/context/rules';
import { openStates } from '@perennial/domain/desk/ticket/rules';
import type { Collections } from '../../core/collections.ts';
import { type HistoryQuery, historyPipeline, type Place } from './history.ts';

export type SiteContextQuery = Omit<HistoryQuery, 'limit'> & { maxTickets: number };

/** `openTickets` are newest first. `runningWork` has the numbers of migrations and upgrades. */
export type SiteContext = {
  lastChange: SiteChange | undefined;
  openTickets: string[];
  runningWork: string[];
};

/** One round trip, because every opening waits for it. */
export const readSiteContext = async (
  rows: Collections,
  place: Place,
  { maxTickets, ...query }: SiteContextQuery,
): Promise<SiteContext> => {
  const { tenant, site } = place;
  const tickets = [
    { $match: { tenant, site, state: { $in: openStates } } },
    { $sort: { number: -1 } },
    { $limit: maxTickets },
    { $project: { _id: 0, ticket: { $concat: ['T-', { $toString: '$number' }] } } },
  ];
  const migrations = [
    { $match: { tenant, 'open': true, 'record.site': site } },
    { $project: { _id: 0, run: '$record.no' } },
  ];
  const upgrades = [
    { $match: { tenant, site, open: true, state: { $ne: 'planned' } } },
    { $project: { _id: 0, run: '$upgrade' } },
  ];
  const found = await rows.registers
    .aggregate<SiteChange | { ticket: string } | { run: string }>([
      ...historyPipeline(rows, place, { ...query, limit: 1 }),
      { $unionWith: { coll: rows.tickets.collectionName, pipeline: tickets } },
      { $unionWith: { coll: rows.migrations.collectionName, pipeline: migrations } },
      { $unionWith: { coll: rows.siteUpgrades.collectionName, pipeline: upgrades } },
    ])
    .toArray();
  return {
    lastChange: found.find((one) => 'kind' in one),
    openTickets: found.flatMap((one) => ('ticket' in one ? one.ticket : [])),
    runningWork: [...new Set(found.flatMap((one) => ('run' in one ? one.run : [])))].sort(),
  };
};
