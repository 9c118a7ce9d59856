/** Emails about a quarterly report: to the customer once it is signed, and to the vendor if it cannot be sent. */

import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import { localTitle } from '@perennial/messages/format/name';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { lines } from '../lines.ts';
import type { NoticeText } from '../notice.ts';
import { periodText } from '../period.ts';
import { highlightsOf, reportedQuarter, reportLetter } from './highlights.ts';

type Facts = { report: Pick<QuarterlyReport, 'contract' | 'period'> };

const paramsOf = ({ report: { contract, period } }: Facts, locale: Locale) => {
  const { id } = contract;
  const command = `perennial report quarterly --contract ${id} --period ${period.name}`;
  return { title: localTitle(contract, locale) ?? id, period: period.name, command };
};

type Sent = {
  report: QuarterlyReport;
  titles: Titles;
  url: string;
  customer: string;
  vendor: string | undefined;
};

export const reportSentText = ({ report, titles, customer, ...letter }: Sent, locale: Locale): NoticeText => {
  const period = periodText(report.period.name, locale);
  const subject = mailMessages(locale)('reportSent.subject', {
    customer,
    period,
    kind: report.corrects ? 'correction' : 'report',
  });
  const highlights = highlightsOf(reportedQuarter(report), locale, titles);
  return { subject, text: reportLetter({ ...letter, report: subject, highlights }, locale) };
};

export type NotSent =
  { kind: 'returned'; by?: string | undefined; reason?: string | undefined } | { kind: 'nobody-to-write-to' };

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
