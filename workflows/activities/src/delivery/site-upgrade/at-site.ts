import { gatewayTo, openForPlan } from '@perennial/connectors/gateway/gateway';
import { atScratch } from '@perennial/connectors/gateway/scratch';
import { SiteUnavailable } from '@perennial/connectors/upgrade/errors';
import type { ProbedSite } from '@perennial/connectors/upgrade/health/site';
import type { UpgradeTarget } from '@perennial/connectors/upgrade/ports';
import type { Bounded } from '@perennial/definitions/delivery/site-upgrade/activities';
import type { Site } from '@perennial/domain/customers/register/schema';
import { type Coverage, coverageEnv, noCoverage } from '@perennial/domain/delivery/site-data/coverage';
import { isScriptless, planAt } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import type { ScriptedPlan, UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { copiedSite } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { withDatabaseUrl } from '@perennial/features/prevention/product/rules/site';
import { CodedError } from '@perennial/messages/coded-error';
import { asText, msg, type Text } from '@perennial/messages/message';
import type { InvariantRows } from '@perennial/store/delivery/site-upgrade/invariant-rows';
import { permanentFailure } from '../../platform/flow/failure.ts';
import { withHeartbeat } from '../migration/heartbeat.ts';
import { fixCoverage } from './coverage.ts';
import type { SiteDeps } from './deps.ts';
import { stallReporter } from './stall.ts';

export type OpenSite = {
  /** Without its instructions, which are in `signedPlan`. */
  plan: ScriptedPlan;
  signedPlan: UpgradePlan;
  /** False if the plan has no scripts. The site may then have no target, and a command probe is inconclusive. */
  hasShell: boolean;
  record: SiteUpgrade;
  /** For a scratch copy, its live site. */
  registered: Site;
  /** Fixed by the pre-flight, so that a rollback covers what the upgrade covered. */
  coverage: Coverage;
  target: UpgradeTarget;
  probed: ProbedSite;
  /** Of a scratch copy: access to its live site. */
  production?: ProbedSite;
  invariantRows: InvariantRows;
  /** Aborts when the activity is cancelled. */
  signal: AbortSignal;
  /** Time remaining; at least 1. */
  leftMs: () => number;
};

export const withCoverage = (site: OpenSite, coverage: Coverage): OpenSite => {
  const earlier = coverageEnv(site.coverage);
  const others = Object.entries(site.probed.env).filter(([name]) => !(name in earlier));
  const env = { ...Object.fromEntries(others), ...coverageEnv(coverage) };
  return { ...site, coverage, probed: { ...site.probed, env } };
};

const missing = (what: Text | string): Error => permanentFailure(asText(what), 'notFound');

/** Tests reachability. Any response counts, even an error. */
const checkReachable = (target: UpgradeTarget, signal: AbortSignal): Promise<unknown> =>
  target.facts({ signal }).catch((error: unknown) => {
    if (signal.aborted || error instanceof SiteUnavailable) throw error;
  });

const inScratchCopy = async (live: OpenSite, upgrade: string): Promise<OpenSite> => ({
  ...live,
  production: live.probed,
  ...(await atScratch(live, upgrade)),
});

/**
 * Opens a site for one activity and always closes it. `mayBegin` rejects while the site must not be touched.
 * Retryable errors are reported to the workflow as stalls.
 */
export const atSite = <T>(
  { store, connectors }: SiteDeps,
  of: Bounded,
  work: (site: OpenSite) => Promise<T>,
  mayBegin?: () => Promise<void>,
): Promise<T> =>
  withHeartbeat(async ({ signal }) => {
    const { tenant, upgrade, site: id, planHash, key, givenAt, timeoutMs } = of;
    const scope = { tenant, actor: systemActor, requestId: upgrade };
    const copied = copiedSite(id);
    const [stored, record, registered, fixed] = await Promise.all([
      store.upgrades.plan(tenant, planHash),
      store.siteUpgrades.get(scope, upgrade, id),
      store.registers.get(scope, 'sites', copied ?? id),
      store.siteUpgrades.coverage.get(of),
    ]);
    if (!stored) throw missing(`the plan ${planHash} of ${upgrade} is not in the store`);
    if (!record) throw missing(`${upgrade} has no site ${id}`);
    if (!registered) throw missing(msg('site.removed', { site: id }));
    const site = stored.plan.version === 2 ? withDatabaseUrl(registered) : registered;
    const hasShell = !isScriptless(stored.plan);
    if (hasShell && !site.target) throw missing(msg('rollout.noTarget', { id }));
    const stalls = stallReporter(key, record.heldUp);
    const gateway = gatewayTo({ store, connectors }, tenant, site, stalls.noteSilence);
    let target: UpgradeTarget | undefined;
    try {
      // Retried, because the store may learn of the signature a moment after the workflow.
      if (copied && !(await store.upgrades.mayFollow(tenant, planHash, copied)))
        throw new CodedError(msg('scratch.notAllowed'));
      await mayBegin?.();
      const env = { PERENNIAL_SITE: id, PERENNIAL_FROM: record.from, PERENNIAL_TO: record.to };
      const access = await openForPlan(gateway, { planHash, planVersion: stored.plan.version, env });
      target = access.target;
      if (stalls.isRepeated) {
        await checkReachable(target, signal);
        await stalls.goesOn();
      }
      const opened: OpenSite = {
        plan: planAt(stored.plan, site),
        signedPlan: stored.plan,
        hasShell,
        record,
        registered: site,
        coverage: noCoverage,
        ...access,
        signal,
        invariantRows: store.siteUpgrades.invariantRows,
        // Capped, because the workflow's clock may be ahead of ours.
        leftMs: () => Math.min(timeoutMs, Math.max(1, givenAt + timeoutMs - Date.now())),
      };
      // A scratch copy is made before its pre-flight.
      const current =
        fixed?.planHash === planHash ? fixed : copied && (await fixCoverage({ store, connectors }, opened));
      const live = current ? withCoverage(opened, current.coverage) : opened;
      return await work(copied ? await inScratchCopy(live, upgrade) : live);
    } catch (error) {
      if (!signal.aborted) await stalls.fails(error);
      throw error;
    } finally {
      await target?.close();
    }
  });
