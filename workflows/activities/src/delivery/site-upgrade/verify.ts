import type { SiteStepActivities } from '@perennial/definitions/delivery/site-upgrade/activities';
import { comparesSeparately } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import { atSite } from './at-site.ts';
import { checkVersion, compareAll, measureAll, measuredIn, runHealthChecks } from './checks.ts';
import { compareWithEarlier, recordData } from './compare-data.ts';
import type { SiteDeps } from './deps.ts';
import { recordObservations } from './observations.ts';
import { testRequirements } from './requirements.ts';

export const measureInvariants =
  (deps: SiteDeps): SiteStepActivities['measureInvariants'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const seen = await measureAll(site, site.plan.invariants);
      // A plan without invariants passes; an empty result would be inconclusive.
      const all =
        site.signedPlan.invariants.length > 0
          ? seen
          : [{ id: 'invariants', verdict: 'passed', ...asEvidence(msg('health.none')), tookMs: 0 } as const];
      const data = of.change ? [await recordData(deps, site, of.change)] : [];
      const measured = measuredIn(seen);
      return {
        ...(await recordObservations(deps, of, 'invariants', [...all, ...data], { measured })),
        measured,
      };
    });

export const compareData =
  (deps: SiteDeps): SiteStepActivities['compareData'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const invariants = await compareAll(site, site.plan.invariants, of.before);
      const { seen, ...found } = await compareWithEarlier(deps, site, of.change ?? 'upgrade');
      return { ...(await recordObservations(deps, of, 'compare', [...invariants, seen], found)), ...found };
    });

export const verifySite =
  (deps: SiteDeps): SiteStepActivities['verifySite'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const { version, baseline, before, change } = of;
      const { checks, regression, invariants } = site.plan;
      const compares = !comparesSeparately(site.plan);
      // First, because regression tests may write.
      const { seen: data, ...found } = compares && change ? await compareWithEarlier(deps, site, change) : {};
      const seen = [
        ...(await checkVersion(site, version)).seen,
        ...(await runHealthChecks(site, [...checks, ...regression], baseline)),
        ...(compares ? await compareAll(site, invariants, before) : []),
        ...(data ? [data] : []),
      ];
      // On an application that has failed its checks, every requirement would become a deviation.
      if (change === 'upgrade' && seen.every(({ verdict }) => verdict !== 'failed'))
        seen.push(...(await testRequirements(deps, site)));
      return { ...(await recordObservations(deps, of, `verify ${version}`, seen, found)), ...found };
    });

export const watchSite =
  (deps: SiteDeps): SiteStepActivities['watchSite'] =>
  (of) =>
    atSite(deps, of, async (site) => {
      const { seen } = await checkVersion(site, of.version);
      const health = await runHealthChecks(site, site.plan.checks, of.baseline);
      return recordObservations(deps, of, 'watch', [...seen, ...health]);
    });
