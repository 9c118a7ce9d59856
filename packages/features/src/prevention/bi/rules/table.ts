/** Figures as one flat table, for CSV files and for other BI tools. */
import { type ErpMetric, type Figure, type Measure, metricOf, type Results } from '../rules.ts';

export type ResultRow = Pick<Figure, 'metric' | 'version' | 'state' | 'skipped'> &
  Omit<Measure, 'apart'> &
  Record<'site' | 'from' | 'to' | 'by' | 'filters', string> & {
    unit: ErpMetric['unit'];
    group: string | null;
    apart: number | null;
    target: number | null;
  };

const columns = [
  'site',
  'from',
  'to',
  'metric',
  'version',
  'unit',
  'filters',
  'by',
  'group',
  'state',
  'value',
  'numerator',
  'denominator',
  'apart',
  'target',
  'skipped',
] as const satisfies (keyof ResultRow)[];

/** One row for each group, or for the total. A figure without groups still gets a row, which says why. */
export const resultRows = ({ site, from, to, figures }: Results, part: 'total' | 'groups'): ResultRow[] =>
  figures.flatMap((figure) => {
    const { metric, version, state, skipped, target = null } = figure;
    const filters = Object.entries(figure.filters)
      .map(([name, value]) => `${name}=${value}`)
      .join('; ');
    const by = part === 'total' ? part : figure.by;
    const parts =
      part === 'total' || figure.groups.length === 0 ? [{ ...figure, label: null }] : figure.groups;
    return parts.map(({ label: group, value, numerator, denominator, apart = null }) => ({
      site,
      from,
      to,
      metric,
      version,
      unit: metricOf(metric).unit,
      filters,
      by,
      group,
      state: group === null ? state : value === null ? 'noData' : 'ok',
      value,
      numerator,
      denominator,
      apart,
      target,
      skipped,
    }));
  });

export const resultCells = (rows: readonly ResultRow[]): string[][] => [
  columns,
  ...rows.map((row) => columns.map((column) => String(row[column] ?? ''))),
];
