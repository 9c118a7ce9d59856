/** Compares every site with its version plan. Opens a ticket for each difference and ends it when the difference is gone. */
import type { Drift } from '@perennial/domain/delivery/fleet/rules';
import { driftsOf } from '@perennial/domain/delivery/fleet/versions';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { DriftTicket } from '@perennial/store/delivery/drift/port';
import { fleetPage } from '@perennial/store/delivery/site/fleet';
import { everyItem } from '@perennial/store/every-item';
import type { UseCaseDeps } from '../../../deps.ts';
import { endDriftTicket, openDriftTicket } from './drift-ticket.ts';

const installationId = ({ site, product }: { site: string; product: string }): string => `${site}/${product}`;

const driftsIn = async ({ store, now }: UseCaseDeps, scope: Scope): Promise<Drift[]> => {
  const sites = await everyItem((page) => fleetPage(store, scope, page, now()));
  return sites.flatMap(({ site, versions }) => driftsOf(site, versions));
};

/** One site's failure, e.g. a missing contract, does not block the others. The next check retries it. */
const attempt = async (
  { logger }: UseCaseDeps,
  of: DriftTicket | Drift,
  act: () => Promise<void>,
): Promise<void> => {
  try {
    await act();
  } catch (err) {
    logger.warn(
      { err, site: of.site, product: of.product },
      'failed to open or end the version drift ticket; will retry',
    );
  }
};

const checkTenant = async (deps: UseCaseDeps, tenant: string): Promise<void> => {
  const { drifts } = deps.store;
  const scope: Scope = { tenant, actor: systemActor, requestId: 'drift' };
  const found = new Map((await driftsIn(deps, scope)).map((drift) => [installationId(drift), drift]));
  const known = new Map((await drifts.ofTenant(tenant)).map((drift) => [installationId(drift), drift]));
  for (const old of known.values()) {
    const isStill = found.get(installationId(old))?.planned.version === old.version;
    if (!isStill && !old.gone)
      await attempt(deps, old, async () => {
        await endDriftTicket(deps, scope, old);
        const gone = { ...old, gone: true };
        await drifts.put(gone);
        known.set(installationId(old), gone);
      });
  }
  for (const drift of found.values()) {
    const old = known.get(installationId(drift));
    if (old && !old.gone) continue;
    await attempt(deps, drift, async () => {
      const time = (old?.time ?? 0) + 1;
      const ticket = await openDriftTicket(deps, scope, drift, time);
      const { site, product, planned } = drift;
      await drifts.put({ tenant, site, product, version: planned.version, ticket, time, gone: false });
    });
  }
};

export const checkDrift = async (deps: UseCaseDeps): Promise<void> => {
  for (const tenant of await deps.store.digests.tenants()) await checkTenant(deps, tenant);
};
