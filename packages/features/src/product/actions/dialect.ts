/** Chooses the dialect of the built-in queries at a site. */

import { builtInOf, serverVersion } from '@perennial/domain/probe/built-in-queries';
import type { CheckRequest, Probe, ProbeResult } from '@perennial/domain/probe/rules';
import type { Site } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { DatabaseEngine } from '@perennial/domain/site-data/rules';
import type { Store } from '../../store.ts';
import { productOfSite } from '../queries/of-site.ts';

type Deps = { store: Store; runCheck: (request: CheckRequest) => Promise<ProbeResult> };

/** As the product file or the register names it. Default: PostgreSQL. */
export const declaredEngine = async (store: Store, scope: Scope, site: Site): Promise<DatabaseEngine> => {
  const product = await productOfSite(store, scope, site);
  const named = product?.file.engine ?? site.database ?? site.platforms?.map(({ name }) => name).join() ?? '';
  return /mysql|mariadb/i.test(named) && !/postgres/i.test(named) ? 'mysql' : 'postgresql';
};

/** Runs a check. A built-in query runs in its current form, for the site's engine. */
export const runInDialect = async (
  { store, runCheck }: Deps,
  scope: Scope,
  site: Site,
  check: CheckRequest['check'],
): Promise<ProbeResult> => {
  const run = (probe: Probe) =>
    runCheck({ tenant: scope.tenant, site: site.id, check: { id: check.id, probe } });
  const builtIn = builtInOf(check.probe);
  if (!builtIn) return run(check.probe);
  const declared = await declaredEngine(store, scope, site);
  const result = await run(builtIn[declared]);
  if (result.outcome !== 'refused') return result;
  if (site.checkAgent !== undefined) {
    // The earlier query stays in force until the customer signs a new check set.
    const signed = await run(builtIn.earlier ?? builtIn.postgresql);
    return signed.outcome === 'refused' ? result : signed;
  }
  const version = (await run(serverVersion)).rows?.[0]?.[0];
  const actual = /^\d+\./.test(version ?? '') ? 'mysql' : 'postgresql';
  return version && actual !== declared ? run(builtIn[actual]) : result;
};
