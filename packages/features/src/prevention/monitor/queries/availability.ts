/** The availability of sites over a range, against their contracts. */

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { Span } from '@perennial/domain/delivery/freeze/rules';
import type { StateInterval } from '@perennial/domain/prevention/availability/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { ContractRepository } from '@perennial/store/contracts/contract/repository';
import type { SiteCover } from '@perennial/store/contracts/contract/site-cover';
import type { RegisterRepository } from '@perennial/store/customers/register/repository';
import { everyItem } from '@perennial/store/every-item';
import {
  type Availability,
  availabilityOf,
  clip,
  lengthOf,
  siteIntervals,
  verdictOf,
  without,
} from '../rules/intervals.ts';
import { contractIn, contractSpan } from '../rules/target.ts';
import type { MonitorRepository } from './repository.ts';
import type { OutageRepository } from './reviews.ts';

export type Sources = {
  monitors: MonitorRepository;
  outages: OutageRepository;
  registers: RegisterRepository;
  contracts: ContractRepository;
};

export type SiteAvailability = Availability & {
  site: Site;
  intervals: StateInterval[];
  contract?: string;
  target?: number;
  /** Absent without a target, or if the time that was not measured decides. */
  met?: boolean;
};

export const sitesOf = (
  { registers }: Pick<Sources, 'registers'>,
  scope: Scope,
  customer?: string,
): Promise<Site[]> =>
  everyItem((page) => registers.list(scope, 'sites', { ...page, ...(customer && { where: { customer } }) }));

/** The contracts of these sites' customers, as they were at the end of the range. */
const contractsAt = async (
  contracts: ContractRepository,
  scope: Scope,
  sites: readonly Site[],
  at: number,
): Promise<Contract[]> => {
  const customers = new Set(sites.map(({ customer }) => customer));
  const newest = (await contracts.list(scope)).filter(({ customer }) => customers.has(customer));
  return Promise.all(
    newest.map(async (one) =>
      one.version === 1 ? one : ((await contracts.versionAt(scope, one.id, at)) ?? one),
    ),
  );
};

/**
 * Leaves out the sites that no monitor watched in the range. A site that was in production for a part of the range is
 * judged on that part. `under`: the contract to judge by, and `cover`: when it had each site.
 */
export const availabilityAt = async (
  { monitors, contracts }: Omit<Sources, 'registers'>,
  scope: Scope,
  sites: readonly Site[],
  asked: Span,
  { now, under, cover }: { now: number; under?: Contract; cover?: SiteCover },
): Promise<SiteAvailability[]> => {
  const range = { from: asked.from, to: Math.min(asked.to, now) };
  if (range.to <= range.from) return [];
  const [histories, maintenanceAt, productionOf, all] = await Promise.all([
    monitors.counted(
      scope.tenant,
      sites.map(({ id }) => id),
      range,
    ),
    monitors.maintenance(scope.tenant, sites, range),
    monitors.production(scope.tenant, sites),
    under ? [under] : contractsAt(contracts, scope, sites, range.to - 1),
  ]);
  const bySite = Map.groupBy(histories, ({ site }) => site);
  return sites.flatMap((site) => {
    const own = bySite.get(site.id);
    if (!own) return [];
    const contract = under ?? contractIn(all, site, range);
    const seen = siteIntervals(
      own,
      maintenanceAt(site, contract?.availability?.weeklyWindows ?? true),
      range,
      now,
    );
    const covered = clip(cover?.spansOf(site.id) ?? [range], range);
    const production = covered.flatMap((span) =>
      clip(productionOf(site, under?.customer ?? site.customer), span),
    );
    const over = production.length > 0 || under ? production : [range];
    const intervals = over.flatMap((span) => clip(seen, span));
    const figures = availabilityOf(intervals, over);
    const target = production.length > 0 ? contract?.availability?.target : undefined;
    const judged = target !== undefined && { target, ...verdictOf(figures, target) };
    return { site, intervals, ...figures, ...(contract && { contract: contract.id }), ...judged };
  });
};

/** `over` has the time of each production site, monitored or not. */
export type ContractAvailability = Availability & { sites: SiteAvailability[]; over: Span[] };

/** A contract's production sites together, in the part of the period that it covers. */
export const contractAvailability = async (
  store: Sources,
  { tenant, requestId }: Scope,
  contract: Contract,
  period: Span,
  now: number,
): Promise<ContractAvailability> => {
  const { monitors, registers } = store;
  const scope = { tenant, requestId, actor: systemActor };
  const [range] = clip([contractSpan(contract)], { from: period.from, to: Math.min(period.to, now) });
  if (!range) return { ...availabilityOf([]), sites: [], over: [] };
  const byId = await registers.getMany(
    scope,
    'sites',
    await monitors.changedSitesOf(tenant, contract.customer),
  );
  const cover = await store.contracts.siteCover(scope, contract);
  const all = [
    ...byId.values(),
    ...(await sitesOf(store, scope, contract.customer)).filter(({ id }) => !byId.has(id)),
  ].filter(({ id }) => cover.has(id, range));
  const [found, productionOf, registeredAt] = await Promise.all([
    availabilityAt(store, scope, all, range, { now, under: contract, cover }),
    monitors.production(tenant, all),
    monitors.registeredAt(tenant, all),
  ]);
  const sites = found.filter(({ intervals }) => intervals.length > 0);
  const owed = all.flatMap((site) => {
    const firstSeen = sites.find((one) => one.site === site)?.intervals[0]?.from ?? Infinity;
    const since = Math.min(registeredAt.get(site.id) ?? 0, firstSeen);
    const covered = clip(cover.spansOf(site.id), { from: Math.max(range.from, since), to: range.to });
    return covered.flatMap((span) => clip(productionOf(site, contract.customer), span));
  });
  // The contract promised availability before its first site was registered, too.
  const over = [...owed, ...without([range], owed)];
  const { coverage, ...figures } = availabilityOf(
    sites.flatMap(({ intervals }) => intervals),
    over,
  );
  // The mean of the sites, so that it reads in days of the period.
  const perSite = (ms: number): number => Math.round((ms / lengthOf(over)) * lengthOf([range]));
  return {
    ...figures,
    coverage: { of: 'time', measured: perSite(coverage.measured), whole: perSite(coverage.whole) },
    sites,
    over,
  };
};
