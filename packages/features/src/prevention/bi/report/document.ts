/** A dashboard's report on paper. */

import { minuteText } from '@perennial/messages/format/time';
import type { Locale } from '@perennial/messages/translate';
import type { Block, Cell, PrintedDocument, Section } from '@perennial/report-layout/page/model';
import { caveat, failure, summaryOf } from '@perennial/report-layout/page/sections';
import {
  type BiText,
  biMessages,
  chartTitle,
  figureNotes,
  filtersText,
  sumText,
  targetText,
  valueText,
} from '../messages.ts';
import { biLimits, type Chart, type DashboardReport, type Figure, meetsTarget, metricOf } from '../rules.ts';

const barsShown = 24;

export const notesOf = (t: BiText, figure: Figure): string[] => {
  const { apart } = metricOf(figure.metric);
  return [
    ...(apart && figure.apart !== undefined
      ? [t(`apart.${apart}`, { value: valueText(t, 'percent', figure.apart) })]
      : []),
    ...figureNotes(t, figure),
    ...(figure.groups.length > biLimits.reportGroups ? [t('cut', { n: biLimits.reportGroups })] : []),
    filtersText(t, figure.filters),
  ].filter(Boolean);
};

export const chartsOf = ({ charts, results }: DashboardReport): { chart: Chart; figure: Figure }[] =>
  charts.flatMap((chart, i) => {
    const figure = results.figures[i];
    return figure ? { chart, figure } : [];
  });

const valueCell = (t: BiText, { metric, target }: Figure, value: number | null): Cell => {
  const isMet = meetsTarget(metric, value, target);
  return {
    text: valueText(t, metricOf(metric).unit, value),
    ...(isMet !== undefined && { tone: isMet ? 'good' : 'bad' }),
  };
};

const blockOf = (t: BiText, { kind }: Chart, figure: Figure): Block => {
  const { metric, by, groups } = figure;
  const { unit } = metricOf(metric);
  if (kind !== 'table' && groups.length <= barsShown)
    return {
      kind: 'bars',
      caption: `${t(`${metric}.name`)}: ${valueText(t, unit, figure.value)}`,
      legend: [],
      bars: groups.map(({ label, value }) => ({
        label: label || t('noLabel'),
        parts: [Math.max(0, value ?? 0)],
        value: valueText(t, unit, value),
      })),
    };
  const cells = (one: Omit<Figure['groups'][number], 'label'>): Cell[] => [
    sumText(one.numerator),
    sumText(one.denominator),
    valueCell(t, figure, one.value),
  ];
  return {
    kind: 'table',
    columns: [
      { title: t(`by.${by}`) },
      ...[t(`${metric}.numerator`), t(`${metric}.denominator`), t('value')].map((title) => ({
        title,
        align: 'end' as const,
      })),
    ],
    rows: groups
      .slice(0, biLimits.reportGroups)
      .map((group) => [group.label || t('noLabel'), ...cells(group)]),
    total: [t('total'), ...cells(figure)],
  };
};

export const factsOf = (
  t: BiText,
  { siteName, timeZone, filters, results }: DashboardReport,
): [string, string][] => {
  const { from, to, at, mapping } = results;
  return [
    [t('site'), siteName],
    [t('period'), `${from} – ${to}`],
    [t('filters'), filtersText(t, filters) || '–'],
    [t('takenAt'), `${minuteText(at, timeZone)} ${timeZone}`],
    [t('mapping'), mapping ? `${mapping.id} v${mapping.version} · ${mapping.currency}` : '–'],
  ];
};

/** A figure that misses its target, or has no value to judge. */
const shortfallOf = (t: BiText, chart: Chart, figure: Figure): Cell | undefined => {
  const { metric, value, target } = figure;
  const text = `${chartTitle(t, chart)} · ${valueText(t, metricOf(metric).unit, value)}`;
  if (value === null) return { ...caveat(text), note: notesOf(t, figure).join(' · ') };
  if (meetsTarget(metric, value, target) !== false) return undefined;
  return { ...failure(text), note: `${t('target')} ${targetText(t, metricOf(metric), target)}` };
};

export const dashboardDocument = (report: DashboardReport, hash: string, lang: Locale): PrintedDocument => {
  const t = biMessages(lang);
  const charts = chartsOf(report);
  const numbers = charts.filter(({ chart }) => chart.kind === 'number');
  const overview: Block = {
    kind: 'table',
    columns: [
      { title: t('metric'), share: 38 },
      { title: t('value'), align: 'end' },
      { title: t('target'), align: 'end' },
      { title: t('note'), share: 34 },
    ],
    rows: charts.map(({ chart, figure }) => [
      chartTitle(t, chart),
      valueCell(t, figure, figure.value),
      targetText(t, metricOf(figure.metric), figure.target),
      notesOf(t, figure).join(' · '),
    ]),
  };
  const details = charts
    .filter(
      ({ chart, figure }) =>
        (chart.kind !== 'number' || numbers.length === charts.length) &&
        figure.groups.some(({ value }) => value !== null),
    )
    .map(
      ({ chart, figure }): Section => ({
        title: chartTitle(t, chart),
        lead: notesOf(t, figure).join(' · '),
        together: true,
        blocks: [blockOf(t, chart, figure)],
      }),
    );
  const definitions = [...new Map(charts.map(({ figure }) => [figure.metric, figure.version]))].map(
    ([metric, version]) => [`${t(`${metric}.name`)} (v${version})`, t(`${metric}.definition`)],
  );
  return {
    lang,
    kind: t('report'),
    no: report.no,
    title: report.name,
    summary: summaryOf(lang, {
      problems: charts.map(({ chart, figure }) => shortfallOf(t, chart, figure)),
    }),
    status: { text: report.siteName },
    facts: factsOf(t, report),
    figures: numbers.slice(0, 4).map(({ chart, figure }) => ({
      label: chartTitle(t, chart),
      value: valueText(t, metricOf(figure.metric).unit, figure.value),
    })),
    sections: [
      { title: t('overview'), blocks: [overview] },
      ...details,
      {
        title: t('definitions'),
        appendix: true,
        blocks: [
          {
            kind: 'table',
            columns: [{ title: t('metric'), share: 30 }, { title: t('definition') }],
            rows: definitions,
          },
        ],
      },
    ],
    proof: {
      title: t('proof'),
      lead: t('proof.lead'),
      hash,
      facts: [['SHA-256', { text: hash, code: true }]],
    },
    pages: t('pages').split('|'),
  };
};
