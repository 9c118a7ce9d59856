import { defineJobs, type JobDeps, type StepHandler } from '../../background.ts';
import { attempt } from '../protection/actions/ticket.ts';
import { trackSignature } from './actions/decide.ts';
import { openDueReview } from './actions/open.ts';
import { runReview } from './actions/run.ts';
import { meta } from './meta.ts';

const runSecurityReview: StepHandler = (deps, job) => runReview(deps, deps.runCheck, job);

const sweepSecurityReviews = async (deps: JobDeps): Promise<void> => {
  const { store } = deps;
  for (const review of await store.securityReviews.allOpen())
    await attempt(
      deps,
      'process the signature of the security review',
      { tenant: review.tenant, no: review.no },
      () => trackSignature(deps, review),
    );
  for (const policy of await store.securityPolicies.allOpen())
    await attempt(deps, 'open the security review', { tenant: policy.tenant, site: policy.id }, () =>
      openDueReview(deps, policy),
    );
};

export const jobs = defineJobs(meta, {
  activities: { runSecurityReview },
  tasks: { sweepSecurityReviews },
});
