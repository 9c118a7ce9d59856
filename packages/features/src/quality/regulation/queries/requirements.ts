import type { Site } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { visibleRequirements } from '../../requirement/queries/in-force.ts';
import { requirementStatusAt } from '../../revalidation/queries/status.ts';
import { specsFor } from '../../revalidation/rules/tests.ts';
import { type RequirementTrace, type SiteResults, traceRequirement } from '../rules/requirements.ts';

const resultsAt = async (store: Store, scope: Scope, site: Site, product: string): Promise<SiteResults> => {
  const status = await requirementStatusAt(store, scope, site, product);
  const pack = status && (await store.revalidations.get(scope, status.pack));
  const upgrade = pack && (await store.siteUpgrades.get(scope, pack.upgrade, site.id));
  const stored = upgrade && (await store.upgrades.plan(scope.tenant, upgrade.planHash));
  return { site, status, tested: stored ? specsFor(stored.plan, site.customer) : [] };
};

/** The requirements in force that a regulation has added, with their results at these sites. */
export const requirementTraces = async (
  store: Store,
  scope: Scope,
  regulation: string,
  siteIds: string[],
): Promise<RequirementTrace[]> => {
  const added = await visibleRequirements(store, scope, { 'spec.regulation': regulation });
  const sites = await store.registers.getMany(scope, 'sites', siteIds);
  const traces: RequirementTrace[] = [];
  for (const [product, some] of Map.groupBy(
    added.filter(({ retired }) => !retired),
    (one) => one.product,
  )) {
    const results: SiteResults[] = [];
    // One at a time, because each loads a whole pack.
    for (const site of sites.values()) results.push(await resultsAt(store, scope, site, product));
    traces.push(...some.map(({ spec }) => traceRequirement(product, spec, results)));
  }
  return traces;
};
