/** Fixes what an upgrade covers at a site, from a fresh survey. */

import type { Site } from '@perennial/domain/customers/register/schema';
import { undecidedIn } from '@perennial/domain/delivery/site-survey/list';
import type { FixedCoverage } from '@perennial/domain/delivery/site-survey/model';
import { isSurveyed } from '@perennial/domain/delivery/site-survey/plan';
import type { ScriptedPlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { Surveying } from '@perennial/features/delivery/site-test/worker/survey';
import {
  coveredDatabases,
  judgeSurvey,
  surveySite,
} from '@perennial/features/delivery/site-test/worker/survey';
import { type Listed, listFor } from '@perennial/features/prevention/product/queries/site-coverage';
import { asEvidence, evidenceIn, msg, type Text, toField } from '@perennial/messages/message';
import { clipLines } from '../../platform/flow/capped.ts';
import type { SiteDeps } from './deps.ts';
import type { Observation } from './observations.ts';

type Place = {
  plan: ScriptedPlan;
  record: SiteUpgrade;
  registered: Site;
  probed: { planHash: string };
  signal: AbortSignal;
};

const surveyMs = 120_000;

const surveying = (deps: SiteDeps, { record, registered, probed, signal }: Place): Surveying => ({
  ...deps,
  now: Date.now,
  scope: { tenant: record.tenant, actor: systemActor, requestId: record.upgrade },
  site: registered,
  signal: AbortSignal.any([signal, AbortSignal.timeout(surveyMs)]),
  planHash: probed.planHash,
});

/** Returns undefined for a plan that cannot use a list. */
export const fixCoverage = async (deps: SiteDeps, place: Place): Promise<FixedCoverage | undefined> => {
  const { plan, record, registered, probed, signal } = place;
  if (!isSurveyed(plan)) return undefined;
  const survey = await surveySite(surveying(deps, place), { ...plan, product: plan.release.product });
  signal.throwIfAborted();
  const fixed = { ...(await listFor(deps.store, survey, registered, plan)), planHash: probed.planHash };
  await deps.store.siteUpgrades.coverage.put(record, fixed);
  return fixed;
};

export const coverageObservation = ({ plan, registered }: Place, fixed: FixedCoverage): Observation => {
  const result = judgeSurvey(registered, fixed, 'customer');
  const { list, coverage } = fixed;
  const covers = [
    plan.data?.cover,
    registered.cover,
    { ...coverage, databases: coverage.databases.slice(1) },
  ];
  // Something that was declared could be left out of the backup.
  const isUnread = (['databases', 'files', 'links'] as const).some(
    (kind) =>
      covers.some((cover) => cover?.[kind]?.length) &&
      list.unknown.some((one) => one.kind === kind && one.error),
  );
  const verdict = result.outcome === 'failed' ? 'failed' : isUnread ? 'inconclusive' : 'passed';
  return {
    id: 'site.survey',
    verdict,
    // Accepting would decide nothing for the site's next upgrade.
    ...(!registered.staging && undecidedIn(list).length > 0 && { isBinding: true }),
    ...(verdict === 'passed' && result.outcome === 'warning' && { warning: true }),
    ...asEvidence(evidenceIn(result)),
    ...toField('summary', clipLines(evidenceIn(result))),
    tookMs: Date.now() - list.at,
  };
};

/** An account set that was opened after the upgrade has no snapshot, and stays at the new version. */
export const laterDatabases = async (
  deps: SiteDeps,
  site: Place & Pick<Listed, 'coverage'>,
): Promise<Text[]> => {
  const { databases: upgraded } = site.coverage;
  if (upgraded.length === 0) return [];
  const { names: covered, failure } = await coveredDatabases(surveying(deps, site), site.plan);
  site.signal.throwIfAborted();
  if (failure) return [msg('coverage.laterUnknown', { names: upgraded }), { message: failure }];
  const names = covered.filter((name) => !upgraded.includes(name));
  return names.length > 0 ? [msg('coverage.later', { names })] : [];
};
