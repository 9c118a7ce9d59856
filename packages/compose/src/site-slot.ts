/** Emails that tell a customer that the upgrade of one of its sites has a new time, or is skipped. */

import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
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

export const siteSkippedText = (
  { upgrade: no, site, from, to }: SiteUpgrade,
  { locale }: { locale: Locale },
): NoticeText => {
  const t = mailMessages(locale);
  const subject = t('slot.skipped', { site });
  const paragraphs = [subject, t('slot.unchanged', { from }), t('outcome.upgrade', { no, from, to })];
  return { subject, text: `${paragraphs.join('\n\n')}\n` };
};
