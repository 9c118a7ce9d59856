/** Decides which of a server's databases belong to a site. */
import type { Cover } from '../site-data/rules.ts';
import { matches } from '../upgrade/data/names.ts';
import type { ListedItem, SiteSurvey } from './model.ts';

/** A survey that 0.4.0 stored has no `cover` here, only the claims that followed from it. */
export type Neighbour = Pick<SiteSurvey, 'site' | 'home' | 'claims' | 'staging' | 'release'> &
  Partial<Pick<SiteSurvey, 'cover'>>;

type Claimant = { home?: { database: string } | undefined; claims: readonly string[] };

export const forDatabase = (patterns: readonly string[] = [], own = ''): string[] =>
  patterns.map((pattern) => pattern.split('{db}').join(own));

/**
 * A rehearsal needs no signature, and staging often shares production's server. A product's pattern therefore applies
 * there only if it contains the staging database's name.
 */
export const claimsOf = (
  { home, staging, cover }: Pick<SiteSurvey, 'home' | 'staging' | 'cover'>,
  product: Cover | undefined,
): string[] => {
  const general = (product?.databases ?? []).filter((pattern) => !staging || pattern.includes('{db}'));
  return home ? forDatabase([...general, ...(cover.databases ?? [])], home.database) : [];
};

/** The more of a name a pattern spells out, the stronger its claim. */
const strengthOf = ({ home, claims }: Claimant, name: string): number => {
  if (name === home?.database) return Number.POSITIVE_INFINITY;
  const matching = claims.filter((pattern) => matches(pattern, name));
  return Math.max(0, ...matching.map((one) => one.replaceAll('*', '').length + (one === name ? 2 : 1)));
};

/** A database that two sites claim equally is covered by neither. */
export const databaseState = (
  site: Claimant,
  neighbours: readonly Claimant[],
  excluded: readonly string[] | undefined,
  name: string,
): ListedItem['state'] => {
  const own = site.home?.database;
  if (name === own) return 'covered';
  // Machines that are cloned from one image look like one server, each with a database of the same name.
  const others = neighbours.filter(({ home }) => home?.database !== own);
  const [ours, theirs] = [strengthOf(site, name), Math.max(0, ...others.map((one) => strengthOf(one, name)))];
  if (theirs > ours) return 'otherSite';
  if (forDatabase(excluded, own).some((pattern) => matches(pattern, name))) return 'excluded';
  return ours > theirs ? 'covered' : 'uncovered';
};
