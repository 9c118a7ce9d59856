import type { Site } from '@perennial/domain/customers/register/schema';
import type { CollectorProbe } from '@perennial/domain/prevention/collector/rules';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import type { Product } from '../records.ts';
import { collectorsOf } from '../rules/collectors.ts';
import { productAt, withDatabaseUrl } from '../rules/site.ts';

type Products = Pick<Store, 'products'>;
type Vendor = Pick<Scope, 'tenant'>;

/** Reads as the system: products are the vendor's, and a customer's requests need their defaults too. */
export const productsOf = async ({ products }: Products, { tenant }: Vendor): Promise<Product[]> =>
  (await products.list({ tenant, actor: systemActor, requestId: 'products' })).items;

export const productOfSite = async (
  store: Products,
  scope: Vendor,
  site: Pick<Site, 'installed'> | undefined,
): Promise<Product | undefined> =>
  site?.installed?.length ? productAt(await productsOf(store, scope), site) : undefined;

/** The site as its scripts see it: with a product file, they get `DATABASE_URL`. */
export const siteForScripts = async (store: Products, scope: Vendor, site: Site): Promise<Site> =>
  (await productOfSite(store, scope, site)) ? withDatabaseUrl(site) : site;

export const collectorsAt = async (
  store: Products,
  scope: Vendor,
  site: Site,
): Promise<SiteCheck<CollectorProbe>[]> =>
  collectorsOf((await productOfSite(store, scope, site))?.file, site);
