/** What a site's retention has removed of an upgrade. The upgrade's own record never changes for it. */

import type { SafetyCopy } from '@perennial/domain/delivery/upgrade/safety-copy/rules';
import type { PastRollback, SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';

type Retentions = Pick<Store, 'siteRetentions'>;

const removalsOf = async ({ siteRetentions }: Retentions, { tenant, site, upgrade }: SiteUpgrade) => {
  const found = await siteRetentions.get({ tenant, actor: systemActor, requestId: upgrade }, site);
  return found?.removals.filter((one) => one.upgrade === upgrade) ?? [];
};

/** A removal counts from its start, because it may have been cut off. */
export const isPastRetention = async (store: Retentions, record: SiteUpgrade): Promise<boolean> =>
  (await removalsOf(store, record)).some(
    ({ kind, attempt }) => kind !== 'safetyCopy' && attempt === record.attempt,
  );

/** The record for display: each removed copy says so, and no loss names it as its backup. */
export const withRemovals = async (store: Retentions, record: SiteUpgrade): Promise<SiteUpgrade> => {
  const { rollback, rollbacks, safetyCopies = [] } = record;
  if (!rollback && !rollbacks && safetyCopies.length === 0) return record;
  const removals = (await removalsOf(store, record)).filter(({ kind }) => kind === 'safetyCopy');
  if (removals.length === 0) return record;
  const isRemoved = (location?: string): boolean => removals.some((one) => one.location === location);
  const removed = removals.map(({ madeAt, location, startedAt, removedAt, approval }): SafetyCopy => {
    const note = approval ? msg('copy.removedWithConsent', { approval }) : msg('copy.removed');
    const text = removedAt ? note : msg('copy.beingRemoved');
    return {
      at: madeAt,
      location,
      removedAt: removedAt ?? startedAt,
      caveats: [text.message],
      messages: [text],
    };
  });
  const withoutBackup = <R extends PastRollback>(one: R): R =>
    isRemoved(one.loss?.backup) ? { ...one, loss: { ...one.loss, backup: undefined } } : one;
  const kept = safetyCopies.filter(({ location }) => !isRemoved(location));
  return {
    ...record,
    rollback: rollback && withoutBackup(rollback),
    rollbacks: rollbacks?.map(withoutBackup),
    safetyCopies: [...kept, ...removed].toSorted((a, b) => a.at - b.at),
  };
};
