import type { PeriodicTaskName } from '@perennial/domain/platform/periodic/rules';

/** `at` is the workflow's time, so that a worker whose clock is behind delays no task. */
export type PeriodicActivities = {
  duePeriodicTasks: (at: number) => Promise<PeriodicTaskName[]>;
  /** Does nothing if the task is running elsewhere, or is no longer due. */
  runPeriodicTask: (name: PeriodicTaskName, at: number) => Promise<void>;
};
