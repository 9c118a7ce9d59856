/** Brings a revalidation up to date with its site's upgrade and its results. */

import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import { vendorOf } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { currentPack, scopeOf } from '../queries/pack.ts';
import { installedSince } from '../queries/status.ts';
import { obstaclesOf, progressOf } from '../rules/compose.ts';
import { allTests, deviationOrder, type Pack } from '../rules/pack.ts';
import { type Edition, isPassing, lastSigned, type Revalidation, type RevalidationState } from '../rules.ts';

const stateOf = (record: Revalidation, pack: Pack): RevalidationState => {
  const { state } = record;
  const { outcome, at } = pack.installation;
  if (state === 'awaitingSignature') return state;
  if (state === 'signed' && lastSigned(record)?.installedAt === at) return state;
  if (outcome === undefined) return state === 'cancelled' ? 'planned' : state;
  const wasTested = allTests(pack).some(({ runs }) => runs.some(({ place }) => place.kind === 'site'));
  return outcome === 'done' || wasTested ? 'open' : 'cancelled';
};

export const refresh = async (store: Store, record: Revalidation): Promise<Revalidation> => {
  const { pack } = await currentPack(store, record);
  const progress = progressOf(pack);
  // Nobody can test a version that the site no longer has.
  if ((await installedSince(store, record)) === undefined) progress.waitingFor = [];
  const state = stateOf(record, pack);
  // A later rollback does not change what was signed.
  if (state === 'signed') progress.conclusion = lastSigned(record)?.conclusion ?? progress.conclusion;
  const isNews =
    state !== record.state ||
    progress.openDeviations > (record.progress?.openDeviations ?? 0) ||
    (progress.waitingFor.length === 0) !== (record.progress?.waitingFor.length === 0);
  const isRefuted = state !== 'signed' && obstaclesOf(pack).includes('highFailed');
  const editions = record.editions.map(
    (one): Edition => (isRefuted && one.signed && isPassing(one.conclusion) ? { ...one, isRefuted } : one),
  );
  const next = {
    ...record,
    editions,
    state,
    progress,
    version: pack.protocol.to,
    ...(pack.deviations.length > 0 && { deviationIds: deviationOrder(record, pack.deviations) }),
    ...(isNews && { notifiedAt: undefined }),
  };
  if (canonicalText(next) === canonicalText(record)) return record;
  let isCurrent = true;
  const stored = await store.revalidations.update(scopeOf(record), record.no, ({ rev }) => {
    isCurrent = rev === record.rev;
    return isCurrent ? { record: next, action: 'evaluated' } : undefined;
  });
  return stored && !isCurrent ? refresh(store, stored) : (stored ?? record);
};

/** Called when a site's upgrade has ended. The site's earlier revalidations may be affected too. */
export const refreshSite = async (store: Store, { tenant, upgrade, site }: SiteUpgrade): Promise<void> => {
  const { items } = await store.revalidations.list(vendorOf({ tenant, requestId: upgrade }), { site });
  for (const record of items)
    if (record.upgrade === upgrade || record.state === 'open') await refresh(store, record);
};
