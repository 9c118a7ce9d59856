import type { Queried } from '@perennial/cli-kit/http/reporting';
import { bilingual, locale, named, t } from '@perennial/cli-kit/language';
import { formatDuration, formatMoney, formatTime, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { type Heading, type Row, table } from '@perennial/cli-kit/output/table';
import { ticketFigureText } from '@perennial/compose/coverage';
import { unmeasuredLines } from '@perennial/compose/unmeasured';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { percentText } from '@perennial/domain/contracts/metrics/percent';
import type { MetricId } from '@perennial/domain/contracts/metrics/rules';
import { arrows, type Measured, trendOf } from '@perennial/domain/contracts/metrics/trend';

const metricValue = (metric: MetricId, value: number, currency?: string): string => {
  const { unit } = metrics[metric];
  if (unit === 'percent') return percentText(value);
  if (unit === 'duration') return formatDuration(value);
  return unit === 'money' ? formatMoney(value, currency) : String(value);
};

/** The metric that a term of the fee adjustment depends on. */
export const feeBasis = (metric: MetricId | undefined): string =>
  metric ? bilingual(metrics[metric].name) : t('report.feeAgreed');

/** A change of the annual fee, from thousandths of a percent. */
export const feeShare = (milliPct = 0): string => `${milliPct > 0 ? '+' : ''}${milliPct / 1_000} %`;

type Report = Queried<'reports.quarterly'>['report'];

const feeSheet = (fee: Report['feeAdjustment']): string => {
  if (!fee) return t('report.noFormula');
  const { currency } = fee.annual;
  return table([
    ...fee.steps.map(({ id, by, milliPct }) => ({
      feeTerm: id,
      metric: feeBasis(by?.metric),
      value: typeof by?.value === 'number' && metricValue(by.metric, by.value, currency),
      adjustment: feeShare(milliPct),
    })),
    {
      feeTerm: t('report.adjustedFee'),
      value: formatMoney(fee.next, currency),
      adjustment: feeShare(fee.milliPct),
    },
  ]);
};

type Earlier = Queried<'reports.earlier'>[number];

const comparison = (figure: Measured, { figures }: Earlier): Row => {
  const before = figures.find(({ metric }) => metric === figure.metric);
  const trend = trendOf(figure, before);
  return {
    previousPeriod:
      typeof before?.value === 'number' && metricValue(figure.metric, before.value, before.currency),
    trend: trend && arrows[trend.direction],
  };
};

export const metricsSheet = ({ report }: Queried<'reports.quarterly'>, previous?: Earlier): string =>
  paragraphs(
    lines(...unmeasuredLines(report, locale())),
    table(
      report.figures.map(({ metric, value, currency, missing, evidence, coverage }) => ({
        id: metric,
        metric: bilingual(metrics[metric].name),
        value:
          typeof value === 'number'
            ? ticketFigureText(
                metricValue(metric, value, currency),
                { value, coverage },
                metrics[metric].unit,
                locale(),
              )
            : t(missing === 'not-measured' ? 'report.notMeasured' : 'report.noData'),
        ...(previous && comparison({ metric, value, currency, coverage }, previous)),
        records: evidence.length,
      })),
    ),
    feeSheet(report.feeAdjustment),
  );

export const evidenceSheet = (metric: MetricId, { items, total }: Queried<'reports.evidence'>): string => {
  const rows = items.map(
    (item): Row => ({
      record: item.id,
      time: formatTime(item.at),
      level: item.level,
      module: item.module,
      faultClass: named('category', item.class),
      clock: named('clock', item.clock),
      clause: item.clause,
      service: named('service', item.service),
      countsAs: item.counts !== undefined && t(item.counts ? 'report.counted' : 'report.notCounted'),
      value: item.amount !== undefined && metricValue(metric, item.amount),
    }),
  );
  const used = rows.map((row) =>
    Object.fromEntries(Object.entries(row).filter(([name]) => rows.some((one) => one[name as Heading]))),
  );
  return lines(table(used), `${items.length} / ${total}`);
};
