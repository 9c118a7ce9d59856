import type { TestForPlan } from '@perennial/features/background';
import type { Store } from '@perennial/features/store';

export type UpgradeDeps = {
  store: Pick<
    Store,
    | 'upgrades'
    | 'siteUpgrades'
    | 'siteSurveys'
    | 'registers'
    | 'agents'
    | 'calendars'
    | 'identity'
    | 'releases'
    | 'changes'
    | 'contracts'
    | 'entitlements'
    | 'changeNotices'
  >;
  /** Absent where the sites are simulated. */
  testSite?: TestForPlan;
  now: () => number;
};
