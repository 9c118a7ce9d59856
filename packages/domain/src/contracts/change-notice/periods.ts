/** When a notice period ends, by the hours of the contract. */

import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import type { RiskClass } from '../../delivery/change/rules.ts';
import type { Release } from '../../delivery/release/rules.ts';
import { refusedBy } from '../../errors.ts';
import { businessHours, type CalendarLookup } from '../calendar/hours.ts';
import type { Contract } from '../contract/rules.ts';
import type { Target } from '../sla/policy/rules.ts';
import type { GivenNotice, NoticeKind, NoticeTerms } from './rules.ts';

/** Holds where a contract says nothing: working days are Monday to Friday in China. */
export const usualNotice: NoticeTerms = {
  hours: { kind: 'weekdays', tz: defaultTimeZone, from: '09:00', to: '18:00' },
  lead: {
    feature: { workingDays: 10, endOfDay: false },
    regulation: { workingDays: 10, endOfDay: false },
    security: { workingDays: 3, endOfDay: false },
    emergency: { ms: 86_400_000 },
    change: { workingDays: 2, endOfDay: false },
  },
  acknowledgeWithin: { workingDays: 3, endOfDay: true },
};

/** The terms of a contract; of what it does not speak the usual ones hold. */
export const noticeTermsOf = (contract: Pick<Contract, 'changeNotice'> | undefined): NoticeTerms => {
  const { hours, acknowledgeWithin, ...lead } = contract?.changeNotice ?? {};
  return {
    hours: hours ?? usualNotice.hours,
    acknowledgeWithin: acknowledgeWithin ?? usualNotice.acknowledgeWithin,
    lead: { ...usualNotice.lead, ...lead },
  };
};

/** An emergency is told as one whatever it brings. Without a release it is some other change. */
export const noticeKindOf = (
  risk: RiskClass | undefined,
  release: Pick<Release, 'kind'> | undefined,
): NoticeKind => (risk === 'emergency' ? 'emergency' : (release?.kind ?? 'change'));

/** Working days count by the calendar; a span in ms is wall time, for 24 hours mean a day also before a weekend. */
const reached = (terms: NoticeTerms, target: Target, from: number, calendars?: CalendarLookup): number =>
  'ms' in target
    ? from + target.ms
    : businessHours(terms.hours, calendars).addDays(from, target.workingDays, {
        endOfDay: target.endOfDay,
        inFull: true,
      });

/** The first instant a change may begin whose notice was given at `sentAt`. `leastMs`: a longer notice a plan has promised. */
export const earliestStart = (
  terms: NoticeTerms,
  { kind, sentAt, leastMs = 0 }: { kind: NoticeKind; sentAt: number; leastMs?: number },
  calendars?: CalendarLookup,
): number => Math.max(sentAt + leastMs, reached(terms, terms.lead[kind], sentAt, calendars));

/** From here on silence is escalated. */
export const acknowledgeBy = (terms: NoticeTerms, sentAt: number, calendars?: CalendarLookup): number =>
  reached(terms, terms.acknowledgeWithin, sentAt, calendars);

/**
 * Refuses a start before the customer's notice period has ended. `iso` writes instants for people.
 * @throws DomainError `change.refused` naming the earliest date
 */
export const requireNotice = (
  { no, customer }: { no: string; customer: string },
  notices: readonly GivenNotice[],
  startAt: number,
  iso: (at: number) => string,
): void => {
  // Of several notices of one change the last to end counts: it says what is really planned.
  const until = Math.max(...notices.map((notice) => notice.earliestStart));
  if (notices.length > 0 && until <= startAt) return;
  const [code, message] =
    notices.length === 0
      ? ['noNotice', msg('change.noticeRequired', { customer, no })]
      : ['tooEarly', msg('change.noticeRunning', { customer, until: iso(until) })];
  throw refusedBy('change.refused', code, message);
};
