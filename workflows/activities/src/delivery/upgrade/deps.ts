import type { TestForPlan } from '@perennial/features/background';
import type { Store } from '@perennial/features/store';

export type UpgradeDeps = {
  store: Store;
  /** Absent where the sites are simulated. */
  testSite?: TestForPlan;
  now: () => number;
};
