import { coveredText } from '@perennial/compose/coverage';
import { highlightsOf } from '@perennial/compose/quarterly-report/highlights';
import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { formatDuration } from '@perennial/messages/format/duration';
import { amountText } from '@perennial/messages/format/money';
import { labelOrId } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import { defineMessages } from '@perennial/messages/translate';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import { annualMessages, annualWords } from './messages.ts';
import { type AnnualReport, offeredOptions, reportedYear } from './rules.ts';

const messages = defineMessages(en, zhCN);

export const reviewSummary = (
  no: string,
  report: AnnualReport,
  titles?: Titles,
  hasNoOffer = false,
): Summary => {
  const offered = hasNoOffer ? [] : offeredOptions(report.renewal.options);
  const { whole, services, plan, corrects, isFinal, until, contract } = report;
  const obligations = services.flatMap((service) => service.obligations);
  const overdue = obligations.filter(({ state }) => state === 'overdue' || state === 'missed').length;
  const availability = { value: whole.availabilityPct, coverage: whole.coverage };
  return summarize(messages, (t, _, locale) => {
    const { work, setbacks, credits, limits } = highlightsOf(reportedYear(report), locale, titles);
    return {
      title: t('review.title', { no, year: annualWords(report, locale).year }),
      request: t('review.request'),
      changes: [
        report.summary,
        ...work,
        availability.value !== null && t('review.availability', { text: coveredText(availability, locale) }),
        plan.length > 0 && t('review.plan', { count: plan.length }),
      ],
      money: [
        t('review.noMoney'),
        ...credits,
        ...offered.map(({ option }) =>
          annualMessages(locale)('summary.renewal', annualWords(report, locale, option)),
        ),
      ],
      time: [
        isFinal ? t('review.final') : t('review.interim', { date: dateAt(contract.timeZone, until) }),
        ...limits,
      ],
      risk: [
        ...setbacks,
        overdue > 0 && t('review.overdue', { count: overdue }),
        corrects && t('review.corrects'),
        report.renewal.feeAdjustment && t('review.risk'),
      ],
      unchecked: [],
      refusal: [t('review.refusal')],
    };
  });
};

/** What the offer of an option says besides its fee and term. `option` counts from 1, and the first keeps the SLA. */
export const optionNotes = (
  { renewal, currency }: AnnualReport,
  option: number,
  isUnearned: boolean,
  locale: Locale,
): { targets: string[]; money: string[] } => {
  const t = messages(locale);
  const kept = new Set(renewal.options[0]?.targets.map(canonicalText));
  const changed = (renewal.options[option - 1]?.targets ?? []).filter((one) => !kept.has(canonicalText(one)));
  const { carriedCredits } = renewal;
  return {
    targets: changed.map(({ level, clock, target, hours, modules }) =>
      t('renewal.target', {
        level,
        clock: labelOrId(locale, 'clock', clock),
        time:
          'ms' in target ? formatDuration(target.ms, locale) : t('workingDays', { n: target.workingDays }),
        hours: hours.kind === '24x7' ? 'always' : 'service',
        modules: modules ? 'some' : 'all',
      }),
    ),
    money: [
      ...(isUnearned ? [t('renewal.unearned')] : []),
      ...(carriedCredits
        ? [t('renewal.carried', { amount: amountText(carriedCredits, currency, locale) })]
        : []),
    ],
  };
};
