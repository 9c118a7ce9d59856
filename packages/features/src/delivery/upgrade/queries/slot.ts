import { startNeedsMs } from '@perennial/definitions/delivery/site-upgrade/forecast';
import { nextWindow } from '@perennial/domain/delivery/freeze/windows';
import { rehearsalId } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { announcedDowntimeMs } from '@perennial/domain/delivery/upgrade/site/downtime/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { siteTermsOf } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { siteSchedule } from '@perennial/store/delivery/site/schedule';
import type { PlatformStore } from '@perennial/store/open';

/** When the site could start from `from` on, if it has a window, and the downtime to announce. */
export const nextSlot = async (
  store: Pick<PlatformStore, 'registers' | 'calendars' | 'upgrades' | 'siteUpgrades'>,
  record: SiteUpgrade,
  from: number,
): Promise<{ startsAt?: number; downtimeMs?: number }> => {
  const { tenant, upgrade, site, planHash, checkpoint } = record;
  const scope = { tenant, actor: systemActor, requestId: upgrade };
  const [stored, schedule] = await Promise.all([
    store.upgrades.plan(tenant, planHash),
    siteSchedule(store, scope, site),
  ]);
  if (!stored || !schedule) return {};
  const rehearsed = await store.siteUpgrades.get(scope, upgrade, rehearsalId(stored.plan.rehearsal));
  const terms = siteTermsOf(stored.plan, rehearsed);
  const windows = { ...schedule.windows, extra: [...schedule.windows.extra, ...(checkpoint?.extra ?? [])] };
  const [window] = startNeedsMs({ record, terms }).flatMap(
    (needMs) => nextWindow({ ...schedule, windows }, from, needMs, { emergency: terms.passFreeze }) ?? [],
  );
  return { startsAt: window?.from, downtimeMs: announcedDowntimeMs(terms) };
};
