/** Checks which database a site really reaches, by every route: from the worker, from its scripts and from its agents. */

import { directSite } from '@perennial/connectors/probe/site';
import { askAgent } from '@perennial/connectors/upgrade/agent/target';
import {
  identifyDirectly,
  identifyFromScripts,
  unreached,
} from '@perennial/connectors/upgrade/identity/read';
import { openTarget, type TargetHost, targetHostOf } from '@perennial/connectors/upgrade/open-target';
import type { Site } from '@perennial/domain/register/schema';
import {
  compareRoutes,
  identified,
  type ReachedDatabase,
  sharedRoute,
} from '@perennial/domain/site-data/identity';
import { agentSilentMs, type TestResult } from '@perennial/domain/site-test/rules';
import { shorten } from '@perennial/domain/text/rules';
import { CodedError } from '@perennial/messages/coded-error';
import { english, msg } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { everyItem } from '@perennial/store/every-item';
import { withDatabaseUrl } from '../../product/rules/site.ts';
import { failed, notTried, passed, type Tested, type Trial, warned } from './trial.ts';

export type IdentityCheck = Omit<Tested, 'store'> & { store: Pick<Tested['store'], 'agents' | 'registers'> };

const sitesAtOnce = 10;

const oldAgent: ReachedDatabase = { route: 'scripts', failure: english('data.oldAgent') };

const throughAgent = async (
  { store, scope, now, signal }: IdentityCheck,
  { agentBox }: TargetHost,
  id: string,
): Promise<ReachedDatabase[]> => {
  const { seenAt = 0, protocol = 1 } = (await store.agents.find(scope.tenant, id))?.agent ?? {};
  if (!agentBox || now() - seenAt > agentSilentMs) throw new CodedError(msg('siteTest.agentSilent', { id }));
  if (protocol < 3) return [oldAgent];
  const { databases, refused, unavailable } = await askAgent(agentBox(id), { kind: 'identity' }, { signal });
  if (!databases) throw new Error(refused ?? unavailable);
  return databases;
};

const databasesOf = async (check: IdentityCheck): Promise<ReachedDatabase[]> => {
  const { connectors, scope, site, signal } = check;
  if (signal.aborted) return [{ route: 'connection', failure: english('siteTest.noTime') }];
  const { id, target, checkAgent } = site;
  const host = targetHostOf(connectors, { tenant: scope.tenant, site: id });
  const direct = (['connection', 'readOnlyConnection'] as const)
    .filter((field) => site[field] && !checkAgent)
    .map((field) => identifyDirectly(field, directSite({ id, connection: site[field] }, host), signal));
  const agents = new Set([checkAgent, target?.kind === 'agent' ? target.id : undefined]);
  const remote = [...agents].flatMap((agent) => (agent ? throughAgent(check, host, agent) : []));
  if (target && target.kind !== 'agent')
    remote.push(
      openTarget(target, host).then((opened) => identifyFromScripts(opened, signal).finally(opened.close)),
    );
  const atSite = remote.map((reading) => reading.catch((error: unknown) => unreached('scripts', error)));
  return (await Promise.all([...direct, ...atSite])).flat();
};

/** Returns undefined if there is nothing to compare. */
export const checkSameDatabase = async (check: IdentityCheck): Promise<TestResult | undefined> => {
  const all = await databasesOf(check);
  const [{ route, failure } = {}] = all;
  return (
    compareRoutes(all) ??
    (route && failure ? warned(msg('identity.unread', { routes: route, detail: failure })) : undefined)
  );
};

/** A staging site is usually set up by copying the settings of such a site. */
const isRelated = (staging: Site, { customer, installed = [] }: Site): boolean =>
  customer === staging.customer &&
  installed.some(({ product }) => staging.installed?.some((one) => one.product === product));

/**
 * Compares a staging site's database with that of every production site. `notTried`: it or a related site could not be
 * read. Returns undefined if the site names no database.
 */
export const checkNotProduction = async (check: IdentityCheck): Promise<TestResult | undefined> => {
  const { store, scope, site: staging } = check;
  const own = await databasesOf(check);
  if (own.length === 0) return undefined;
  const sites =
    identified(own).length === 0 ? [] : await everyItem((page) => store.registers.list(scope, 'sites', page));
  const production = sites
    .filter((site) => !site.staging && site.id !== staging.id)
    .sort((a, b) => Number(isRelated(staging, b)) - Number(isRelated(staging, a)));
  const others = await inParallel(production, sitesAtOnce, async (site) => ({
    site,
    found: await databasesOf({ ...check, site: withDatabaseUrl(site) }),
  }));
  // The customer's people can read the result.
  const nameOf = ({ id, customer }: Site): string => (customer === staging.customer ? id : '***');
  for (const { site, found } of others) {
    const route = sharedRoute(own, found);
    if (route) return failed(msg('identity.production', { route, site: nameOf(site) }));
  }
  const named = [{ site: staging, found: own }, ...others].filter(({ found }) => found.length > 0);
  const unread = named.filter(({ found }) => identified(found).length === 0);
  if (unread.length === 0)
    return passed(msg('identity.separate', { count: named.length - 1, total: production.length }));
  const names = shorten([...new Set(unread.map(({ site }) => nameOf(site)))].join(', '), 150);
  const matters = unread.some(({ site, found }) => isRelated(staging, site) && !found.includes(oldAgent));
  return (matters ? notTried : warned)(msg('identity.notCompared', { count: unread.length, sites: names }));
};

export const identityTrials = (tested: Tested): Trial[] => [
  { id: 'sameDatabase', run: () => checkSameDatabase(tested) },
  ...(tested.site.staging ? [{ id: 'notProduction', run: () => checkNotProduction(tested) }] : []),
];
