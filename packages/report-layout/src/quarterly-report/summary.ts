/** The first page of a quarterly report. The annual review shares its lines about tickets. */

import {
  continuingText,
  figureOf,
  highlightsOf,
  type Reported,
  reportedQuarter,
} from '@perennial/compose/quarterly-report/highlights';
import { noneText } from '@perennial/compose/unmeasured';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import type { Figure, QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Titles } from '@perennial/domain/contracts/work-done/rules';
import { unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import { highlightMessages } from '@perennial/messages/contracts/highlights';
import type { Answer, BarsFigure } from '../page/model.ts';
import { failure, summaryOf } from '../page/sections.ts';
import type { Formatter } from './format.ts';

type Figures = readonly Omit<Figure, 'evidence'>[];

export const targetsIn = (figures: Figures): { met: number; due: number } => {
  const { part = 0, whole = 0 } = figureOf({ figures }, 'sla-attainment')?.of ?? {};
  return { met: part, due: whole };
};

/** The first lines of each answer. They come first, because a long answer is cut. */
export const leadingLines = (report: Reported, { t, lang }: Formatter, titles?: Titles) => {
  const { work, setbacks, credits, limits } = highlightsOf(report, lang, titles);
  const { met, due } = targetsIn(report.figures);
  const isClean = due > 0 && met === due && !noneText(report.unmeasured, lang);
  return {
    delivered: [...work, ...limits],
    problems: [...setbacks.map(failure), isClean && t('noBreaches')],
    owed: credits,
    next: [continuingText(report, lang, titles)],
  };
};

/** Undefined if no target was due. */
export const attainmentChart = (
  rows: readonly { label: string; met: number; due: number; isCovered?: boolean }[],
  { t, lang }: Formatter,
  contract: Reported['contract'],
): BarsFigure | undefined => {
  if (rows.every(({ due }) => due === 0)) return undefined;
  return {
    kind: 'bars',
    caption: isEntered(contract, 'sla') ? t('attainment') : highlightMessages(lang)('figure.ownTargets'),
    legend: [t('met'), t('breached')],
    bars: rows
      .filter(({ due, isCovered }) => due > 0 || isCovered !== false)
      .map(({ label, met, due }) => ({
        label,
        parts: [met, due - met],
        value: due > 0 ? `${met} / ${due}` : t('nothingDue'),
      })),
  };
};

const failures = ['backupsFailed', 'drillsFailed', 'healthChecksMissed', 'advisoriesOpen'] as const;

export const quarterlySummary = (report: QuarterlyReport, fmt: Formatter, titles?: Titles): Answer[] => {
  const { contract, faults, worth, use, prevention, answered, actions = [] } = report;
  const { l, t } = fmt;
  const leading = leadingLines(reportedQuarter(report), fmt, titles);
  const counted = (name: (typeof failures)[number] | 'healthChecks' | 'drillsPassed'): string[] => {
    const count = prevention?.[name];
    return count ? [l('labelled', { label: t(`prevention.${name}`), text: fmt.count(count) })] : [];
  };
  const [top] = faults.byModule;
  const overdue = actions.filter((action) => action.overdue).length;
  const billed = use.filter((one) => one.billed > 0).map(({ service }) => t(`service.${service}`));
  const open = actions.filter(({ state }) => state === 'open');
  return summaryOf(fmt.lang, {
    delivered: [
      ...leading.delivered,
      answered !== undefined && l('labelled', { label: t('resolvedByAnswer'), text: fmt.count(answered) }),
      ...(report.workDone ? [] : [...counted('healthChecks'), ...counted('drillsPassed')]),
    ],
    problems: [
      ...leading.problems,
      ...failures.flatMap(counted).map(failure),
      overdue > 0 && failure(l('overdueActions', { count: overdue })),
      top &&
        top.key !== unknownPlace &&
        l('topFaults', { module: fmt.name('module', top.key), count: top.count }),
    ],
    owed: [
      worth?.fee !== undefined &&
        l('labelled', { label: t('worthFee'), text: fmt.money(worth.fee, currencyOf(contract)) }),
      ...leading.owed,
      billed.length > 0 && l('overage', { services: fmt.list(billed) }),
      l('seeStatement'),
    ],
    next: [
      ...leading.next,
      ...open.map(({ what, owner, dueOn }) => l('actionDue', { what, owner: owner.name, date: dueOn })),
    ],
  });
};
