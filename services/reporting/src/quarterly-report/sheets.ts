/** A quarterly report as the sheets of a workbook: its figures, and for each of them the records it is made of. Pure. */

import { withCoverage } from '@perennial/compose/coverage';
import { unmeasuredLines } from '@perennial/compose/unmeasured';
import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { type MetricId, metricIds } from '@perennial/domain/contracts/metrics/rules';
import { evidenceOf } from '@perennial/domain/contracts/quarterly-report/evidence';
import type {
  Figure,
  QuarterFacts,
  QuarterlyReport,
} from '@perennial/domain/contracts/quarterly-report/rules';
import { count, heading, hours, money, text } from '@perennial/feature-kit/report/cells';
import type { QuarterlyCode } from '@perennial/messages/contracts/quarterly-report';
import type { Formatter } from '@perennial/report-layout/quarterly-report/format';
import { textOf } from '@perennial/report-layout/quarterly-report/measures';
import type { Cell } from 'write-excel-file/node';
import type { SheetOf } from '../exports/sla-sheets.ts';
import { evidenceColumns } from './evidence-cells.ts';

type Of = { report: QuarterlyReport; facts: QuarterFacts; hash: string };

const cellsOf = (figure: Figure, fmt: Formatter): [value: Cell, unit: string] => {
  const { metric, value, coverage, currency = '' } = figure;
  if (value === null || (coverage && !isConclusive(coverage)))
    return [text(withCoverage(textOf(figure, fmt), coverage, fmt.lang)), ''];
  switch (metrics[metric].unit) {
    case 'count':
    case 'units':
      return [count(value), ''];
    case 'percent':
      return [{ value, type: Number, format: '0.000' }, '%'];
    case 'duration':
      return [hours(value), 'h'];
    case 'money':
      return [money(value, currency), currency];
  }
};

/** Opens the sheet of that name. */
const linkTo = (sheet: string, shown: string): Cell => ({
  value: `=HYPERLINK("#'${sheet}'!A1","${shown}")`,
  type: 'Formula',
  textColor: '#17506b',
});

const figuresSheet = ({ report, facts, hash }: Of, wanted: MetricId[], fmt: Formatter): SheetOf => {
  const { contract, period } = report;
  const told = (code: QuarterlyCode, value: string) => [heading(fmt.t(code)), text(value)];
  const titles = (
    ['metric', 'value', 'unit', 'numerator', 'denominator', 'median', 'p90', 'evidence'] as const
  ).map((code) => heading(fmt.t(code)));
  const more = (['definition', 'formula', 'source'] as const).map((code) => heading(fmt.t(code)));
  const row = (metric: MetricId): Cell[] => {
    const { name, definition, formula, source } = metrics[metric];
    const figure = report.figures.find((one) => one.metric === metric);
    const [value, unit] = figure ? cellsOf(figure, fmt) : [null, ''];
    const { of, spread } = figure ?? {};
    const time = (ms: number | null | undefined): Cell =>
      ms === null || ms === undefined ? null : hours(ms);
    return [
      text(fmt.localized(name)),
      value,
      text(unit),
      of ? count(of.part) : null,
      of ? count(of.whole) : null,
      time(spread?.median),
      time(spread?.p90),
      linkTo(fmt.localized(name), `${evidenceOf(facts, metric).length}`),
      ...[definition, formula, source].map((words) => text(fmt.localized(words))),
    ];
  };
  return {
    sheet: fmt.t('metrics'),
    data: [
      told('contract', `${contract.id}, ${fmt.t('version')} ${contract.version}`),
      told('customer', fmt.name('customer', contract.customer)),
      told(
        'period',
        `${period.name} (${fmt.at(period.from)} – ${fmt.at(report.until)}, ${contract.timeZone})`,
      ),
      told('hash', hash),
      [],
      [...titles, ...more],
      ...wanted.map(row),
      ...unmeasuredLines(report, fmt.lang, (id) => fmt.name('module', id)).map((line) => [text(line)]),
    ],
    columns: [30, 16, 8, 8, 8, 10, 10, 10, 60, 50, 30].map((width) => ({ width })),
  };
};

/** Columns that say nothing of this figure are left out. */
const evidenceSheet = (metric: MetricId, { report, facts }: Of, fmt: Formatter): SheetOf => {
  const rows = evidenceOf(facts, metric);
  const all = evidenceColumns(report, fmt);
  const used = all.filter(({ cell }, i) => i === 0 || rows.some((row) => cell(row, metric) !== null));
  return {
    sheet: fmt.localized(metrics[metric].name),
    data: [
      used.map(({ code }) => heading(fmt.t(code))),
      ...rows.map((row) => used.map(({ cell }) => cell(row, metric))),
    ],
    columns: used.map(({ width }) => ({ width })),
    stickyRowsCount: 1,
  };
};

/** `figure`: with the records of this one alone. */
export const quarterlySheets = (of: Of, figure: MetricId | undefined, fmt: Formatter): SheetOf[] => {
  const wanted = metricIds.filter((metric) => figure === undefined || metric === figure);
  return [figuresSheet(of, wanted, fmt), ...wanted.map((metric) => evidenceSheet(metric, of, fmt))];
};
