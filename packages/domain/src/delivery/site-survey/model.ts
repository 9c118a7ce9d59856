/** A site's survey, and the list that says for each of its items whether upgrades cover it. Instants are epoch ms. */
import type { Coverage } from '../site-data/coverage.ts';
import type { Cover } from '../site-data/rules.ts';
import type { BlindSpot, FoundItem, SurveyAnswer } from './schema.ts';

/** `since`: when it appeared, unless the site's first survey had it. */
export type SurveyedItem = FoundItem & { since?: number | undefined };

export type SiteSurvey = Pick<SurveyAnswer, 'home'> & {
  tenant: string;
  site: string;
  customer: string;
  staging: boolean;
  /** The installed product and version. Stored objects are compared between sites of one release. */
  release?: string | undefined;
  at: number;
  /** The site's own additions: from its agent's file, or else from the register. */
  cover: Cover;
  /** The patterns of all databases that the site covers, so that no other site on the server takes them. */
  claims: string[];
  items: SurveyedItem[];
  unknown: BlindSpot[];
};

/** `otherSite`: a database of another site. `seen`: a session or the site's own account, which need no decision. */
export const itemStates = ['uncovered', 'covered', 'excluded', 'otherSite', 'seen'] as const;

export type ListedItem = SurveyedItem & { state: (typeof itemStates)[number] };

export type SiteList = {
  at: number;
  /** Of the stored objects, only the customer's own, the excluded and the new ones. */
  items: (ListedItem & { isOwn?: boolean })[];
  objects: number;
  /** False if no comparable site was surveyed, so the customer's own objects cannot be told from the product's. */
  knowsOwnObjects: boolean;
  /** Databases that the site names, but that the survey did not find, or that are another site's. */
  missing: string[];
  unknown: BlindSpot[];
};

/** `site` is its name. */
export type NamedList = { site: string; list: SiteList };

/** What one upgrade covers at a site. */
export type FixedCoverage = { planHash: string; list: SiteList; coverage: Coverage };

export const objectId = ({ detail, name }: FoundItem): string => `${detail} ${name}`;

const itemId = (item: FoundItem): string =>
  JSON.stringify([item.kind, item.database, item.kind === 'objects' ? objectId(item) : item.name]);

/** Dates the items that are new. A kind that could not be read keeps its earlier items, so an outage shrinks no backup. */
export const continued = (earlier: SiteSurvey | undefined, now: SiteSurvey): SiteSurvey => {
  if (!earlier) return now;
  const known = new Map(earlier.items.map((item) => [itemId(item), item]));
  const found = new Set(now.items.map(itemId));
  const hasFailed = ({ unknown }: SiteSurvey, { kind }: FoundItem): boolean =>
    unknown.some((one) => one.kind === kind && one.error !== undefined);
  // A release brings hundreds of objects, which would hide the other new items.
  const isOfRelease = ({ kind }: FoundItem): boolean => kind === 'objects' && earlier.release !== now.release;
  const sinceOf = (item: FoundItem): number | undefined =>
    known.has(itemId(item)) || hasFailed(earlier, item) || isOfRelease(item)
      ? known.get(itemId(item))?.since
      : now.at;
  const kept = earlier.items.filter(
    (item) => item.kind !== 'sessions' && hasFailed(now, item) && !found.has(itemId(item)),
  );
  return {
    ...now,
    ...(kept.some(({ kind }) => kind === 'databases') && { home: earlier.home, claims: earlier.claims }),
    items: [...now.items.map((item) => ({ ...item, since: sinceOf(item) })), ...kept],
  };
};
