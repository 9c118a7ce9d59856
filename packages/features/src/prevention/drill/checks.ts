import type { Site } from '@perennial/domain/customers/register/schema';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';
import { planAt } from './queries/plan.ts';
import { drillChecks } from './rules/checks.ts';

/** The scripts of the site's drills. */
export const checksAt = async (store: Store, scope: Scope, site: Site): Promise<SiteCheck[]> => {
  const backups = await store.backupPolicies.get(scope, site.id);
  const found = backups && (await planAt(store, scope, site, backups.settings));
  return found && 'plan' in found ? drillChecks(found.plan) : [];
};
