/** All rows of evidence as one table of text, the figure each belongs to in front: for whatever reads no workbook. */

import { unmeasuredLines } from '@perennial/compose/unmeasured';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { type MetricId, metricIds } from '@perennial/domain/contracts/metrics/rules';
import { evidenceOf } from '@perennial/domain/contracts/quarterly-report/evidence';
import type { QuarterFacts, QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Formatter } from '@perennial/report-layout/quarterly-report/format';
import type { Cell } from 'write-excel-file/node';
import { evidenceColumns } from './evidence-cells.ts';

const textIn = (cell: Cell): string => {
  const value = typeof cell === 'object' && cell !== null && 'value' in cell ? cell.value : cell;
  if (value === null || value === undefined) return '';
  return value instanceof Date ? value.toISOString().slice(0, 19).replace('T', ' ') : String(value);
};

/** The value is the figure itself: ms of times, minor units of money; empty where there is none. */
export const evidenceTable = (
  { report, facts }: { report: QuarterlyReport; facts: QuarterFacts },
  figure: MetricId | undefined,
  fmt: Formatter,
): string[][] => {
  const columns = evidenceColumns(report, fmt);
  const wanted = metricIds.filter((metric) => figure === undefined || metric === figure);
  return [
    [
      'id',
      ...(['metric', 'value'] as const).map((code) => fmt.t(code)),
      ...columns.map(({ code }) => fmt.t(code)),
    ],
    ...wanted.flatMap((metric) => {
      const value = report.figures.find((one) => one.metric === metric)?.value;
      const of = [metric, fmt.localized(metrics[metric].name), `${value ?? ''}`];
      const rows = evidenceOf(facts, metric).map((row) => [
        ...of,
        ...columns.map(({ cell }) => textIn(cell(row, metric))),
      ]);
      // A figure without records is told all the same.
      return rows.length === 0 ? [[...of, ...columns.map(() => '')]] : rows;
    }),
    ...unmeasuredLines(report, fmt.lang).map((line) => ['unmeasured', line, '', ...columns.map(() => '')]),
  ];
};
