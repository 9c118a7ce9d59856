import { type Cost, costLines } from '@perennial/compose/summary/words';
import { summarize } from '@perennial/domain/platform/approval/summary';
import type { Summary } from '@perennial/domain/platform/signature/rules';
import { formatDuration } from '@perennial/messages/format/duration';
import { timeText } from '@perennial/messages/format/time';
import { label } from '@perennial/messages/labels';
import type { Locale } from '@perennial/messages/translate';
import { defineMessages } from '@perennial/messages/translate';
import { recoveryTexts } from '../protection/messages.ts';
import { summary as en } from './messages/en.ts';
import { summary as zhCN } from './messages/zh-CN.ts';
import type { Drill } from './records.ts';
import { comparisonText } from './rules/comparison-text.ts';
import { unconfirmedIn } from './rules/detail.ts';
import { manualResult } from './rules/manual.ts';
import type { DrillResult } from './rules.ts';

const messages = defineMessages(en, zhCN);

const resultLines = ({ targets }: Drill, result: DrillResult, locale: Locale) => {
  const [t, texts] = [messages(locale), recoveryTexts(locale)];
  const figure = (name: 'rpo' | 'rto'): string => {
    const ms = result[`${name}Ms`];
    return t(name, {
      time: ms === undefined ? texts('notMeasured') : formatDuration(Math.ceil(ms / 1_000) * 1_000, locale),
      target: formatDuration(targets[name].ms, locale),
    });
  };
  return {
    changes: [
      t('outcome', { outcome: label(locale, 'verdict', result.outcome) }),
      figure('rpo'),
      figure('rto'),
    ],
    risk: result.findings.map((finding) => texts(`finding.${finding}`)),
  };
};

/** Permission to run a drill, or the confirmation of one that was done by hand. */
export const drillSummary = (drill: Drill, cost: Cost): Summary => {
  const { no, siteName: site, plan, targets } = drill;
  return summarize(messages, (t, _, locale) =>
    plan.manual
      ? {
          title: t('manual.title', { no, site }),
          request: t('manual.request'),
          ...resultLines(drill, manualResult(plan.manual, targets), locale),
          money: costLines(cost, locale),
          time: [t('manual.time', { time: timeText(plan.manual.endedAt, plan.timeZone, locale) })],
          unchecked: [t('manual.unchecked')],
          refusal: [t('manual.refusal')],
        }
      : {
          title: t('plan.title', { no, site }),
          request: t('plan.request', { site }),
          changes: [t('plan.changes')],
          money: costLines(cost, locale),
          time: [t('plan.time')],
          risk: [t('plan.risk')],
          unchecked: [plan.restore?.kind === 'script' && t('plan.script'), t('unchecked')],
          refusal: [t('plan.refusal')],
        },
  );
};

export const drillReportSummary = (drill: Drill, result: DrillResult): Summary =>
  summarize(messages, (t, common, locale) => ({
    title: t('report.title', { no: drill.no, site: drill.siteName }),
    request: t('report.request'),
    ...resultLines(drill, result, locale),
    money: [common('noMoney')],
    time: [common('atOnce')],
    unchecked: [
      t(drill.plan.manual ? 'manual.unchecked' : 'unchecked'),
      !drill.plan.manual && comparisonText(recoveryTexts(locale), result, unconfirmedIn(locale, drill.steps)),
    ],
    refusal: [t('report.refusal')],
  }));
