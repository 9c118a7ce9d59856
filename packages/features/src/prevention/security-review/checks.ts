import type { Site } from '@perennial/domain/customers/register/schema';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';
import { securitySettingsAt } from './actions/settings.ts';
import { reviewChecks } from './rules/checks.ts';

/** The queries of the site's security reviews. */
export const checksAt = async (store: Store, scope: Scope, site: Site): Promise<SiteCheck[]> => {
  const settings = await securitySettingsAt(store, scope, site.id);
  return settings?.engine ? reviewChecks(settings) : [];
};
