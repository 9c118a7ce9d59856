import type { SiteUpgrade } from './rules.ts';

/** Wave 0 is the rehearsal. */
export type PlannedSite = Pick<
  SiteUpgrade,
  'tenant' | 'upgrade' | 'planHash' | 'site' | 'siteName' | 'customer' | 'wave' | 'from' | 'to'
>;

/** A site's initial record. `at` is epoch ms. */
export const plannedSite = (site: PlannedSite, at: number): SiteUpgrade => ({
  ...site,
  attempt: 1,
  state: 'planned',
  stage: 'pre-flight',
  stages: [],
  steps: [],
  begun: [],
  took: {},
  blockers: [],
  downtimeMs: 0,
  openedAt: at,
  updatedAt: at,
  seq: 0,
  rev: 0,
  workflow: { id: `site-upgrade/${site.tenant}/${site.upgrade}/${site.site}` },
});
