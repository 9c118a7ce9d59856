/** Emails about changes: the notice, its cancellation, a missing acknowledgement, and the assessment reminder. */

import type { ChangeNotice } from '@perennial/domain/contracts/change-notice/rules';
import { shownStart } from '@perennial/domain/contracts/change-notice/rules';
import { formatDuration } from '@perennial/messages/format/duration';
import { formatInstant } from '@perennial/messages/format/time';
import { mailMessages } from '@perennial/messages/mail';
import { inLocale, type Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';

type Facts = { notice: ChangeNotice; timeZone: string };

const titleOf = ({ title: both, version }: ChangeNotice, locale: Locale): string => {
  const title = inLocale(both, locale);
  return version ? mailMessages(locale)('upgrade.noticeTitle', { version, title }) : title;
};

export const noticeFacts = ({ notice, timeZone }: Facts, locale: Locale) => ({
  no: notice.no,
  customer: notice.customer,
  impact: lines(
    notice.impact,
    notice.downtimeMs !== undefined &&
      mailMessages(locale)('changeNotice.downtime', { time: formatDuration(notice.downtimeMs, locale) }),
    ...(notice.slots ?? []).map(({ siteName: site, startsAt }) =>
      mailMessages(locale)('slot.postponed', { site, at: formatInstant(startsAt, timeZone) }),
    ),
  ),
  title: titleOf(notice, locale),
  sites: notice.sites.join(mailMessages(locale)('format.listComma')),
  start: formatInstant(shownStart(notice), timeZone),
  acknowledgeBy: formatInstant(notice.acknowledgeBy, timeZone),
});

const toCustomer =
  (name: 'changeNotice' | 'changeCancelled') =>
  (facts: Facts & { url: string }, locale: Locale): NoticeText => {
    const [t, params] = [mailMessages(locale), { ...noticeFacts(facts, locale), url: facts.url }];
    return { subject: t(`${name}.subject`, params), text: `${t(`${name}.text`, params)}\n` };
  };

export const changeNoticeText = toCustomer('changeNotice');
export const calledOffText = toCustomer('changeCancelled');

export const silenceText = (facts: Facts, locale: Locale): NoticeText => {
  const [t, params] = [mailMessages(locale), noticeFacts(facts, locale)];
  const cause = t(
    facts.notice.told?.letters === 0 ? 'unacknowledged.noContact' : 'unacknowledged.text',
    params,
  );
  return {
    subject: t('unacknowledged.subject', params),
    text: `${cause}\n${t('unacknowledged.action', params)}\n`,
  };
};

export const assessText = ({ no, title }: { no: string; title: string }, locale: Locale): NoticeText => {
  const t = mailMessages(locale);
  return { subject: t('assessment.subject', { no }), text: t('assessment.text', { no, title }) };
};
