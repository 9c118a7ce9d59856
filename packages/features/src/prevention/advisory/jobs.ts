import { defineJobs, type JobDeps } from '../../background.ts';
import { attempt } from '../protection/actions/ticket.ts';
import { trackPatches } from './actions/track.ts';
import { meta } from './meta.ts';

const sweepAdvisories = async (deps: JobDeps): Promise<void> => {
  for (const tenant of await deps.store.digests.tenants())
    await attempt(deps, 'match the advisories', { tenant }, () => trackPatches(deps, tenant));
};

export const jobs = defineJobs(meta, {
  tasks: { sweepAdvisories },
});
