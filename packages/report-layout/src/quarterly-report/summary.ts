/** The first page of a quarterly report. The annual review shares its lines about tickets. */
import { currencyOf } from '@perennial/domain/contract/currency';
import type { MetricId } from '@perennial/domain/metrics/rules';
import type { Figure, QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Answer, BarsFigure, Cell } from '../page/model.ts';
import { failure, type Lines, linesOr, summaryOf } from '../page/sections.ts';
import type { Formatter } from './format.ts';

type Figures = readonly Omit<Figure, 'evidence'>[];

const figureOf = (figures: Figures, id: MetricId) => figures.find(({ metric }) => metric === id);

export const targetsIn = (figures: Figures): { met: number; due: number } => {
  const { part = 0, whole = 0 } = figureOf(figures, 'sla-attainment')?.of ?? {};
  return { met: part, due: whole };
};

export const ticketLines = (figures: Figures, { l }: Formatter): Lines => {
  const opened = figureOf(figures, 'tickets-opened')?.value;
  const resolved = figureOf(figures, 'tickets-resolved')?.value;
  const targets = targetsIn(figures);
  return [
    typeof opened === 'number' && typeof resolved === 'number' && l('tickets', { opened, resolved }),
    targets.due > 0 && l('targetsMet', targets),
  ];
};

export const breachLine = ({ met, due }: { met: number; due: number }, { l, t }: Formatter): Cell => {
  if (due === 0) return t('noTargets');
  return met === due ? t('noBreaches') : failure(l('breaches', { count: due - met }));
};

/** Undefined if no target was due. */
export const attainmentChart = (
  rows: readonly { label: string; met: number; due: number }[],
  { t }: Formatter,
): BarsFigure | undefined => {
  if (rows.every(({ due }) => due === 0)) return undefined;
  return {
    kind: 'bars',
    caption: t('attainment'),
    legend: [t('met'), t('breached')],
    bars: rows.map(({ label, met, due }) => ({
      label,
      parts: [met, due - met],
      value: due === 0 ? t('nothingDue') : `${met} / ${due}`,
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
  const [top] = faults.byModule;
  const overdue = actions.filter((action) => action.overdue).length;
  const credits = figureOf(figures, 'service-credits')?.value;
  const billed = use.filter((one) => one.billed > 0).map(({ service }) => t(`service.${service}`));
  const open = actions.filter(({ state }) => state === 'open');
  return summaryOf(fmt.lang, {
    delivered: [...ticketLines(figures, fmt), ...counted('healthChecks'), ...counted('drillsPassed')],
    problems: [
      breachLine(targetsIn(figures), fmt),
      ...setbacks.flatMap(counted).map(failure),
      overdue > 0 && failure(l('overdueActions', { count: overdue })),
      top && l('topFaults', { module: fmt.name('module', top.key), count: top.count }),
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
