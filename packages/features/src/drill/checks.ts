import type { SiteCheck } from '@perennial/domain/probe/rules';
import type { Site } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { productOfSite } from '../product/queries/of-site.ts';
import type { Store } from '../store.ts';
import { drillChecks } from './rules/checks.ts';
import { planOf } from './rules/plan.ts';

/** The scripts of the site's drills. */
export const checksAt = async (store: Store, scope: Scope, site: Site): Promise<SiteCheck[]> => {
  const backups = await store.backupPolicies.get(scope, site.id);
  const plan = backups && planOf(backups.settings, site, (await productOfSite(store, scope, site))?.file);
  return plan ? drillChecks(plan) : [];
};
