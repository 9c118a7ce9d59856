/** The site test of every site of a plan, before anyone signs it. */
import type { UpgradeFinding } from '@perennial/definitions/delivery/upgrade/activities';
import type { PlanFinding } from '@perennial/domain/delivery/upgrade/check/facts';
import { warning } from '@perennial/domain/delivery/upgrade/check/find';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { TestForPlan } from '@perennial/features/background';
import { evidenceIn, type Message, msg, type Text } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { clipLines, clippedEvidence, maxEvidenceLength } from '../../platform/flow/capped.ts';
import { withHeartbeat } from '../migration/heartbeat.ts';

const sitesAtOnce = 10;

/** Half of the activity's timeout. Sites that are left count as not tried. */
const fleetMs = 5 * 60_000;

const namesOf = (all: readonly string[]): string => {
  const names = [...new Set(all)];
  return names.slice(0, 10).join(', ') + (names.length > 10 ? ` (+${names.length - 10})` : '');
};

/** One warning for each group of sites at which the same items were not tried. */
export const notTriedWarnings = (items: readonly { id: string; site: string }[]): PlanFinding[] => {
  const bySite = [...Map.groupBy(items, ({ site }) => site).values()];
  const groups = Map.groupBy(bySite, (own) => own.map(({ id }) => id).join());
  return [...groups.values()].map((group) => {
    const all = group.flat();
    const names = { ids: namesOf(all.map(({ id }) => id)), sites: namesOf(all.map(({ site }) => site)) };
    return warning('/select', 'notTried', msg('siteTest.notTriedAt', names), msg('siteTest.triedLater'));
  });
};

/** Signers see every failure as a warning. It also blocks the plan until it is fixed or accepted. */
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
    const failures = failed.map(({ site, id, ...item }) => {
      const problem = (evidence: Text): Message => msg('siteTest.failedAt', { site, id, evidence });
      const room = maxEvidenceLength - problem({ message: '' }).message.length - 1;
      return {
        id: `${site}/${id}`,
        problem: problem(evidenceIn(item)),
        brief: problem(clipLines(evidenceIn(item), room)),
      };
    });
    const warnings = failures.map(({ problem }) =>
      warning('/select', 'siteTest', problem, msg('siteTest.fixIt')),
    );
    warnings.push(...notTriedWarnings(notTried));
    const findings = failures.map(
      ({ id, brief }): UpgradeFinding => ({
        id,
        verdict: 'failed',
        waivable: true,
        ...clippedEvidence(brief),
      }),
    );
    return { warnings, findings };
  });
