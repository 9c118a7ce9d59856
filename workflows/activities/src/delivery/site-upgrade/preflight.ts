import type { Bounded, SiteStepActivities } from '@perennial/definitions/delivery/site-upgrade/activities';
import { releaseId } from '@perennial/domain/delivery/release/rules';
import { withoutBaseline } from '@perennial/domain/delivery/upgrade/health/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { copiedSite } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { waveBlockerStep } from '@perennial/domain/delivery/upgrade/run/blockers/rules';
import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import { unresolvedStates } from '@perennial/domain/desk/ticket/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { asEvidence, type Coded, evidenceIn, msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import { atSite, withCoverage } from './at-site.ts';
import { checkVersion, measuredIn, runHealthChecks } from './checks.ts';
import { copyReadiness } from './copy-readiness.ts';
import { coverageObservation, fixCoverage } from './coverage.ts';
import { deliverAll } from './deliver.ts';
import type { SiteDeps } from './deps.ts';
import { connectionsAgree, stagingIsSeparate } from './identity.ts';
import { type Observation, recordObservations } from './observations.ts';
import { olderStepsAreExact } from './older-steps.ts';
import { testBeforeDowntime } from './site-test.ts';
import { SiteTaken } from './stall.ts';

const space = (freeBytes: number | undefined, wanted: number | undefined): Observation[] => {
  if (wanted === undefined) return [];
  const of = { id: 'site.space', tookMs: 0 };
  if (freeBytes === undefined)
    return [{ ...of, verdict: 'inconclusive', ...asEvidence(msg('site.spaceUnknown')) }];
  const evidence = asEvidence(msg('site.space', { freeBytes, wanted }));
  return [{ ...of, verdict: freeBytes >= wanted ? 'passed' : 'failed', ...evidence }];
};

/** A site with an open P1 or P2 is not upgraded. */
const tickets = async (
  { store }: SiteDeps,
  { tenant, site, upgrade }: { tenant: string; site: string; upgrade: string },
): Promise<Observation> => {
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  const urgentAt = (place: string) =>
    everyItem((page) =>
      store.tickets.list(scope, {
        ...page,
        site: place,
        level: ['P1', 'P2'],
        state: unresolvedStates,
        openOnly: true,
      }),
    );
  // A ticket whose site is unknown blocks its default site.
  const items = [
    ...(await urgentAt(site)),
    ...(await urgentAt(unknownPlace)).filter((one) => one.site === site),
  ];
  const open = items.slice(0, 5).map(({ no, level }) => `${no} (${level})`);
  return {
    id: 'site.tickets',
    tookMs: 0,
    ...(open.length === 0
      ? { verdict: 'passed', ...asEvidence(msg('site.noIncidents')) }
      : { verdict: 'failed', ...asEvidence(msg('site.incidents', { tickets: open })) }),
  };
};

/** Catches a retry that raced with a plan edit: the old plan's signatures authorise no new work. */
const replaced = async (
  { store }: SiteDeps,
  { tenant, upgrade, planHash }: Bounded,
): Promise<Observation[]> => {
  const run = await store.upgrades.get({ tenant, actor: systemActor, requestId: upgrade }, upgrade);
  if (!run || run.planHash === planHash) return [];
  const evidence = asEvidence(msg('site.planChanged'));
  return [{ id: 'site.plan', verdict: 'failed', ...evidence, tookMs: 0, isBinding: true }];
};

/** A stopped wave holds back only the waves after it, so a postponed site must look itself. */
const stoppedMeanwhile = async (
  { store }: SiteDeps,
  { tenant, upgrade }: Bounded,
): Promise<Observation[]> => {
  const run = await store.upgrades.get({ tenant, actor: systemActor, requestId: upgrade }, upgrade);
  const wave = run?.waves.find(({ number }) =>
    run.blockers.some(({ step }) => step === waveBlockerStep(number)),
  );
  if (!wave) return [];
  const evidence = asEvidence(msg('upgrade.laterWaveStopped', { wave: wave.name }));
  return [{ id: 'site.plan', verdict: 'failed', ...evidence, tookMs: 0 }];
};

/** A withdrawn release must not be installed at further sites. */
const withdrawn = async (
  { store }: SiteDeps,
  { tenant, upgrade }: Bounded,
  { release }: UpgradePlan,
): Promise<Observation[]> => {
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  if ((await store.releases.get(scope, release))?.state !== 'withdrawn') return [];
  const evidence = asEvidence(msg('site.releaseWithdrawn', { release: releaseId(release) }));
  return [{ id: 'site.release', verdict: 'failed', ...evidence, tookMs: 0, isBinding: true }];
};

const otherVersion = (seen: Observation): Coded<'evidence'> & Pick<Observation, 'isBinding'> => ({
  ...asEvidence(msg('site.correctInstalled', { evidence: evidenceIn(seen) })),
  isBinding: true,
});

/** Throws a retryable error until the other upgrade releases the site. */
const claim = async ({ store }: SiteDeps, of: Bounded): Promise<void> => {
  const other = await store.siteUpgrades.claim(of);
  if (other !== undefined) throw new SiteTaken(other, of.site);
};

export const preflight =
  (deps: SiteDeps): SiteStepActivities['preflight'] =>
  (of) =>
    atSite(
      deps,
      of,
      async (opened) => {
        const { plan, record } = opened;
        // Before any of the plan's commands, which nobody has signed at the time of a rehearsal.
        const first = await stagingIsSeparate(deps, opened);
        if (first.some(({ isBinding }) => isBinding))
          return { ...(await recordObservations(deps, of, 'pre-flight', first)), measured: {} };
        const fixed =
          copiedSite(record.site) || !opened.hasShell ? undefined : await fixCoverage(deps, opened);
        const site = fixed ? withCoverage(opened, fixed.coverage) : opened;
        const { seen, freeBytes } = await checkVersion(site, of.from);
        // Regression checks with a baseline rule also need a pre-upgrade value.
        const compared = plan.regression.filter(({ baseline }) => baseline !== undefined);
        const health = await runHealthChecks(site, [...plan.checks, ...compared].map(withoutBaseline), {});
        const all = [
          // Not waivable: a rollback targets the planned `from` version, which would be wrong here.
          ...seen.map((one) => (one.verdict === 'failed' ? { ...one, ...otherVersion(one) } : one)),
          ...space(freeBytes, plan.preflight?.freeBytes),
          ...(await deliverAll(deps, site)),
          ...(await withdrawn(deps, of, plan)),
          ...(record.wave === 0 ? [] : [await tickets(deps, of), ...(await replaced(deps, of))]),
          ...(record.wasPostponed ? await stoppedMeanwhile(deps, of) : []),
          ...first,
          ...(await connectionsAgree(deps, site)),
          ...(fixed ? [coverageObservation(site, fixed)] : []),
          ...(copiedSite(record.site) ? [] : await olderStepsAreExact(site)),
          ...(await copyReadiness(deps, site)),
          ...health,
          ...(await testBeforeDowntime(site)),
        ];
        const measured = measuredIn(health);
        return { ...(await recordObservations(deps, of, 'pre-flight', all, { measured })), measured };
      },
      () => claim(deps, of),
    );
