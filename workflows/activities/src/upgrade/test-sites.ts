/** The site test of every site of a plan, before anyone signs it. */
import type { UpgradeFinding } from '@perennial/definitions/upgrade/activities';
import type { PlanFinding } from '@perennial/domain/upgrade/check/facts';
import { warning } from '@perennial/domain/upgrade/check/find';
import type { UpgradePlan } from '@perennial/domain/upgrade/plan/rules';
import type { TestForPlan } from '@perennial/features/background';
import { evidenceIn, msg } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { clippedEvidence } from '../flow/capped.ts';
import { withHeartbeat } from '../migration/heartbeat.ts';

const sitesAtOnce = 10;

/** Half of the activity's timeout. Sites that are left count as not tried. */
const fleetMs = 5 * 60_000;

const namesOf = (all: readonly string[]): string => {
  const names = [...new Set(all)];
  return names.slice(0, 10).join(', ') + (names.length > 10 ? ` (+${names.length - 10})` : '');
};

/** Signers see every failure as a warning. It also blocks a version 2 plan until it is fixed or accepted. */
export const testSites = (
  testSite: TestForPlan,
  tenant: string,
  plan: UpgradePlan,
  sites: readonly string[],
): Promise<{ warnings: PlanFinding[]; findings: UpgradeFinding[] }> =>
  withHeartbeat(async ({ signal }) => {
    const limited = AbortSignal.any([signal, AbortSignal.timeout(fleetMs)]);
    const tests = await inParallel(sites, sitesAtOnce, async (site) =>
      (await testSite({ tenant, site }, plan, limited)).map((item) => ({ ...item, site })),
    );
    signal.throwIfAborted();
    const { failed = [], notTried = [] } = Object.groupBy(tests.flat(), ({ outcome }) => outcome);
    const failures = failed.map(({ site, id, ...item }) => ({
      id: `${site}/${id}`,
      problem: msg('siteTest.failedAt', { site, id, evidence: evidenceIn(item) }),
    }));
    const warnings = failures.map(({ problem }) =>
      warning('/select', 'siteTest', problem, msg('siteTest.fixIt')),
    );
    if (notTried.length > 0) {
      const names = {
        ids: namesOf(notTried.map(({ id }) => id)),
        sites: namesOf(notTried.map(({ site }) => site)),
      };
      warnings.push(
        warning('/select', 'notTried', msg('siteTest.notTriedAt', names), msg('siteTest.triedLater')),
      );
    }
    const findings = failures.map(
      ({ id, problem }): UpgradeFinding => ({
        id,
        verdict: 'failed',
        waivable: true,
        ...clippedEvidence(problem),
      }),
    );
    return { warnings, findings: plan.version === 2 ? findings : [] };
  });
