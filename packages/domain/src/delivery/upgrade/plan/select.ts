import type { ReleaseRef } from '../../release/rules.ts';
import { isSameVersion } from '../../release/versions.ts';
import type { SiteSelection } from './rules.ts';

export type SelectableSite = {
  id: string;
  customer: string;
  ring?: string;
  staging: boolean;
  installed: readonly ReleaseRef[];
};

/**
 * Returns the sites that match every filter, in input order. Without `sites`, only production sites on another
 * version match. Named sites are kept even if ineligible, so that validation can explain why.
 */
export const selectSites = <S extends SelectableSite>(
  { sites, customers, rings, except = [] }: SiteSelection,
  { product, version }: ReleaseRef,
  all: readonly S[],
): S[] =>
  all.filter(
    ({ id, customer, ring, staging, installed }) =>
      !except.includes(id) &&
      (customers === undefined || customers.includes(customer)) &&
      (rings === undefined || (ring !== undefined && rings.includes(ring))) &&
      (sites === undefined
        ? !staging && installed.some((one) => one.product === product && !isSameVersion(one.version, version))
        : sites.includes(id)),
  );
