import { defineJobs, type JobDeps } from '../../background.ts';
import { trackBackups } from './actions/track.ts';
import { meta } from './meta.ts';

const sweepBackups = async (deps: JobDeps): Promise<void> => {
  for (const policy of await deps.store.backupPolicies.allOpen()) await trackBackups(deps, policy);
};

export const jobs = defineJobs(meta, {
  tasks: { sweepBackups },
});
