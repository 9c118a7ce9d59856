/** Checks that a site's routes all lead to one database, and that a staging site does not use a production one. */

import { setTimeout as wait } from 'node:timers/promises';
import { reachedDatabases } from '@perennial/connectors/gateway/identity';
import type { Site } from '@perennial/domain/customers/register/schema';
import {
  compareRoutes,
  identified,
  type ReachedDatabase,
  sharedRoute,
} from '@perennial/domain/delivery/site-data/identity';
import { agentSilentMs, type TestResult } from '@perennial/domain/delivery/site-test/rules';
import { shorten } from '@perennial/domain/text/rules';
import { msg } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { everyItem } from '@perennial/store/every-item';
import { withDatabaseUrl } from '../../../prevention/product/rules/site.ts';
import { failed, gatewayOf, notTried, passed, type Tested, type Trial, warned } from './trial.ts';

export type IdentityCheck = Omit<Tested, 'store'> & {
  store: Pick<Tested['store'], 'agents' | 'registers'>;
  /** How long to wait for the agents of a staging site's customer that are not polling, as just after their installation. */
  agentWaitMs?: number;
};

const sitesAtOnce = 10;

const databasesOf = (check: IdentityCheck): Promise<ReachedDatabase[]> =>
  reachedDatabases(gatewayOf(check), check);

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

const awaitAgents = async (
  { store, scope, site, now, signal, agentWaitMs = 0 }: IdentityCheck,
  sites: readonly Site[],
): Promise<void> => {
  const related = sites.filter((one) => isRelated(site, one)).map(({ id }) => id);
  const isAnySilent = async (): Promise<boolean> =>
    (await store.agents.list(scope)).some(
      (agent) =>
        related.includes(agent.site) && !agent.revokedAt && now() - (agent.seenAt ?? 0) > agentSilentMs,
    );
  const until = now() + agentWaitMs;
  while (now() < until && !signal.aborted && (await isAnySilent())) await wait(1_000);
};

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
  await awaitAgents(check, production);
  const others = await inParallel(production, sitesAtOnce, async (site) => ({
    site,
    found: await databasesOf({ ...check, site: withDatabaseUrl(site) }),
  }));
  // The customer's people can read the result, so it neither names nor counts other customers' sites.
  const nameOf = ({ id, customer }: Site): string => (customer === staging.customer ? id : '***');
  for (const { site, found } of others) {
    const route = sharedRoute(own, found);
    if (route) return failed(msg('identity.production', { route, site: nameOf(site) }));
  }
  const named = [{ site: staging, found: own }, ...others].filter(({ found }) => found.length > 0);
  const unread = named.filter(({ found }) => identified(found).length === 0);
  if (unread.length === 0) return passed(msg('identity.ownDatabase'));
  const names = [...new Set(unread.map(({ site }) => nameOf(site)))];
  const listed = shorten(names.join(', '), 150);
  const blocking = unread.find(({ site }) => isRelated(staging, site));
  if (!blocking) return warned(msg('identity.notCompared', { count: names.length, sites: listed }));
  const detail = blocking.found[0]?.failure ?? '';
  return notTried(msg('identity.unreachable', { sites: listed, site: blocking.site.id, detail }));
};

export const identityTrials = (tested: Tested): Trial[] => [
  { id: 'sameDatabase', run: () => checkSameDatabase(tested) },
  ...(tested.site.staging ? [{ id: 'notProduction', run: () => checkNotProduction(tested) }] : []),
];
