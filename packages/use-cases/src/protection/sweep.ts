/** The periodic work of backups, security reviews and advisories. */
import { trackPatches } from '../advisory/track.ts';
import { trackBackups } from '../backup-policy/track.ts';
import type { UseCaseDeps } from '../deps.ts';
import { trackSignature } from '../security-review/decide.ts';
import { openDueReview } from '../security-review/open.ts';
import { attempt } from './ticket.ts';

export const sweepProtection = async (deps: UseCaseDeps): Promise<void> => {
  const { store } = deps;
  for (const policy of await store.backupPolicies.allOpen()) await trackBackups(deps, policy);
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
  for (const tenant of await store.digests.tenants())
    await attempt(deps, 'match the advisories', { tenant }, () => trackPatches(deps, tenant));
};
