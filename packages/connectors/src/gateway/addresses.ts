/** The registered addresses of a site, for the site test to try from the worker before anything is signed. */
import type { ProbeSite } from '../probe/port.ts';
import { addressesOf, directSite } from '../probe/site.ts';
import type { ProbedSite } from '../upgrade/health/site.ts';
import { notSigned } from './check.ts';
import type { Gateway } from './gateway.ts';

export type DirectDatabase = { field: 'connection' | 'readOnlyConnection'; direct: ProbeSite };

/** The worker makes no connection to a site that has a `checkAgent`. */
export const directDatabases = ({ site, host }: Gateway): DirectDatabase[] =>
  (['connection', 'readOnlyConnection'] as const)
    .filter((field) => site[field] && !site.checkAgent)
    .map((field) => ({ field, direct: directSite({ id: site.id, connection: site[field] }, host) }));

/** What runs the site's checks. */
export const checkRoute = ({ site, host }: Gateway): { agent: string } | { direct: ProbeSite } =>
  site.checkAgent ? { agent: site.checkAgent } : { direct: directSite(addressesOf(site), host) };

/** Serves a plan's probes, and refuses its scripts. */
export const forUnsignedPlan = ({ site, host }: Gateway, plan: Pick<ProbedSite, 'env'>): ProbedSite => ({
  ...addressesOf(site),
  ...plan,
  target: { ask: () => Promise.reject(new Error(notSigned)) },
  planHash: '',
  deps: host,
});
