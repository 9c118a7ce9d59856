import { defineJobs, type JobDeps } from '../../background.ts';
import { settleAvailability } from './actions/settle.ts';
import { trackSilentAgents } from './actions/silent-agents.ts';
import { meta } from './meta.ts';
import { runMonitoring } from './worker/scheduler.ts';

const sweepSilentAgents = async (deps: JobDeps): Promise<void> => {
  for (const tenant of await deps.store.digests.tenants()) await trackSilentAgents(deps, tenant);
};

export const jobs = defineJobs(meta, {
  tasks: { sweepSilentAgents, settleAvailability },
  startLoop: runMonitoring,
});
