import type { Job } from '@perennial/domain/platform/background/rules';

/** Each is safe to repeat. */
export type PreventiveActivities = {
  /** `id` is the contract. */
  openDueHealthCheck: (job: Job) => Promise<void>;
  syncHealthCheckSchedules: () => Promise<void>;
  escalateMissedChecks: () => Promise<void>;
  collectCapacity: () => Promise<void>;
};
