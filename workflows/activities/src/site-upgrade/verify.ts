import type { SiteStepActivities } from '@perennial/definitions/site-upgrade/activities';
import { english } from '@perennial/messages/message';
import { answerSeen } from './answer.ts';
import { atSite } from './at-site.ts';
import type { SiteDeps } from './deps.ts';
import { compareAll, lookAtHealth, lookAtVersion, measureAll, measuredIn } from './look.ts';

export const measureInvariants =
  (deps: SiteDeps): SiteStepActivities['measureInvariants'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const seen = await measureAll(site, site.plan.invariants);
      // A plan without any has nothing to lose by it.
      const all =
        seen.length > 0
          ? seen
          : [{ id: 'invariants', verdict: 'passed', evidence: english('health.none'), tookMs: 0 } as const];
      const measured = measuredIn(seen);
      return { ...(await answerSeen(deps, of, 'invariants', all, { measured })), measured };
    });

export const verifySite =
  (deps: SiteDeps): SiteStepActivities['verifySite'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const { version, baseline, before } = of;
      const { checks, regression, invariants } = site.plan;
      const { seen } = await lookAtVersion(site, version);
      return answerSeen(deps, of, `verify ${version}`, [
        seen,
        ...(await lookAtHealth(site, [...checks, ...regression], baseline)),
        ...(await compareAll(site, invariants, before)),
      ]);
    });

export const watchSite =
  (deps: SiteDeps): SiteStepActivities['watchSite'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const { seen } = await lookAtVersion(site, of.version);
      const health = await lookAtHealth(site, site.plan.checks, of.baseline);
      return answerSeen(deps, of, 'watch', [seen, ...health]);
    });
