/** Emails about a quarterly report: to the customer once it is signed, and to the vendor if it cannot be sent. */

import type { QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { inBoth } from '../in-both.ts';
import { lines } from '../lines.ts';
import type { NoticeText } from '../notice.ts';
import { unmeasuredSummary } from '../unmeasured.ts';

type Facts = { hash: string; report: Pick<QuarterlyReport, 'contract' | 'period' | 'unmeasured'> };

const paramsOf = ({ hash, report: { contract, period } }: Facts, locale: Locale) => {
  const { id, title = id, titleZh = title } = contract;
  const command = `perennial report quarterly --contract ${id} --period ${period.name}`;
  return { title: locale === 'en' ? title : titleZh, period: period.name, hash, command };
};

export const reportSentText = (facts: Facts, url: string, first: Locale): NoticeText =>
  inBoth((locale) => {
    const [t, params] = [mailMessages(locale), { ...paramsOf(facts, locale), url }];
    return {
      subject: t('reportSent.subject', params),
      text: lines(t('reportSent.text', params), ...unmeasuredSummary(facts.report.unmeasured, locale)),
    };
  }, first);

export type NotSent =
  | { kind: 'returned'; by?: string | undefined; reason?: string | undefined }
  | { kind: 'nobody-to-write-to' };

export const reportReturnedText = (facts: Facts, why: NotSent, locale: Locale): NoticeText => {
  const [t, params] = [mailMessages(locale), paramsOf(facts, locale)];
  if (why.kind === 'nobody-to-write-to')
    return { subject: t('reportNoContact.subject', params), text: t('reportNoContact.text', params) };
  const body = lines(
    why.by ? t('reportReturned.rejected', { by: why.by }) : t('reportReturned.expired'),
    why.reason && t('detail.reason', { value: why.reason }),
    t('reportReturned.action', params),
  );
  return { subject: t('reportReturned.subject', params), text: `${body}\n` };
};
