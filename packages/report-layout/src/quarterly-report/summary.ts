/** The first page of a quarterly report. The annual review shares its lines about tickets. */

import { coverageText } from '@perennial/compose/coverage';
import { noneText, unmeasuredSummary } from '@perennial/compose/unmeasured';
import { currencyOf } from '@perennial/domain/contract/currency';
import type { MetricId } from '@perennial/domain/metrics/rules';
import type { Unmeasured } from '@perennial/domain/opening/rules';
import type { Figure, QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import { unknownPlace } from '@perennial/domain/ticket/context/rules';
import { openingMessages } from '@perennial/messages/opening';
import type { Answer, BarsFigure } from '../page/model.ts';
import { caveat, failure, type Lines, linesOr, summaryOf } from '../page/sections.ts';
import type { Formatter } from './format.ts';

type Figures = readonly Omit<Figure, 'evidence'>[];

const figureOf = (figures: Figures, id: MetricId) => figures.find(({ metric }) => metric === id);

export const targetsIn = (figures: Figures): { met: number; due: number } => {
  const { part = 0, whole = 0 } = figureOf(figures, 'sla-attainment')?.of ?? {};
  return { met: part, due: whole };
};

export const ticketLines = (figures: Figures, { l, lang }: Formatter): Lines => {
  const opened = figureOf(figures, 'tickets-opened')?.value;
  const resolved = figureOf(figures, 'tickets-resolved')?.value;
  const targets = targetsIn(figures);
  const coverage = figureOf(figures, 'tickets-opened')?.coverage;
  return [
    typeof opened === 'number' &&
      typeof resolved === 'number' &&
      l(coverage ? 'ticketsSince' : 'tickets', { opened, resolved }),
    targets.due > 0 && l('targetsMet', targets),
    coverage?.measured
      ? caveat(openingMessages(lang)('coverage', { coverage: coverageText(coverage, lang) }))
      : undefined,
  ];
};

export const breachLines = (
  figures: Figures,
  unmeasured: Unmeasured | undefined,
  { l, t, lang }: Formatter,
): Lines => {
  const { met, due } = targetsIn(figures);
  const caveats = unmeasuredSummary(unmeasured, lang).map(caveat);
  if (met < due) return [failure(l('breaches', { count: due - met })), ...caveats];
  return noneText(unmeasured, lang) ? caveats : [t(due === 0 ? 'noTargets' : 'noBreaches'), ...caveats];
};

/** Undefined if no target was due. */
export const attainmentChart = (
  rows: readonly { label: string; met: number; due: number; isCovered?: boolean }[],
  { t }: Formatter,
): BarsFigure | undefined => {
  if (rows.every(({ due }) => due === 0)) return undefined;
  return {
    kind: 'bars',
    caption: t('attainment'),
    legend: [t('met'), t('breached')],
    bars: rows.map(({ label, met, due, isCovered }) => ({
      label,
      parts: [met, due - met],
      value: due > 0 ? `${met} / ${due}` : t(isCovered === false ? 'noRecords' : 'nothingDue'),
    })),
  };
};

const setbacks = [
  'outages',
  'backupsFailed',
  'drillsFailed',
  'healthChecksMissed',
  'advisoriesOpen',
] as const;

export const quarterlySummary = (report: QuarterlyReport, fmt: Formatter): Answer[] => {
  const { figures, contract, faults, worth, use, prevention, actions = [] } = report;
  const { l, t } = fmt;
  const money = (amount: number): string => fmt.money(amount, currencyOf(contract));
  const counted = (name: (typeof setbacks)[number] | 'healthChecks' | 'drillsPassed'): string[] => {
    const count = prevention?.[name];
    return count ? [l('labelled', { label: t(`prevention.${name}`), text: fmt.count(count) })] : [];
  };
  const answered = report.answered
    ? [l('labelled', { label: t('resolvedByAnswer'), text: fmt.count(report.answered) })]
    : [];
  const [top] = faults.byModule;
  const overdue = actions.filter((action) => action.overdue).length;
  const credits = figureOf(figures, 'service-credits')?.value;
  const billed = use.filter((one) => one.billed > 0).map(({ service }) => t(`service.${service}`));
  const open = actions.filter(({ state }) => state === 'open');
  return summaryOf(fmt.lang, {
    delivered: [
      ...ticketLines(figures, fmt),
      ...answered,
      ...counted('healthChecks'),
      ...counted('drillsPassed'),
    ],
    problems: [
      ...breachLines(figures, report.unmeasured, fmt),
      ...setbacks.flatMap(counted).map(failure),
      overdue > 0 && failure(l('overdueActions', { count: overdue })),
      top &&
        top.key !== unknownPlace &&
        l('topFaults', { module: fmt.name('module', top.key), count: top.count }),
    ],
    owed: [
      worth?.fee !== undefined && l('labelled', { label: t('worthFee'), text: money(worth.fee) }),
      typeof credits === 'number' && l('credits', { amount: money(credits) }),
      billed.length > 0 && l('overage', { services: fmt.list(billed) }),
      l('seeStatement'),
    ],
    next: linesOr(
      l('nothingNext'),
      open.map(({ what, owner, dueOn }) => l('actionDue', { what, owner: owner.name, date: dueOn })),
    ),
  });
};
