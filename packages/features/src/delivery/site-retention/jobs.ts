import { systemActor } from '@perennial/domain/scope/rules';
import { sitesOf } from '@perennial/feature-kit/http/sites';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { defineJobs, type JobDeps } from '../../background.ts';
import { applyRetention } from './actions/apply.ts';
import { meta } from './meta.ts';

const sitesAtOnce = 10;

const removeExpiredCopies = async (deps: JobDeps): Promise<void> => {
  for (const tenant of await deps.store.digests.tenants()) {
    const scope = { tenant, actor: systemActor, requestId: 'site-retention' };
    const sites = await sitesOf(deps.store, scope);
    const withRetention = sites.filter(({ retention }) => retention);
    await inParallel(withRetention, sitesAtOnce, (site) => applyRetention(deps, scope, site));
  }
};

export const jobs = defineJobs(meta, { tasks: { removeExpiredCopies } });
