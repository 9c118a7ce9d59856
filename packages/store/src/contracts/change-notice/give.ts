/** Tells every customer of a change that is to come, by the terms of the contract each of them has. */

import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import {
  acknowledgeBy,
  earliestStart,
  noticeTermsOf,
} from '@perennial/domain/contracts/change-notice/periods';
import type {
  ChangeNotice,
  NoticeDraft,
  NoticeKind,
  NoticeTerms,
  Slot,
} from '@perennial/domain/contracts/change-notice/rules';
import { contractsAtSites } from '@perennial/domain/contracts/contract/sites';
import type { Scope } from '@perennial/domain/scope/rules';
import type { PlatformStore } from '../../open.ts';

type Contracts = Pick<PlatformStore, 'contracts' | 'calendars'>;

/** Of the contracts of a customer's sites, the terms that give the longest notice, and the calendar that they count by. */
export const noticeTermsFor = async (
  { contracts, calendars }: Contracts,
  scope: Scope,
  { customer, sites }: { customer: string; sites: readonly string[] },
  notice: { kind: NoticeKind; sentAt: number },
): Promise<{ terms: NoticeTerms; calendar: CalendarLookup }> => {
  const inForce = await contracts.allInForce(scope, customer, notice.sentAt);
  const own = new Set(sites.flatMap((site) => contractsAtSites(inForce, [site])[0] ?? []));
  const all = (own.size > 0 ? [...own] : [inForce[0]]).map((contract) => noticeTermsOf(contract));
  const calendar = await calendars.lookup(
    scope.tenant,
    all.map(({ hours }) => hours),
  );
  const endOf = (terms: NoticeTerms): number => earliestStart(terms, { ...notice, leastMs: 0 }, calendar);
  return { terms: all.reduce((a, b) => (endOf(b) > endOf(a) ? b : a)), calendar };
};

export type Announcement = Pick<
  NoticeDraft,
  'subject' | 'content' | 'title' | 'impact' | 'downtimeMs' | 'version'
> & {
  kind: NoticeKind;
  sites: readonly { id: string; customer: string; slot?: Slot }[];
  /** A longer notice than the contract's that was promised, in ms. */
  leastMs?: number;
  /** Epoch ms. */
  now: number;
};

/** Whether a notice that stands says all of it, for all the sites. */
const says = (
  notice: ChangeNotice,
  { kind, title, impact }: Announcement,
  sites: readonly string[],
): boolean =>
  notice.calledOff === undefined &&
  notice.kind === kind &&
  notice.impact === impact &&
  notice.title.zh === title.zh &&
  notice.title.en === title.en &&
  sites.every((site) => notice.sites.includes(site));

/**
 * One notice for each customer; repeating it changes nothing, and nobody is told again what they were told, whatever else of the
 * plan is new. `until`: nothing may begin before, epoch ms. The `change-notice` workflow sends it.
 */
export const giveNotice = async (
  store: Contracts & Pick<PlatformStore, 'changeNotices'>,
  scope: Scope,
  announcement: Announcement,
): Promise<{ until: number; notices: ChangeNotice[] }> => {
  const { sites, leastMs = 0, now, ...told } = announcement;
  const given = await store.changeNotices.ofSubject(scope, told.subject);
  const notices: ChangeNotice[] = [];
  let until = now;
  for (const [customer, own] of Map.groupBy(sites, (site) => site.customer)) {
    const ids = own.map(({ id }) => id);
    const { terms, calendar } = await noticeTermsFor(
      store,
      scope,
      { customer, sites: ids },
      { kind: told.kind, sentAt: now },
    );
    const before = given.find((notice) => notice.customer === customer && says(notice, announcement, ids));
    const sentAt = before?.sentAt ?? now;
    const earliest = earliestStart(terms, { kind: told.kind, sentAt, leastMs }, calendar);
    const slots = own.flatMap(({ slot }) => (slot && slot.startsAt > earliest ? slot : []));
    const draft: NoticeDraft = {
      ...told,
      customer,
      sites: ids,
      ...(slots.length > 0 && { slots }),
      sentAt,
      earliestStart: earliest,
      acknowledgeBy: acknowledgeBy(terms, now, calendar),
    };
    notices.push(before ?? (await store.changeNotices.give(scope, draft)));
    until = Math.max(until, earliest);
  }
  return { until, notices };
};
