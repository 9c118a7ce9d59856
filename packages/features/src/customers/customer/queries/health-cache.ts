/** Measuring hundreds of customers takes too long for a page, so a larger vendor's list is refreshed in the background. */

import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { type Health, measureHealth } from './health.ts';

type Snapshot = { asOf: number; items: Health[]; basis: string };

const maxUncachedCustomers = 20;
const refreshAfterMs = 60_000;
const maxAgeMs = 15 * 60_000;

/** Changes when a customer is added, renewed or lost, which the list must show at once. */
const basisOf = async ({ lookupReads, customerLosses }: Store, scope: Scope): Promise<string> =>
  JSON.stringify(
    await Promise.all([
      lookupReads.countCustomers(scope.tenant),
      lookupReads.countContractVersions(scope.tenant),
      customerLosses.list(vendorOf(scope)),
    ]),
  );

export const healthCache = (store: Store, now: () => number, onError: (error: unknown) => void) => {
  const snapshots = new Map<string, Snapshot>();
  const refreshing = new Set<string>();
  const measure = async (scope: Scope): Promise<Snapshot> => {
    const asOf = now();
    const basis = await basisOf(store, scope);
    const snapshot = { asOf, basis, items: await measureHealth(store, vendorOf(scope), asOf) };
    if (snapshot.items.length > maxUncachedCustomers) snapshots.set(scope.tenant, snapshot);
    return snapshot;
  };
  return async (scope: Scope): Promise<Snapshot> => {
    const { tenant } = scope;
    const known = snapshots.get(tenant);
    if (!known || now() - known.asOf > maxAgeMs) return measure(scope);
    if (known.basis !== (await basisOf(store, scope))) return measure(scope);
    if (now() - known.asOf > refreshAfterMs && !refreshing.has(tenant)) {
      refreshing.add(tenant);
      void measure(scope)
        .catch(onError)
        .finally(() => refreshing.delete(tenant));
    }
    return known;
  };
};
