import { oneLine } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import { staffMailMessages } from '@perennial/messages/platform/staff-mail';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';
import { reportText, type StaffView, staffText } from './staff-notice.ts';

/** `about` is all that an SMS or a call says. */
export type PageText = NoticeText & { about: string };

/** `headline` is the ticket's title, or the message that caused the page. */
export const ticketPageText = (
  headline: string,
  view: StaffView,
  takesReply: boolean,
  reopenedFor?: string,
): PageText => {
  const {
    ticket: { no, level },
    locale,
  } = view;
  const s = staffMailMessages(locale);
  const title = oneLine(headline, 120);
  const isP1 = level === 'P1';
  const news = lines(
    isP1 ? s('page.p1') : s('page.maybe', { title }),
    reopenedFor && s('page.reopened', { reason: oneLine(reopenedFor, 300) }),
    takesReply && s('page.byReply'),
  );
  return {
    about: no,
    subject: isP1
      ? mailMessages(locale)('paging.subject', { no, title })
      : s('page.maybeSubject', { level, no, title }),
    text: staffText(view, news, reportText(view)),
  };
};

export const triagePageText = (
  headline: string,
  link: string,
  locale: Locale,
  takesReply: boolean,
): PageText => {
  const t = mailMessages(locale);
  return {
    about: t('paging.triage.about'),
    subject: t('paging.triage.subject', { title: oneLine(headline, 120) }),
    text: `${lines(t('paging.triage.text'), takesReply && staffMailMessages(locale)('page.byReply'))}\n\n${link}\n`,
  };
};
