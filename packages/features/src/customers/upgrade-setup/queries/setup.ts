import type { Site } from '@perennial/domain/customers/register/schema';
import type { Release } from '@perennial/domain/delivery/release/rules';
import { compareVersions } from '@perennial/domain/delivery/release/versions';
import { may } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import { productsOf } from '../../../prevention/product/queries/of-site.ts';
import { isUpgradedByHand, productAt } from '../../../prevention/product/rules/site.ts';
import type { Store } from '../../../store.ts';
import { isSilent } from '../../readiness/queries/site-gaps.ts';
import type { UpgradeSetup } from '../responses.ts';
import { permissionFor, type SetupStep, setupSteps } from '../rules.ts';

const versionAt = ({ installed }: Site, product: string | undefined): string | undefined =>
  installed?.find((one) => one.product === product)?.version;

/** What the next release installs over: the newest of staging's version and the installed releases. Without either, the newest version. */
const previousVersion = (
  sites: readonly Site[],
  releases: readonly Release[],
  product: string,
): string | undefined => {
  const newestOf = (some: readonly Site[]): string | undefined =>
    some
      .flatMap((site) => versionAt(site, product) ?? [])
      .toSorted(compareVersions)
      .at(-1);
  const hasRelease = (site: Site): boolean =>
    releases.some((one) => one.product === product && one.version === versionAt(site, product));
  return newestOf(sites.filter((site) => site.staging || hasRelease(site))) ?? newestOf(sites);
};

/** Derived from the vendor's records, so that work done by any other command or page counts too. */
export const setupOf = async (store: Store, scope: Scope, now: number): Promise<UpgradeSetup> => {
  const [customers, allSites, holders, products, releases, upgrades] = await Promise.all([
    everyItem((page) => store.registers.list(scope, 'customers', page)),
    everyItem<Site>((page) => store.registers.list(scope, 'sites', page)),
    store.identity.grants.holders(scope.tenant, now),
    productsOf(store, scope),
    store.releases.list(scope),
    store.upgrades.list(scope, { limit: 1 }),
  ]);
  const sites = await Promise.all(
    allSites.map(async (site) => {
      const { id, name, customer, staging = false, target, maintenance } = site;
      const product = productAt(products, site);
      const isReachable = target !== undefined || isUpgradedByHand(product?.file);
      return {
        id,
        name,
        customer,
        staging,
        version: versionAt(site, product?.id),
        connected: product !== undefined && isReachable && (staging || maintenance !== undefined),
        agentSilent: await isSilent(
          { store, scope, now },
          site,
          target?.kind === 'agent' ? target.id : undefined,
        ),
      };
    }),
  );
  const connected = sites.filter((site) => site.connected);
  const served = connected.filter(({ staging }) => !staging).map(({ customer }) => customer);
  const done: Record<SetupStep, boolean> = {
    'customer': customers.length > 0,
    'lead': holders.some(({ role }) => role === 'lead'),
    'qa': holders.some(({ role }) => role === 'qa'),
    'customer-owner': holders.some(
      ({ role, customer = '' }) =>
        role === 'customer-owner' && (served.length === 0 || served.includes(customer)),
    ),
    'product': products.some(({ file }) => file.commands),
    'staging': connected.some(({ staging }) => staging) || products.some(({ file }) => file.scratch),
    'site': served.length > 0,
    'upgrade': upgrades.items.length > 0,
  };
  return {
    steps: setupSteps.map((step) => ({ step, done: done[step], permitted: may(scope, permissionFor[step]) })),
    customers: customers.map(({ id, name }) => ({ id, name })),
    products: products.map(({ id, file }) => ({
      id,
      name: file.name ?? id,
      from: previousVersion(allSites, releases, id),
    })),
    sites,
  };
};
