import { probeOf } from '@perennial/domain/health-check/checklist';
import type { SiteCheck } from '@perennial/domain/probe/rules';
import type { Site } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { inBothLanguages, itemName } from '@perennial/messages/health-check';
import type { Store } from '@perennial/store/ports';
import { capacityProbes } from '../capacity/collect.ts';

export const checkIdOf = (contract: string, item: string): string => `health/${contract}/${item}`;

/** What health checks and capacity collection run at a site. */
export const healthChecksOf = async (store: Store, scope: Scope, site: Site): Promise<SiteCheck[]> => {
  const { items: plans } = await store.healthCheckPlans.list({ ...scope, customer: site.customer });
  const items = plans.flatMap(({ id, checklist }) =>
    checklist.flatMap((item) => {
      const probe = probeOf(item, site.url);
      const name = inBothLanguages(' / ', (_, locale) => itemName(item, locale));
      return probe ? { id: checkIdOf(id, item.id), name, probe } : [];
    }),
  );
  const capacity = [...(await capacityProbes(store, scope, site, plans.length > 0))].map(
    ([resource, probe]) => ({
      id: `capacity/${resource}`,
      name: `${inBothLanguages(' / ', (t) => t('capacity'))}: ${resource}`,
      probe,
    }),
  );
  return [...items, ...capacity];
};
