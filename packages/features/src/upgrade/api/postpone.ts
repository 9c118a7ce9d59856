import { dayMs } from '@perennial/domain/calendar/dates';
import { instantOf } from '@perennial/domain/calendar/zone';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { isSigned, type UpgradeRecord } from '@perennial/domain/upgrade/run/rules';
import type { SiteCommandBodies } from '@perennial/domain/upgrade/site/commands/rules';
import { siteRefusals } from '@perennial/domain/upgrade/site/refusals/rules';
import type { SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../store.ts';
import { nextSlot } from '../queries/slot.ts';
import { ruleError } from './find.ts';
import { refused } from './newest.ts';

const instantIn = (timeZone: string, text: string): number => {
  if (/(Z|[+-]\d\d:\d\d)$/.test(text)) return Date.parse(text);
  return instantOf(timeZone, Date.parse(text.includes('T') ? `${text}Z` : text));
};

/** Finds the site's first window from `until` on, after the notice period. @throws DomainError `upgrade.refused` */
export const resolvePostponement = async (
  store: Store,
  { scope, receivedAt: now }: { scope: Scope; receivedAt: number },
  { run, record }: { run: UpgradeRecord; record: SiteUpgrade },
  { until, reason }: { until: string; reason?: string },
): Promise<SiteCommandBodies['postpone']> => {
  const { no, noticeUntil } = run;
  if (record.wave === 0) throw refused('site.rehearsal', siteRefusals['site.rehearsal']);
  if (record.state === 'planned' && (run.outcome || run.abort)) throw ruleError('state.over');
  if (noticeUntil === undefined || !isSigned(run))
    throw refused('notice.none', msg('upgrade.notAnnounced', { no }));
  const site = await store.registers.get(scope, 'sites', record.site);
  if (!site) throw notFound(msg('site.removed', { site: record.site }));
  const from = instantIn(site.timeZone, until);
  // Today means as soon as possible, but a mistyped year must not start the upgrade.
  if (from < now - dayMs || from > now + 366 * dayMs)
    throw refused('until.range', msg('upgrade.postponeRange', { until }));
  const { startsAt } = await nextSlot(store, record, Math.max(from, noticeUntil, now));
  if (startsAt === undefined) throw refused('window.none', msg('upgrade.noSlot', { site: site.name, until }));
  return { startsAt, reason };
};
