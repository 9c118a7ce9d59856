/** The availability of sites over a range, against their contracts. */
import type { Contract } from '@perennial/domain/contract/rules';
import type { Span } from '@perennial/domain/freeze/rules';
import {
  type Availability,
  availabilityOf,
  overrunOf,
  siteIntervals,
} from '@perennial/domain/monitor/intervals';
import type { StateInterval } from '@perennial/domain/monitor/rules';
import { contractIn, contractSpan } from '@perennial/domain/monitor/target';
import type { Site } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { ContractRepository } from '../contract/port.ts';
import { everyItem } from '../every-item.ts';
import type { RegisterRepository } from '../register/port.ts';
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
  /** Absent without a target, or if nothing was measured. */
  met?: boolean;
};

export const sitesOf = (
  { registers }: Pick<Sources, 'registers'>,
  scope: Scope,
  customer?: string,
): Promise<Site[]> =>
  everyItem((page) => registers.list(scope, 'sites', { ...page, ...(customer && { where: { customer } }) }));

/** Leaves out the sites that no monitor watched in the range. `under`: the contract to judge by. */
export const availabilityAt = async (
  { monitors, contracts }: Omit<Sources, 'registers'>,
  scope: Scope,
  sites: readonly Site[],
  asked: Span,
  { now, under }: { now: number; under?: Contract },
): Promise<SiteAvailability[]> => {
  const range = { from: asked.from, to: Math.min(asked.to, now) };
  if (range.to <= range.from) return [];
  const [histories, maintenanceAt, all] = await Promise.all([
    monitors.counted(
      scope.tenant,
      sites.map(({ id }) => id),
      range,
    ),
    monitors.maintenance(scope.tenant, sites, range),
    under ? [under] : contracts.list(scope),
  ]);
  const bySite = Map.groupBy(histories, ({ site }) => site);
  return sites.flatMap((site) => {
    const own = bySite.get(site.id);
    if (!own) return [];
    const contract = contractIn(all, site.customer, range);
    const intervals = siteIntervals(
      own,
      maintenanceAt(site, contract?.availability?.weeklyWindows ?? true),
      range,
      now,
    );
    const figures = availabilityOf(intervals);
    const target = site.staging ? undefined : contract?.availability?.target;
    const judged = target !== undefined && {
      target,
      ...(figures.percent !== undefined && { met: overrunOf(figures, target) <= 0 }),
    };
    return { site, intervals, ...figures, ...(contract && { contract: contract.id }), ...judged };
  });
};

/** A contract's production sites, in the part of the period that it covers. */
export const contractAvailability = async (
  store: Sources,
  scope: Scope,
  contract: Contract,
  period: Span,
  now: number,
): Promise<SiteAvailability[]> => {
  const { from, to } = contractSpan(contract);
  const sites = (await sitesOf(store, scope, contract.customer)).filter(({ staging }) => !staging);
  return availabilityAt(
    store,
    scope,
    sites,
    { from: Math.max(from, period.from), to: Math.min(to, period.to) },
    { now, under: contract },
  );
};
