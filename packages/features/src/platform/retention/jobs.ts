import { defineJobs, type JobDeps } from '../../background.ts';
import { meta } from './meta.ts';

const purgeExpiredData = async ({ store, logger }: JobDeps): Promise<void> => {
  const failures: unknown[] = [];
  for (const tenant of await store.retention.tenants()) {
    try {
      await store.retention.purge(tenant);
    } catch (err) {
      logger.error({ err, tenant }, 'failed to purge expired data; will retry');
      failures.push(err);
    }
  }
  if (failures.length > 0)
    throw new AggregateError(failures, 'Failed to purge the expired data of some vendors.');
};

export const jobs = defineJobs(meta, { tasks: { purgeExpiredData } });
