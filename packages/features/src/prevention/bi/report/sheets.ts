/** A dashboard's report as a workbook: an overview, and one sheet for each chart. */

import { heading, percent, text } from '@perennial/feature-kit/report/cells';
import type { Locale } from '@perennial/messages/translate';
import type { Cell, SheetData } from 'write-excel-file/node';
import { biMessages, chartTitle } from '../messages.ts';
import { biLimits, type DashboardReport, type ErpMetricId, type Measure, metricOf } from '../rules.ts';
import { chartsOf, factsOf, notesOf } from './document.ts';

const valueCell = (metric: ErpMetricId, value: number | null): Cell =>
  metricOf(metric).unit === 'percent' ? percent(value) : value === null ? null : { value, type: Number };

/** Excel keeps 15 digits, so a larger sum is written as text. */
const sumCell = (sum: string | null): Cell =>
  sum === null ? null : /^-?\d{16}/.test(sum) ? text(sum) : { value: Number(sum), type: Number };

const cellsOf = (metric: ErpMetricId, { value, numerator, denominator }: Measure): Cell[] => [
  valueCell(metric, value),
  sumCell(numerator),
  sumCell(denominator),
];

/** Excel allows 31 characters, none of `[]:*?/\`, and no apostrophe at the end. */
const sheetName = (name: string): string =>
  name
    .replaceAll(/[[\]:*?/\\'\p{C}]/gu, ' ')
    .slice(0, 31)
    .toWellFormed()
    .trim();

export const dashboardSheets = (
  report: DashboardReport,
  lang: Locale,
): { sheet: string; data: SheetData; columns: { width: number }[] }[] => {
  const t = biMessages(lang);
  const charts = chartsOf(report);
  const columns = [36, 14, 22, 22, 12, 50].map((width) => ({ width }));
  const overview: SheetData = [
    [heading(report.name), text(report.no)],
    ...factsOf(t, report).map((fact) => fact.map(text)),
    [],
    (['metric', 'value', 'numerator', 'denominator', 'target', 'note'] as const).map((code) =>
      heading(t(code)),
    ),
    ...charts.map(({ chart, figure }) => [
      text(chartTitle(t, chart)),
      ...cellsOf(figure.metric, figure),
      valueCell(figure.metric, figure.target ?? null),
      text(notesOf(t, figure).join(' · ')),
    ]),
  ];
  return [
    { sheet: t('overview'), data: overview, columns },
    ...charts.map(({ chart, figure }, i) => {
      const { metric, by, groups } = figure;
      const data: SheetData = [
        [t(`by.${by}`), t(`${metric}.name`), t(`${metric}.numerator`), t(`${metric}.denominator`)].map(
          heading,
        ),
        ...groups
          .slice(0, biLimits.reportGroups)
          .map((group) => [text(group.label || t('noLabel')), ...cellsOf(metric, group)]),
        [heading(t('total')), ...cellsOf(metric, figure)],
        [],
        ...[...notesOf(t, figure), t(`${metric}.definition`)].map((note) => [text(note)]),
      ];
      return { sheet: sheetName(`${i + 1} ${chartTitle(t, chart)}`), data, columns };
    }),
  ];
};
