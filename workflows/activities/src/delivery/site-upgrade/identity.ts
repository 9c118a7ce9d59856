/** The checks of a database's identity during an upgrade. Connections may have been edited since the site test. */

import { copiedSite } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import {
  checkNotProduction,
  checkSameDatabase,
  type IdentityCheck,
} from '@perennial/features/delivery/site-test/worker/identity';
import type { OpenSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import type { Observation } from './observations.ts';

const checkOf = (deps: SiteDeps, { record, registered, signal, leftMs }: OpenSite): IdentityCheck => ({
  ...deps,
  now: Date.now,
  scope: { tenant: record.tenant, actor: systemActor, requestId: record.upgrade },
  site: registered,
  // An agent that could not reach us tries again within a minute.
  agentWaitMs: Math.min(70_000, leftMs() / 4),
  signal: AbortSignal.any([signal, AbortSignal.timeout(Math.ceil(leftMs() / 2))]),
});

/** Nobody can accept a rehearsal in a production database. */
export const stagingIsSeparate = async (deps: SiteDeps, site: OpenSite): Promise<Observation[]> => {
  const began = Date.now();
  const { record } = site;
  const result =
    record.wave === 0 && !copiedSite(record.site) && (await checkNotProduction(checkOf(deps, site)));
  if (!result) return [];
  const { outcome, ...evidence } = result;
  const seen = { id: 'site.staging', ...evidence, tookMs: Date.now() - began };
  if (outcome === 'failed') return [{ ...seen, verdict: 'failed', isBinding: true }];
  if (outcome === 'notTried') return [{ ...seen, verdict: 'inconclusive' }];
  return [{ ...seen, verdict: 'passed', ...(outcome !== 'passed' && { warning: true }) }];
};

/** If they differ, the comparison reads another database than the one that is migrated and restored. */
export const connectionsAgree = async (deps: SiteDeps, site: OpenSite): Promise<Observation[]> => {
  const began = Date.now();
  const result = !copiedSite(site.record.site) && (await checkSameDatabase(checkOf(deps, site)));
  if (!result) return [];
  const { outcome, ...evidence } = result;
  const seen = { id: 'site.identity', ...evidence, tookMs: Date.now() - began };
  if (outcome === 'failed') return [{ ...seen, verdict: 'failed' }];
  return [{ ...seen, verdict: 'passed', ...(outcome !== 'passed' && { warning: true }) }];
};
