/** The workflows that the Schedules of health checks and capacity start. */
import type { Job } from '@perennial/domain/platform/background/rules';
import { proxyActivities } from '@temporalio/workflow';
import { activityOptions } from '../../platform/background/options.ts';
import type { PreventiveActivities } from './contract.ts';

const activities = (summary: string, maximumAttempts = 3) =>
  proxyActivities<PreventiveActivities>({
    ...activityOptions(summary),
    retry: { maximumAttempts, maximumInterval: '1h' },
  });

/** Retries for about a day, because the next scheduled run is weeks away. */
export const dueHealthCheck = (job: Job): Promise<void> =>
  activities('Open the health check that is due', 36).openDueHealthCheck(job);

export async function healthCheckPlans(): Promise<void> {
  const all = [
    activities('Give each plan its Schedule').syncHealthCheckSchedules(),
    activities('Escalate missed health checks').escalateMissedChecks(),
  ];
  await Promise.allSettled(all);
  await Promise.all(all);
}

export const capacity = (): Promise<void> => activities('Collect samples and forecast').collectCapacity();
