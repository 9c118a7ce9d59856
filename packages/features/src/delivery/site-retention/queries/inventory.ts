/** Everything that upgrades have left at a site, with its state. The API shows the list that the daily run acts on. */
import type { Site } from '@perennial/domain/customers/register/schema';
import { isUpgradeOver } from '@perennial/domain/delivery/upgrade/run/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import type { ConsentRequest } from '../records.ts';
import { classify, type PastUpgrade } from '../rules/classify.ts';
import { leftoversOf } from '../rules/leftovers.ts';
import { isSame, type RetainedItem } from '../rules.ts';
import { consentHash } from '../summary.ts';

const historyOf = async (store: Store, scope: Scope, site: string): Promise<PastUpgrade[]> => {
  const history: PastUpgrade[] = [];
  for (const record of await store.siteUpgrades.atSite(scope.tenant, site)) {
    const [run, stored, evidence] = await Promise.all([
      store.upgrades.get(scope, record.upgrade),
      store.upgrades.plan(scope.tenant, record.planHash),
      store.siteUpgrades.evidence(record),
    ]);
    if (!stored) throw new Error(`The plan of ${record.upgrade} is not in the store.`);
    history.push({
      record,
      product: stored.plan.release.product,
      isOpen: !run || !isUpgradeOver(run),
      leftovers: leftoversOf(record, stored.plan, evidence),
    });
  }
  return history;
};

const withConsent = async (
  store: Store,
  scope: Scope,
  site: Site,
  requests: readonly ConsentRequest[],
  item: RetainedItem,
): Promise<RetainedItem> => {
  const index = requests.findLastIndex(({ copies }) => copies.some((copy) => isSame(copy, item)));
  const request = requests[index];
  if (!request) return item;
  const { approval, copies, days } = request;
  const { state, record } = (await store.approvals.get(scope, approval)) ?? {};
  if (state === 'pending') return { ...item, approval, state: 'awaitingConsent' };
  if (state === 'approved' && record?.hash === consentHash(site, copies, index + 1))
    return { ...item, approval, state: 'due' };
  return days === site.retention?.days ? { ...item, approval, state: 'refused' } : item;
};

/** Oldest first. */
export const inventoryOf = async (
  { store, now }: Pick<UseCaseDeps, 'store' | 'now'>,
  scope: Scope,
  site: Site,
): Promise<RetainedItem[]> => {
  const [history, { hold }, stored] = await Promise.all([
    historyOf(store, scope, site.id),
    store.retention.get(scope.tenant),
    store.siteRetentions.get(scope, site.id),
  ]);
  const { removals = [], requests = [] } = stored ?? {};
  const removed = removals
    .filter((one) => one.removedAt)
    .map((one): RetainedItem => ({ ...one, state: 'removed' }));
  const kept = await Promise.all(
    classify({ site, history, isOnHold: Boolean(hold), now: now() })
      .filter((item) => !removed.some((one) => isSame(one, item)))
      .map((item) =>
        item.state === 'needsConsent' ? withConsent(store, scope, site, requests, item) : item,
      ),
  );
  return [...removed, ...kept].toSorted((a, b) => a.madeAt - b.madeAt);
};
