import type { UpgradeStepActivities } from '@perennial/definitions/delivery/upgrade/activities';
import { noticeKindOf } from '@perennial/domain/contracts/change-notice/periods';
import { releaseOf } from '@perennial/domain/delivery/upgrade/check/release';
import { rehearsalId } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { announcedDowntimeMs } from '@perennial/domain/delivery/upgrade/site/downtime/rules';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { giveNotice as announce } from '@perennial/store/contracts/change-notice/give';
import type { UpgradeDeps } from './deps.ts';
import { openUpgrade } from './open-upgrade.ts';
import { rolloutMs } from './time-waves.ts';

/** Sends one notice per customer with pending sites. Repeating it keeps the dates. */
export const giveNotice =
  (deps: UpgradeDeps): UpgradeStepActivities['giveNotice'] =>
  async (of) => {
    const run = await openUpgrade(deps, of);
    const { scope, plan, record, sites } = run;
    const { store } = deps;
    const now = deps.now();
    const release = releaseOf(plan, { releases: await store.releases.list(scope) });
    const rehearsed = sites.find(({ site }) => site === rehearsalId(plan.rehearsal));
    const downtimeMs = announcedDowntimeMs(siteTermsOf(plan, rehearsed));
    const { until } = await announce(store, scope, {
      subject: { type: 'upgrade', id: of.no },
      content: of.planHash,
      kind: noticeKindOf(plan.risk, release),
      title: release?.title ?? { zh: record.title, en: record.title },
      version: plan.release.version,
      impact: plan.impact,
      ...(downtimeMs !== undefined && { downtimeMs }),
      sites: sites
        .filter(({ wave, outcome }) => wave > 0 && outcome === undefined)
        .map(({ site, siteName = site, customer, postponedTo }) => ({
          id: site,
          customer,
          ...(postponedTo !== undefined && { slot: { siteName, startsAt: postponedTo } }),
        })),
      leastMs: plan.noticeMs ?? 0,
      now,
    });
    const { startAt } = plan;
    const begins = Math.max(until, startAt === undefined ? now : Date.parse(startAt));
    const isConfigured = plan.phases?.rollout !== undefined;
    return {
      findings: [],
      until: begins,
      ...(isConfigured ? {} : { rolloutMs: await rolloutMs(deps, run, begins) }),
    };
  };
