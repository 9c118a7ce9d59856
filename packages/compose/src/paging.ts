import { oneLine } from '@perennial/domain/text/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

/** `ticket` is absent for a message in the triage inbox. `about` is all that an SMS or a call says. */
export const pageText = (
  { title, link, ticket }: { title: string; link: string; ticket: { no: string; site: string } | undefined },
  locale: Locale,
): NoticeText & { about: string } => {
  const t = mailMessages(locale);
  const line = { title: oneLine(title, 120) };
  return ticket
    ? {
        about: ticket.no,
        subject: t('paging.subject', { ...ticket, ...line }),
        text: `${t('paging.text', ticket)}\n\n${link}\n`,
      }
    : {
        about: t('paging.triage.about'),
        subject: t('paging.triage.subject', line),
        text: `${t('paging.triage.text')}\n\n${link}\n`,
      };
};
