import type { UpgradeFacts } from '@perennial/compose/summary/upgrade';
import type { UpgradeGateToApprove } from '@perennial/definitions/delivery/upgrade/activities';
import type { PlanWarnings } from '@perennial/domain/delivery/upgrade/check/warnings';
import { deletionsOf } from '@perennial/domain/delivery/upgrade/data/deletions';
import { allNames, mergeNames } from '@perennial/domain/delivery/upgrade/data/names';
import { hasInstructions } from '@perennial/domain/delivery/upgrade/manual/scripted';
import { plannedDowntimeMs } from '@perennial/domain/delivery/upgrade/site/downtime/rules';
import { asRehearsed } from '@perennial/domain/delivery/upgrade/site/rules';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { costOfWork } from '@perennial/features/contracts/entitlement/queries/cost-of-work';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { everyItem } from '@perennial/store/every-item';
import { ApplicationFailure } from '@temporalio/activity';
import { storedRun } from '../../platform/flow/stored-run.ts';
import type { UpgradeDeps } from './deps.ts';
import { scopeOf } from './open-upgrade.ts';
import { siteLists } from './site-lists.ts';

/** Reads what the summary of an upgrade's approval states. */
export const upgradeFacts = async (
  store: UpgradeDeps['store'],
  asked: UpgradeGateToApprove,
  warnings: PlanWarnings | undefined,
): Promise<UpgradeFacts> => {
  const { tenant, no, planHash } = asked;
  const scope = scopeOf(asked);
  const run = await storedRun(asked.approval, () => store.upgrades.get(scope, no));
  const stored = await store.upgrades.plan(tenant, planHash);
  if (!stored) throw ApplicationFailure.nonRetryable(`The plan of ${no} was not found`, 'notFound');
  const { plan } = stored;
  const all = await everyItem((page) => store.siteUpgrades.list(scope, no, page));
  const ids = all.filter(({ wave }) => wave > 0).map(({ site }) => site);
  const sites = await store.registers.getMany(scope, 'sites', ids);
  const { title, mayChange: declared } = (await store.releases.get(scope, plan.release)) ?? {};
  const allowed = mergeNames(declared, plan.mayChange, warnings?.mayChange);
  const rehearsal = plan.rehearsal.waived ? undefined : all.find(({ wave }) => wave === 0);
  const [before, after] = await Promise.all(
    (['before', 'after'] as const).map(
      (name) => rehearsal && store.siteUpgrades.readings.get(rehearsal, name),
    ),
  );
  const acceptedAtSites = all.flatMap(({ steps }) => steps.filter(({ accepted }) => accepted));
  return {
    no,
    plan,
    sites: ids.map((id) => sites.get(id)?.name ?? id),
    lists: await siteLists(store, scope, plan, ids),
    timeZone: sites.get(ids[0] ?? '')?.timeZone ?? defaultTimeZone,
    releaseTitle: title && { 'zh-CN': title.zh, 'en': title.en },
    rehearsedMs: run.rehearsedMs,
    plannedMs: hasInstructions(plan)
      ? plannedDowntimeMs(
          siteTermsOf(
            plan,
            all.map(asRehearsed).find(({ wave }) => wave === 0),
          ),
        )
      : undefined,
    counts: {
      warnings: warnings?.total ?? 0,
      accepted: (await store.upgrades.accepted(run)).length + acceptedAtSites.length,
      mayChange: warnings?.mayChange ? allNames(warnings.mayChange).length : 0,
    },
    deletions: deletionsOf(allowed, before, after),
    changesValues: Boolean(allowed.rowsChanged?.length),
    cost: await costOfWork(store, scope, run),
  };
};
