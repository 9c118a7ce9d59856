import type { Site } from '@perennial/domain/customers/register/schema';
import type { SiteData } from '@perennial/domain/delivery/site-data/rules';
import { isScriptless } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import type { ProductFile } from '../model.ts';
import type { Product } from '../records.ts';

/** The first of the site's installed products that has a product file. */
export const productAt = (
  products: readonly Product[],
  { installed = [] }: Pick<Site, 'installed'>,
): Product | undefined =>
  installed.flatMap(({ product }) => products.find(({ id }) => id === product) ?? [])[0];

/** Returns undefined if the file names neither a database nor folders. */
export const dataOf = ({ engine, folders, volatile, cover }: ProductFile): SiteData | undefined => {
  if (!engine && !folders?.length) return undefined;
  return {
    ...(engine && { engine: engine.startsWith('postgres') ? 'postgresql' : 'mysql' }),
    ...(folders && { folders }),
    ...(volatile && { volatile }),
    ...(cover && { cover }),
  };
};

/** Gives the site's scripts its `connection` as `DATABASE_URL`, unless the target names a database itself. */
export const withDatabaseUrl = (site: Site): Site => {
  const { target, connection } = site;
  if (!target || target.kind === 'agent' || !connection || target.env?.PGDATABASE) return site;
  return { ...site, target: { ...target, env: { DATABASE_URL: connection, ...target.env } } };
};

/** Whether people do all of its upgrade commands, so that its sites need no target. */
export const isUpgradedByHand = ({ commands }: Partial<ProductFile> = {}): boolean =>
  commands !== undefined && isScriptless({ commands });
