import { type ChangeNotice, shownStart } from '@perennial/domain/contracts/change-notice/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';

/** A stored notice has the postponements at the time it was given. Readers need the current ones. */
export const withCurrentSlots = async (
  store: Pick<Store, 'siteUpgrades'>,
  scope: Scope,
  notice: ChangeNotice,
): Promise<ChangeNotice> => {
  const { subject, sites, calledOff } = notice;
  if (subject.type !== 'upgrade' || calledOff) return notice;
  const postponed = await everyItem((page) =>
    store.siteUpgrades.list(scope, subject.id, { ...page, isPostponed: true }),
  );
  const slots = postponed.flatMap(({ site, siteName = site, postponedTo: startsAt }) =>
    startsAt !== undefined && sites.includes(site) ? { siteName, startsAt } : [],
  );
  return {
    ...notice,
    earliestStart: shownStart({ ...notice, slots }),
    slots: slots.length > 0 ? slots : undefined,
  };
};
