/** A quarterly report as the sheets of a workbook: its figures, and for each of them the records it is made of. Pure. */
import { metrics } from '@perennial/domain/metrics/dictionary';
import { type MetricId, metricIds } from '@perennial/domain/metrics/rules';
import { evidenceOf } from '@perennial/domain/quarterly-report/evidence';
import type { Figure, QuarterFacts, QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Cell } from 'write-excel-file/node';
import { count, heading, hours, money, text } from '../exports/cells.ts';
import type { SheetOf } from '../exports/sla-sheets.ts';
import { evidenceColumns } from './evidence-cells.ts';
import { textOf } from './measures.ts';
import type { Sayer } from './say.ts';

type Of = { report: QuarterlyReport; facts: QuarterFacts; hash: string };

const cellsOf = (figure: Figure, say: Sayer): [value: Cell, unit: string] => {
  const { metric, value, currency = '' } = figure;
  if (value === null) return [text(textOf(figure, say)), ''];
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

const figuresSheet = ({ report, facts, hash }: Of, wanted: MetricId[], say: Sayer): SheetOf => {
  const { contract, period } = report;
  const told = (word: Parameters<Sayer['word']>[0], value: string) => [heading(say.word(word)), text(value)];
  const titles = (['measure', 'value', 'unit', 'part', 'whole', 'median', 'p90', 'evidence'] as const).map(
    (word) => heading(say.word(word)),
  );
  const more = (['definition', 'formula', 'source'] as const).map((word) => heading(say.word(word)));
  const row = (metric: MetricId): Cell[] => {
    const { name, definition, formula, source } = metrics[metric];
    const figure = report.figures.find((one) => one.metric === metric);
    const [value, unit] = figure ? cellsOf(figure, say) : [null, ''];
    const { of, spread } = figure ?? {};
    const time = (ms: number | null | undefined): Cell =>
      ms === null || ms === undefined ? null : hours(ms);
    return [
      text(say.of(name)),
      value,
      text(unit),
      of ? count(of.part) : null,
      of ? count(of.whole) : null,
      time(spread?.median),
      time(spread?.p90),
      linkTo(say.of(name), `${evidenceOf(facts, metric).length}`),
      ...[definition, formula, source].map((words) => text(say.of(words))),
    ];
  };
  return {
    sheet: say.word('measures'),
    data: [
      told('contract', `${contract.id}, ${say.word('version')} ${contract.version}`),
      told('customer', say.name('customer', contract.customer)),
      told(
        'period',
        `${period.name} (${say.at(period.from)} – ${say.at(report.until)}, ${contract.timeZone})`,
      ),
      told('hash', hash),
      [],
      [...titles, ...more],
      ...wanted.map(row),
    ],
    columns: [30, 16, 8, 8, 8, 10, 10, 10, 60, 50, 30].map((width) => ({ width })),
  };
};

/** Columns that say nothing of this figure are left out. */
const evidenceSheet = (metric: MetricId, { report, facts }: Of, say: Sayer): SheetOf => {
  const rows = evidenceOf(facts, metric);
  const all = evidenceColumns(report, say);
  const used = all.filter(({ cell }, i) => i === 0 || rows.some((row) => cell(row, metric) !== null));
  return {
    sheet: say.of(metrics[metric].name),
    data: [
      used.map(({ word }) => heading(say.word(word))),
      ...rows.map((row) => used.map(({ cell }) => cell(row, metric))),
    ],
    columns: used.map(({ width }) => ({ width })),
    stickyRowsCount: 1,
  };
};

/** `figure`: with the records of this one alone. */
export const quarterlySheets = (of: Of, figure: MetricId | undefined, say: Sayer): SheetOf[] => {
  const wanted = metricIds.filter((metric) => figure === undefined || metric === figure);
  return [figuresSheet(of, wanted, say), ...wanted.map((metric) => evidenceSheet(metric, of, say))];
};
