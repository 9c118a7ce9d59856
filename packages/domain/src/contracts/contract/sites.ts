/** Which of a customer's contracts a site belongs to. */
import type { Contract } from './rules.ts';

type Scoped = Pick<Contract, 'sites'>;

/**
 * Of the contracts in force, those that cover one of `sites`. A site that any of them names belongs only to those that name it.
 * Work without a site can count under any contract, preferably one for the whole customer.
 */
export const contractsAtSites = <C extends Scoped>(
  inForce: readonly C[],
  sites: readonly string[] = [],
): C[] => {
  const general = inForce.filter((one) => !one.sites);
  if (sites.length === 0) return [...general, ...inForce.filter((one) => one.sites)];
  const naming = inForce.filter((one) => one.sites?.some((site) => sites.includes(site)));
  const areAllNamed = sites.every((site) => naming.some((one) => one.sites?.includes(site)));
  return areAllNamed ? naming : [...naming, ...general];
};

/** Whether two contracts of a customer are for the same sites: both name one, or neither names any. */
export const shareSites = (a: Scoped, b: Scoped): boolean =>
  a.sites && b.sites ? a.sites.some((site) => b.sites?.includes(site)) : !a.sites && !b.sites;

/** Whether `next` can be a renewal of `old`. A renewal may begin or cease to name sites, unless it renews another contract. */
export const canFollow = (old: Contract, next: Contract, all: readonly Contract[]): boolean => {
  if (old.customer !== next.customer || next.from <= old.to) return false;
  if (shareSites(old, next)) return true;
  if (old.sites && next.sites) return false;
  return !all.some(
    (one) =>
      one.customer === old.customer && old.from <= one.to && one.to < next.from && shareSites(one, next),
  );
};

/** The contract, unless a later one for the same sites has taken its place. */
export const prevailing = (inForce: readonly Contract[], id: string): Contract | undefined => {
  const contract = inForce.find((one) => one.id === id);
  const places = contract?.sites?.map((site) => [site]) ?? [[]];
  return places.some((sites) => contractsAtSites(inForce, sites)[0] === contract) ? contract : undefined;
};
