/** The fleet: what is installed where, against what was planned. */

/** `missing`: planned for exactly this site, and not there; `unplanned`: nothing is planned yet, so nothing is wrong. */
export const versionStates = ['as-planned', 'behind', 'ahead', 'missing', 'unplanned'] as const;
export type VersionState = (typeof versionStates)[number];

/** A row of the version plan. `on`: YYYY-MM-DD by the site's clock. */
export type PlannedVersion = { plan: string; version: string; on: string };

export type SiteVersion = {
  product: string;
  installed?: string;
  /** What the site should have today. */
  planned?: PlannedVersion;
  state: VersionState;
  /** What comes next. */
  next?: PlannedVersion;
};

/** One product at one site whose version is not the planned one. */
export type Drift = SiteVersion & { site: string; customer: string; planned: PlannedVersion };

export const planStates = ['done', 'late', 'coming'] as const;

/** One thing that comes, or has come, to a customer's sites. */
export type PlanEntry = PlannedVersion & {
  customer: string;
  product: string;
  note?: { zh: string; en: string };
  sites: { site: string; installed?: string; state: (typeof planStates)[number] }[];
};
