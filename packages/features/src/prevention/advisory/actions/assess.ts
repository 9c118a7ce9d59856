/** Matches a vendor's advisories against the releases at its sites, and their SBOMs. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { type ReleaseRef, releaseId } from '@perennial/domain/delivery/release/rules';
import { readSbomWithPurls } from '@perennial/domain/delivery/release/sbom/read';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { systemScope } from '../../protection/actions/ticket.ts';
import { type Vulnerability, vulnerabilitiesOf } from '../rules/exposure.ts';
import {
  type Inventory,
  inventoryOf,
  type Match,
  matchesOf,
  matchProduct,
  productOf,
  type Verdict,
  worstOf,
} from '../rules/match.ts';

export type SiteVerdict = { verdict: Verdict; matches: (Match & { release?: string })[] };

export type Assessment = {
  vulnerabilities: Vulnerability[];
  /** A customer's user gets only their own. */
  sites: Site[];
  verdictAt: (site: Site, vulnerability: Vulnerability) => SiteVerdict;
};

const readInventory = async (store: Store, scope: Scope, ref: ReleaseRef): Promise<Inventory | undefined> => {
  const sbom = (await store.releases.get(scope, ref))?.sbom;
  const file = sbom && (await store.attachments.get(scope, sbom.sha256));
  const read = file && readSbomWithPurls(file.bytes);
  if (!read || 'errors' in read || read.sbom.components.length === 0) return undefined;
  return inventoryOf([...read.sbom.components, { id: ref.product, name: ref.product, version: ref.version }]);
};

export const releasesAt = ({ installed = [] }: Site): string[] => installed.map(releaseId).toSorted();

export const assess = async (store: Store, { tenant, customer }: Scope): Promise<Assessment> => {
  const scope = systemScope(tenant);
  const vulnerabilities = vulnerabilitiesOf((await store.advisories.list(scope)).items);
  const all =
    vulnerabilities.length === 0 ? [] : await everyItem((page) => store.registers.list(scope, 'sites', page));
  const sites = all.filter((site) => site.customer === (customer ?? site.customer));
  const inventories = new Map<string, Inventory | undefined>();
  for (const ref of sites.flatMap(({ installed = [] }) => installed))
    if (!inventories.has(releaseId(ref)))
      inventories.set(releaseId(ref), await readInventory(store, scope, ref));

  const products = new Set(all.flatMap(({ installed = [] }) => installed.map(({ product }) => product)));

  const compute = (
    releases: readonly ReleaseRef[],
    { affected, withdrawn }: Vulnerability,
  ): SiteVerdict['matches'] => {
    if (withdrawn) return [];
    if (releases.length === 0) return [{ verdict: 'unknown', cause: 'noRelease' }];
    const byProduct = Map.groupBy(affected, (entry) => productOf(entry, products));
    const packages = byProduct.get(undefined) ?? [];
    const inPackages = (inventory: Inventory | undefined): Match[] => {
      if (packages.length === 0 && affected.length > 0) return [];
      return inventory ? matchesOf(packages, inventory) : [{ verdict: 'unknown', cause: 'noSbom' }];
    };
    return releases.flatMap((ref) => {
      const release = releaseId(ref);
      const own = (byProduct.get(ref.product) ?? []).flatMap((entry) => matchProduct(entry, ref));
      return [...own, ...inPackages(inventories.get(release))].map((match) => ({ ...match, release }));
    });
  };
  // Most sites have the same releases.
  const releasesOf = new Map(sites.map((site) => [site, releasesAt(site)]));
  const known = new Map<string, SiteVerdict>();
  const verdictAt: Assessment['verdictAt'] = (site, vulnerability) => {
    const releases = releasesOf.get(site) ?? [];
    const key = `${vulnerability.id} ${releases}`;
    let found = known.get(key);
    if (!found) {
      const matches = compute(site.installed ?? [], vulnerability);
      found = { verdict: worstOf(matches.map(({ verdict }) => verdict)), matches };
      known.set(key, found);
    }
    return found;
  };
  return { vulnerabilities, sites, verdictAt };
};
