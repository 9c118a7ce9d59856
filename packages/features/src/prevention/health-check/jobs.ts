import { syncHealthCheckSchedules } from '@perennial/temporal/health-check-schedules';
import { defineJobs, type JobDeps } from '../../background.ts';
import { escalateMissedChecks, openDueHealthCheck } from './actions/due.ts';
import { stepHealthCheck } from './actions/step.ts';
import { meta } from './meta.ts';

const syncSchedules = async ({ store, client, flowQueue }: JobDeps): Promise<void> => {
  const temporal = { connection: client.connection, namespace: client.options.namespace };
  await syncHealthCheckSchedules(temporal, await store.healthCheckPlans.allOpen(), flowQueue);
};

export const jobs = defineJobs(meta, {
  activities: { stepHealthCheck, openDueHealthCheck },
  tasks: { syncHealthCheckSchedules: syncSchedules, escalateMissedChecks },
});
