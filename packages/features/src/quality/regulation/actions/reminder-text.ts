/** The reminder of a regulation's open items. */

import type { NoticeText } from '@perennial/compose/notice';
import { mailMessages } from '@perennial/messages/mail';
import { inLocale, type Locale } from '@perennial/messages/translate';
import type { Regulation, RegulationTrace } from '../rules.ts';

type Facts = { regulation: Regulation; trace: RegulationTrace };

export const regulationText = ({ regulation, trace }: Facts, locale: Locale): NoticeText => {
  const { id, title, source, effectiveOn } = regulation;
  const t = mailMessages(locale);
  const days = Math.ceil(trace.clock.remainingMs / 86_400_000);
  return {
    subject: t(days > 0 ? 'regulation.upcoming' : 'regulation.inForce', {
      id,
      title: inLocale(title, locale),
      days,
    }),
    text: [
      t('regulation.summary', { source, day: effectiveOn, open: trace.open }),
      ...trace.sites.flatMap((one) => (one.adopted ? [] : [t('regulation.site', one)])),
      ...trace.documents.flatMap((one) => (one.done ? [] : [t('regulation.document', one)])),
      ...trace.reading.flatMap((one) => (one.read ? [] : [t('regulation.reader', one)])),
      '',
      t('regulation.footer', { id }),
      '',
    ].join('\n'),
  };
};
