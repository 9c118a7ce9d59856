import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { instantOf } from '@perennial/domain/contracts/calendar/zone';
import { chosenSites } from '@perennial/domain/delivery/upgrade/check/check';
import type { ValidPlanFields } from '@perennial/domain/delivery/upgrade/plan/valid-fields';
import { isSigned, type UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteCommandBodies } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import { siteRefusals } from '@perennial/domain/delivery/upgrade/site/refusals/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { upgradeFacts } from '@perennial/store/delivery/site/upgrade-facts';
import type { Store } from '../../../store.ts';
import { nextSlot } from '../queries/slot.ts';
import { ruleError } from './find.ts';
import { refused } from './newest.ts';

const instantIn = (timeZone: string, text: string): number => {
  if (/(Z|[+-]\d\d:\d\d)$/.test(text)) return Date.parse(text);
  return instantOf(timeZone, Date.parse(text.includes('T') ? `${text}Z` : text));
};

/** While the plan awaits its signatures, the earliest end that its notice period can have. Undefined before that. */
const noticeEnd = async (
  store: Store,
  scope: Scope,
  run: UpgradeRecord,
  now: number,
): Promise<number | undefined> => {
  if (isSigned(run) && run.noticeUntil !== undefined) return run.noticeUntil;
  if (run.phase !== 'approval' && run.phase !== 'notice') return undefined;
  const { plan = {} }: { plan?: ValidPlanFields } =
    (await store.upgrades.plan(run.tenant, run.planHash)) ?? {};
  const facts = await upgradeFacts(store, scope, plan, { now });
  return Math.max(
    run.terms.startAt ?? now,
    ...chosenSites(plan, facts).map(({ customer }) => facts.noticeUntil[customer] ?? now),
  );
};

/** Finds the site's first window from `until` on, after the notice period. @throws DomainError `upgrade.refused` */
export const resolvePostponement = async (
  store: Store,
  { scope, receivedAt: now }: { scope: Scope; receivedAt: number },
  { run, record }: { run: UpgradeRecord; record: SiteUpgrade },
  { until, reason }: { until: string; reason?: string },
): Promise<SiteCommandBodies['postpone']> => {
  if (record.wave === 0) throw refused('site.rehearsal', siteRefusals['site.rehearsal']);
  if (record.state === 'planned' && (run.outcome || run.abort)) throw ruleError('state.over');
  const noticeUntil = await noticeEnd(store, scope, run, now);
  if (noticeUntil === undefined) throw refused('notice.none', msg('upgrade.notAnnounced', { no: run.no }));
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
