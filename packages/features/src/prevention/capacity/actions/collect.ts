/** Collects capacity samples from sites. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { databaseSize } from '@perennial/domain/prevention/probe/built-in-queries';
import type { CheckRequest, Probe, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { runInDialect } from '../../product/actions/dialect.ts';
import { dayAt, mergeSamples, sampleIn } from '../rules/samples.ts';
import { changeSeries, followForecast } from './series.ts';

export type ProbingDeps = UseCaseDeps & { runCheck: (request: CheckRequest) => Promise<ProbeResult> };

export const sitesOf = (store: Store, scope: Scope, customer: string): Promise<Site[]> =>
  everyItem((page) => store.registers.list(scope, 'sites', { ...page, where: { customer } }));

/** By resource. `withDefault` adds the database's size, unless a script already reports it. */
export const capacityProbes = async (
  store: Store,
  scope: Scope,
  site: Site,
  withDefault: boolean,
): Promise<Map<string, Probe>> => {
  const { items } = await store.capacitySeries.list(scope, { site: site.id });
  const probes = new Map(items.flatMap(({ resource, probe }) => (probe ? [[resource, probe] as const] : [])));
  const database = items.find(({ resource }) => resource === 'database');
  const isReported = database && (database.probe || (database.samples.length > 0 && !database.collected));
  if (withDefault && !isReported && (site.readOnlyConnection ?? site.connection ?? site.checkAgent))
    probes.set('database', databaseSize.postgresql);
  return probes;
};

/** Collects each resource that has no sample of today yet, or with `again` every one. */
export const collectAt = async (
  deps: ProbingDeps,
  scope: Scope,
  site: Site,
  { withDefault, again = false }: { withDefault: boolean; again?: boolean },
): Promise<void> => {
  const day = dayAt(site.timeZone, deps.now());
  for (const [resource, probe] of await capacityProbes(deps.store, scope, site, withDefault)) {
    const known = await deps.store.capacitySeries.get(scope, `${site.id}.${resource}`);
    if (!again && known?.collected?.day === day && known.collected.error === undefined) continue;
    const check = { id: `capacity/${resource}`, probe };
    const result = await runInDialect(deps, scope, site, check);
    const sample = sampleIn(result);
    const series = await changeSeries(deps, scope, site, resource, 'collected', ({ samples }) =>
      sample
        ? { samples: mergeSamples(samples, [{ day, ...sample }]), collected: { day } }
        : { collected: { day, error: result.evidence } },
    );
    await followForecast(deps, series);
  }
};

/** Runs hourly, so that a site that was unreachable still gets its sample. One site's failure does not block the others. */
export const collectCapacity = async (deps: ProbingDeps): Promise<void> => {
  const { store, logger, now } = deps;
  const plans = await store.healthCheckPlans.allOpen();
  for (const tenant of await store.digests.tenants()) {
    const scope: Scope = { tenant, actor: systemActor, requestId: 'capacity' };
    const sites = (await everyItem((page) => store.registers.list(scope, 'sites', page))).values();
    const collect = async (site: Site): Promise<void> => {
      const contract = await store.contracts.inForce(scope, site.customer, now(), site.id);
      if (!contract) return;
      await collectAt(deps, scope, site, {
        withDefault: plans.some((plan) => plan.tenant === tenant && plan.id === contract.id),
      });
      for (const series of (await store.capacitySeries.list(scope, { site: site.id })).items)
        await followForecast(deps, series);
    };
    const work = async (): Promise<void> => {
      for (const site of sites)
        await collect(site).catch((err: unknown) =>
          logger.warn({ err, site: site.id }, 'failed to collect capacity samples; will retry'),
        );
    };
    await Promise.all(Array.from({ length: 4 }, work));
  }
};
