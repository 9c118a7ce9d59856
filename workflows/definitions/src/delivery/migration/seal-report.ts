import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { proxyActivities } from '@temporalio/workflow';
import type { MigrationReportActivities } from './activities.ts';

/** Stores the run's final report. It is the last step, however the run has ended. */
export const sealReport = async (
  { tenant, no, planHash }: MigrationRecord,
  taskQueue: string,
): Promise<void> => {
  const { sealReport: seal } = proxyActivities<MigrationReportActivities>({
    taskQueue: taskQueue.replace(/-flow$/, '-io'),
    startToCloseTimeout: '2m',
    retry: { initialInterval: '1s', maximumInterval: '30s' },
    summary: `report of ${no}`,
    priority: { priorityKey: 3, fairnessKey: tenant.slice(0, 64) },
  });
  await seal({ tenant, no, planHash });
};
