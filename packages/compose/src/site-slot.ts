/** Emails that tell a customer a new time for the upgrade of one of its sites. */

import type { SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import { formatDeadline } from '@perennial/messages/format/time';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { lines } from './lines.ts';
import type { NoticeText } from './notice.ts';

type Slot = { cause: 'postponed' | 'retried'; startsAt?: number; downtimeMs?: number };

export const siteSlotText = (
  { cause, startsAt, downtimeMs }: Slot,
  { upgrade: no, site, from, to }: SiteUpgrade,
  { locale, timeZone }: { locale: Locale; timeZone: string },
): NoticeText => {
  const t = mailMessages(locale);
  const at = startsAt === undefined ? t('slot.nextWindow') : formatDeadline(startsAt, timeZone, locale);
  const subject = t(`slot.${cause}`, { site, at });
  const body = lines(
    downtimeMs === undefined ? t('slot.offline') : t('slot.downtime', { minutes: downtimeMs / 60_000 }),
    t('slot.todo'),
  );
  return { subject, text: `${subject}\n\n${body}\n\n${t('outcome.upgrade', { no, from, to })}\n` };
};
