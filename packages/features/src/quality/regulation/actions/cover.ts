/** An upgrade that installs a regulation's release needs one set of signatures, for itself and the regulation's change. */
import type { RiskClass } from '@perennial/domain/delivery/change/rules';
import { compareVersions } from '@perennial/domain/delivery/release/versions';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import type { Regulation } from '../rules.ts';

/** By the signatures that a class needs. */
const strictness: Record<RiskClass, number> = { emergency: 0, standard: 1, normal: 1, major: 2 };

type Planned = { no: string; plan: Pick<UpgradePlan, 'release' | 'risk'>; approval: string };
type Covered = Pick<Regulation, 'id' | 'title'> & { impact: string };

/** Notes the plan's approval on each regulation that it covers. The caller must put those into its statement. */
export const coverRegulations = async (
  store: Pick<Store, 'regulations' | 'changes' | 'siteUpgrades'>,
  scope: Scope,
  { no, plan, approval }: Planned,
): Promise<Covered[]> => {
  const covered: Covered[] = [];
  for (const { id, title, release, changes, completedAt } of (await store.regulations.list(scope)).items) {
    if (completedAt !== undefined || release?.product !== plan.release.product) continue;
    if (compareVersions(plan.release.version, release.version) < 0) continue;
    const sites = await everyItem((page) => store.siteUpgrades.list(scope, no, page));
    const behind = sites.filter(({ wave, from }) => wave > 0 && compareVersions(from, release.version) < 0);
    const own = changes.filter(({ customer }) => behind.some((site) => site.customer === customer));
    const found = await Promise.all(own.map((one) => store.changes.get(scope, one.no)));
    const change = found.find((one) => one?.state === 'open' || one?.state === 'withdrawn');
    if (!change || strictness[plan.risk] < strictness[change.risk]) continue;
    await store.regulations.update(scope, id, (old) =>
      old.approvals?.includes(approval)
        ? undefined
        : { record: { ...old, approvals: [...(old.approvals ?? []), approval] }, action: 'updated' },
    );
    covered.push({ id, title, impact: change.impact });
  }
  return covered;
};
