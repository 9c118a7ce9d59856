/** Chooses the dialect of the built-in queries at a site. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { engineOfUrl } from '@perennial/domain/delivery/site-data/database-url';
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';
import { builtInOf, serverVersion } from '@perennial/domain/prevention/probe/built-in-queries';
import type { CheckRequest, Probe, ProbeResult } from '@perennial/domain/prevention/probe/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { productOfSite } from '../queries/of-site.ts';

type Deps = { store: Store; runCheck: (request: CheckRequest) => Promise<ProbeResult> };

/** The text of a connection. That of `env:NAME` is known only to the worker. */
export const connectionText = async (
  store: Store,
  { tenant }: Scope,
  value = '',
): Promise<string | undefined> => {
  if (value.startsWith('secret:')) return store.secrets.read(tenant, value.slice('secret:'.length));
  return engineOfUrl(value) && value;
};

const engineNamed = (text = ''): DatabaseEngine | undefined => {
  const [isMysql, isPostgres] = [/mysql|maria/i.test(text), /postgre|\bpg/i.test(text)];
  return isMysql === isPostgres ? undefined : isMysql ? 'mysql' : 'postgresql';
};

/** From the site's connections, or else its product file or its entry in the register. Undefined if none of them says. */
export const engineOfSite = async (
  store: Store,
  scope: Scope,
  site: Site,
): Promise<DatabaseEngine | undefined> => {
  const { readOnlyConnection, connection, target, database, platforms } = site;
  const ofScripts = target?.kind === 'agent' ? undefined : target?.env?.DATABASE_URL;
  for (const one of [readOnlyConnection, connection, ofScripts]) {
    const engine = engineOfUrl((await connectionText(store, scope, one)) ?? '');
    if (engine) return engine;
  }
  const product = await productOfSite(store, scope, site);
  return (
    engineNamed(product?.file.engine) ??
    engineNamed(database) ??
    engineNamed(platforms?.map(({ name }) => name).join())
  );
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
  // Without a known engine this is only the first attempt: the server is asked below.
  const declared = (await engineOfSite(store, scope, site)) ?? 'postgresql';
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
