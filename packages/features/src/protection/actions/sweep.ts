/** The periodic work of backups, drills, security reviews, advisories and site agents. */

import { trackPatches } from '../../advisory/actions/track.ts';
import { trackBackups } from '../../backup-policy/actions/track.ts';
import type { UseCaseDeps } from '../../deps.ts';
import { trackDrills } from '../../drill/actions/due.ts';
import { trackSilentAgents } from '../../monitor/actions/silent-agents.ts';
import { trackSignature } from '../../security-review/actions/decide.ts';
import { openDueReview } from '../../security-review/actions/open.ts';
import { attempt } from './ticket.ts';

export const sweepProtection = async (deps: UseCaseDeps): Promise<void> => {
  const { store } = deps;
  for (const policy of await store.backupPolicies.allOpen()) {
    await trackBackups(deps, policy);
    await attempt(deps, 'request the drill that is due', { tenant: policy.tenant, site: policy.id }, () =>
      trackDrills(deps, policy),
    );
  }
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
  for (const tenant of await store.digests.tenants()) {
    await trackSilentAgents(deps, tenant);
    await attempt(deps, 'match the advisories', { tenant }, () => trackPatches(deps, tenant));
  }
};
