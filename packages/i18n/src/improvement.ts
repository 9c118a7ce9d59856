/** The reminder of an overdue improvement action. */

import type { Improvement } from '@perennial/domain/improvement/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';

export const overdueText = (
  { no, what, because, dueOn, owner, contract }: Improvement,
  locale: Locale,
): NoticeText => {
  const command = `perennial improvement update ${no} --state done --reason "..."`;
  const t = mailMessages(locale);
  const body = lines(t('improvement.due', { owner, dueOn }), what, because);
  return {
    subject: t('improvement.subject', { no, dueOn, what }).slice(0, 200),
    text: `${body}\n\n${t('improvement.footer', { contract, command })}\n`,
  };
};
