import type { Site } from '@perennial/domain/customers/register/schema';
import { readingChecks, siteCheckOf } from '@perennial/domain/delivery/site-test/checks';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../store.ts';
import { productOfSite } from './queries/of-site.ts';
import { upgradePartsOf } from './rules/upgrade.ts';

/** What a site test runs of the product's upgrade. */
export const checksAt = async (store: Store, scope: Scope, site: Site): Promise<SiteCheck[]> => {
  const product = await productOfSite(store, scope, site);
  return product ? readingChecks(upgradePartsOf(product.file)).flatMap((one) => siteCheckOf(one) ?? []) : [];
};
