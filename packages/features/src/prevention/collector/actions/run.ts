/** Runs a site's collectors side by side. Results go straight to the store, never through a workflow. */
import { causeOf } from '@perennial/connectors/errors';
import { runSiteCheck } from '@perennial/connectors/gateway/check';
import type { Site } from '@perennial/domain/customers/register/schema';
import { agentSilentMs } from '@perennial/domain/delivery/site-test/rules';
import { matches } from '@perennial/domain/delivery/upgrade/data/names';
import type { Job } from '@perennial/domain/platform/background/rules';
import {
  type CollectorGap,
  type CollectorProbe,
  type CollectorResult,
  collectorLimits,
} from '@perennial/domain/prevention/collector/rules';
import type { CollectorContext } from '@perennial/domain/prevention/collector/schema';
import { isInSet } from '@perennial/domain/prevention/probe/check-set';
import type { SiteCheck } from '@perennial/domain/prevention/probe/rules';
import { probeInputs } from '@perennial/domain/prevention/probe/schema';
import { systemActor } from '@perennial/domain/scope/rules';
import { utcOffsetAt } from '@perennial/domain/time/offset';
import { evidenceIn } from '@perennial/messages/message';
import type { LoopDeps } from '../../../background.ts';
import { collectorsAt, productOfSite } from '../../product/queries/of-site.ts';
import { withDatabaseUrl } from '../../product/rules/site.ts';

type Deps = Pick<LoopDeps, 'store' | 'connectors' | 'now'>;

const agentGap = async (
  { store, now }: Deps,
  tenant: string,
  { checkAgent }: Site,
): Promise<CollectorGap | undefined> => {
  if (checkAgent === undefined) return undefined;
  const { seenAt = 0, revokedAt } = (await store.agents.find(tenant, checkAgent))?.agent ?? {};
  return revokedAt !== undefined || now() - seenAt > agentSilentMs ? 'agentOffline' : undefined;
};

const contextOf = async ({ store, now }: Deps, tenant: string, site: Site): Promise<CollectorContext> => {
  const [product, survey] = await Promise.all([
    productOfSite(store, { tenant }, site),
    store.siteSurveys.get(tenant, site.id),
  ]);
  const neighbours = survey ? await store.siteSurveys.neighbours(survey) : [];
  const isClaimed = (name: string): boolean =>
    survey?.claims.some((pattern) => matches(pattern, name)) ?? false;
  return {
    site: site.id,
    version: site.installed?.find((one) => one.product === product?.id)?.version,
    utcOffsetMs: utcOffsetAt(site.timeZone, now()),
    neighbours: neighbours.flatMap(({ home, claims }) =>
      home && [home.database, ...claims].some(isClaimed) ? { database: home.database, claims } : [],
    ),
  };
};

/** Returns a function that runs one collector there, and reports every failure as a gap. */
export const collectorRunner = async (
  deps: Deps,
  tenant: string,
  site: Site,
): Promise<(check: SiteCheck<CollectorProbe>) => Promise<CollectorResult>> => {
  const [set, unavailable, context] = await Promise.all([
    deps.store.checkSets.signed(tenant, site.id),
    agentGap(deps, tenant, site),
    contextOf(deps, tenant, site),
  ]);
  const checked = { tenant, site: withDatabaseUrl(site), signed: async () => set };
  return async (check) => {
    const empty = { id: check.id, kind: check.probe.kind, anomalies: [] };
    if (!set || !isInSet(set.content, check)) return { ...empty, gap: 'unsigned' };
    if (unavailable) return { ...empty, gap: unavailable };
    const signal = AbortSignal.timeout(collectorLimits.runMs);
    try {
      const inputs = probeInputs.parse(JSON.stringify(context).match(/.{1,500}/gsu));
      const result = await runSiteCheck(deps.connectors, checked, check, { inputs, signal });
      if (result.collected) return { ...empty, ...result.collected };
      const isUnknown = result.evidence.includes("not in the agent's signed set");
      return { ...empty, gap: isUnknown ? 'agentRefused' : 'failed', error: evidenceIn(result) };
    } catch (error) {
      if (!signal.aborted) return { ...empty, gap: 'failed', error: causeOf(error) };
      // An agent that runs reports its own timeout before this one.
      return { ...empty, gap: site.checkAgent === undefined ? 'timeout' : 'agentOffline' };
    }
  };
};

export const runCollectors = async (deps: Deps, job: Job): Promise<void> => {
  const { store } = deps;
  const run = await store.collectorRuns.get(job);
  if (!run || run.endedAt !== undefined) return;
  const scope = { tenant: job.tenant, actor: systemActor, requestId: job.id };
  const site = await store.registers.get(scope, 'sites', run.site);
  if (site?.customer === run.customer) {
    const collect = await collectorRunner(deps, job.tenant, site);
    const missing = (await collectorsAt(store, scope, site)).filter(
      ({ id }) => !run.results.some((result) => result.id === id),
    );
    await Promise.all(missing.map(async (check) => store.collectorRuns.addResult(run, await collect(check))));
  }
  await store.collectorRuns.end(run);
};
