/** The summaries of work beyond an allowance, a recalculation, and a quarterly report. */

import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { Overdraw } from '@perennial/domain/contracts/entitlement/overdraw';
import type { QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import { costOf, type RecalculationLine } from '@perennial/domain/contracts/recalculation/schema';
import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { contractSummaryMessages } from '@perennial/messages/contracts/contract-summary';
import { amountText } from '@perennial/messages/format/money';
import { label } from '@perennial/messages/labels';
import { contractName } from '../contract-title.ts';
import { periodText } from '../period.ts';
import { highlightsOf, reportedQuarter } from '../quarterly-report/highlights.ts';
import { noneText } from '../unmeasured.ts';
import { unitsText } from './words.ts';

export const overdrawSummary = ({ service, period, unit, units }: Overdraw): Summary =>
  summarize(contractSummaryMessages, (t, common, locale) => ({
    title: t('overdraw.title', { service: label(locale, 'service', service) }),
    request: t('overdraw.request', {
      period: periodText(period, locale),
      units: unitsText(unit, units, locale),
    }),
    changes: [t('overdraw.changes')],
    money: [common('noMoney')],
    time: [t('overdraw.time')],
    risk: [],
    unchecked: [t('overdraw.unchecked')],
    refusal: [t('overdraw.refusal')],
  }));

export const recalculationSummary = (
  contract: Contract,
  lines: RecalculationLine[],
  currency: string,
): Summary =>
  summarize(contractSummaryMessages, (t, common, locale) => {
    const money = (amount: number): string => amountText(amount, currency, locale);
    return {
      title: t('recalculation.title', { contract: contractName(contract, locale) }),
      request: t('recalculation.request'),
      changes: lines.map(({ kind, period, before, after }) =>
        t('recalculation.line', {
          kind,
          period: periodText(period, locale),
          before: money(before),
          after: money(after),
        }),
      ),
      money: [t('recalculation.money', { amount: money(costOf(lines)) })],
      time: [common('atOnce')],
      risk: [],
      unchecked: [],
      refusal: [t('recalculation.refusal')],
    };
  });

/** It names no amount, because the customer's users may read this approval even if the fee is hidden from them. */
export const quarterSummary = (report: QuarterlyReport, titles?: Titles): Summary =>
  summarize(contractSummaryMessages, (t, common, locale) => {
    const { contract, period, corrects, breaches, credits, unmeasured } = report;
    const { work, setbacks, limits } = highlightsOf(reportedQuarter(report), locale, titles);
    return {
      title: t('quarter.title', {
        kind: corrects ? 'correction' : 'report',
        contract: contractName(contract, locale),
        period: periodText(period.name, locale),
      }),
      request: t('quarter.request'),
      changes: [...work, breaches.length === 0 && !noneText(unmeasured, locale) && t('quarter.noBreaches')],
      // No amounts, because users from whom the fee is hidden can read this approval.
      money: [t('quarter.credits', { count: credits.length })],
      time: [common('atOnce'), ...limits],
      risk: [...setbacks, corrects && t('quarter.corrects'), t('quarter.risk')],
      unchecked: [],
      refusal: [t('quarter.refusal')],
    };
  });
