import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { engineOfSite } from '../../product/actions/dialect.ts';
import { productOfSite } from '../../product/queries/of-site.ts';
import { securityWith } from '../../product/rules/defaults.ts';
import { securityShape } from '../model.ts';
import type { ReviewSettings } from '../rules/checks.ts';

/** The site's security policy with its product's defaults. Returns undefined if it has neither. */
export const securitySettingsAt = async (
  store: Store,
  scope: Scope,
  id: string,
): Promise<ReviewSettings | undefined> => {
  const [policy, site] = await Promise.all([
    store.securityPolicies.get(scope, id),
    store.registers.get(scope, 'sites', id),
  ]);
  const product = await productOfSite(store, scope, site);
  if (!policy && !product?.file.security) return undefined;
  const settings = securityWith(
    policy?.settings ?? { everyDays: securityShape.everyDays.parse(undefined) },
    product,
  );
  return site ? { ...settings, engine: await engineOfSite(store, scope, site) } : settings;
};
