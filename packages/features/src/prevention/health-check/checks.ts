import type { Site } from '@perennial/domain/customers/register/schema';
import { inDialect } from '@perennial/domain/prevention/probe/built-in-queries';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { inBothLanguages } from '@perennial/messages/translate';
import type { Store } from '../../store.ts';
import { capacityProbes } from '../capacity/actions/collect.ts';
import { engineOfSite } from '../product/actions/dialect.ts';
import { productOfSite } from '../product/queries/of-site.ts';
import type { Product } from '../product/records.ts';
import { checklistWith } from '../product/rules/defaults.ts';
import { healthCheckMessages, itemName } from './messages.ts';
import { defaultChecklist, probeOf } from './rules/checklist.ts';
import type { ChecklistItem } from './rules.ts';

/** `plan` is the contract whose plan lists the item. Product and default items have one id under every contract. */
export const checkIdOf = (
  plan: string | undefined,
  item: ChecklistItem,
  product: Product | undefined,
): string =>
  !plan || product?.file.checklist?.includes(item) ? `health/${item.id}` : `health/${plan}/${item.id}`;

/** What health checks and capacity collection run at a site. `withUnplanned` adds the built-in items where there is no plan. */
export const checksAt = async (
  store: Store,
  scope: Scope,
  site: Site,
  withUnplanned: boolean = site.checkAgent !== undefined,
): Promise<SiteCheck[]> => {
  const { items: plans } = await store.healthCheckPlans.list({ ...scope, customer: site.customer });
  const product = await productOfSite(store, scope, site);
  // A health check can also be ordered without a plan, and an agent runs only what was signed.
  const unplanned = { id: undefined, checklist: withUnplanned ? defaultChecklist : [] };
  const items = (plans.length > 0 ? plans : [unplanned]).flatMap(({ id, checklist }) =>
    checklistWith(checklist, product).flatMap((item) => {
      const probe = probeOf(item, site.url);
      const name = inBothLanguages(healthCheckMessages, ' / ', (_, locale) => itemName(item, locale));
      return probe ? { id: checkIdOf(id, item, product), name, probe } : [];
    }),
  );
  const capacity = [...(await capacityProbes(store, scope, site, plans.length > 0 || withUnplanned))].map(
    ([resource, probe]) => ({
      id: `capacity/${resource}`,
      name: `${inBothLanguages(healthCheckMessages, ' / ', (t) => t('capacity'))}: ${resource}`,
      probe,
    }),
  );
  const checks = [...new Map(items.map((one) => [one.id, one])).values(), ...capacity];
  // What `runInDialect` tries first.
  const engine = (await engineOfSite(store, scope, site)) ?? 'postgresql';
  return checks.map((check) => ({ ...check, probe: inDialect(check.probe, engine) }));
};
