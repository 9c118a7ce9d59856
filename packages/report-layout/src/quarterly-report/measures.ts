/** The figures of the dictionary, and the dictionary itself. */

import { ticketFigureText } from '@perennial/compose/coverage';
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { metricIds } from '@perennial/domain/contracts/metrics/rules';
import { arrows, trendOf } from '@perennial/domain/contracts/metrics/trend';
import { informativeFigures } from '@perennial/domain/contracts/quarterly-report/measured';
import type { Figure, QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import { highlightMessages } from '@perennial/messages/contracts/highlights';
import type { Block, Cell, Section } from '../page/model.ts';
import type { EarlierPeriod } from './earlier.ts';
import type { Formatter } from './format.ts';

/** The number itself, or why there is none. */
export const textOf = ({ metric, value, missing, currency, coverage }: Figure, fmt: Formatter): string => {
  if (value === null && coverage) return fmt.t('noRecords');
  if (value === null) return fmt.t(missing === 'not-measured' ? 'notMeasured' : 'noData');
  const { unit } = metrics[metric];
  return ticketFigureText(fmt.value(unit, value, currency), { value, coverage }, unit, fmt.lang);
};

const basisOf = ({ of, spread, evidence }: Figure, fmt: Formatter): Cell => {
  if (of) return `${fmt.count(of.part)} / ${fmt.count(of.whole)}`;
  if (spread?.median === null || spread?.p90 === null) return '–';
  if (spread)
    return {
      text: `${fmt.t('median')} ${fmt.span(spread.median)}`,
      note: `${fmt.t('p90')} ${fmt.span(spread.p90)}`,
    };
  return evidence.length === 0 ? '–' : fmt.count(evidence.length);
};

const comparison = (
  figure: Figure,
  { figures }: EarlierPeriod,
  fmt: Formatter,
): [previous: Cell, trend: Cell] => {
  const before = figures.find(({ metric }) => metric === figure.metric);
  if (!before || before.value === null) return ['–', '–'];
  const previous = fmt.value(metrics[figure.metric].unit, before.value, before.currency);
  const trend = trendOf(figure, before);
  if (!trend) return [previous, '–'];
  const text = `${arrows[trend.direction]} ${fmt.t(`trend.${trend.verdict ?? trend.direction}`)}`;
  return [previous, trend.verdict ? { text, tone: trend.verdict === 'better' ? 'good' : 'bad' } : text];
};

/** What a table of metrics covers, where that is not all the work or not the contract's terms. */
export const scopeNotes = (
  { contract, workDone, unmeasured }: Pick<QuarterlyReport, 'contract' | 'workDone' | 'unmeasured'>,
  { lang }: Formatter,
): Block[] => {
  const h = highlightMessages(lang);
  const notes = [
    unmeasured &&
      (unmeasured.coverage || workDone?.imported) &&
      h('measuredOnly', { date: unmeasured.recordsFrom }),
    !isEntered(contract, 'sla') && h('ownTargetsNote'),
  ];
  return notes.flatMap((text) => (text ? { kind: 'text', text } : []));
};

export const measuresSection = (
  report: QuarterlyReport,
  fmt: Formatter,
  previous?: EarlierPeriod,
): Section => ({
  title: fmt.t('metrics'),
  lead: previous
    ? fmt.t('metricsLeadCompared', { lead: fmt.t('metricsLead'), period: fmt.period(previous.period) })
    : fmt.t('metricsLead'),
  blocks:
    informativeFigures(report.figures).length === 0
      ? []
      : [
          ...scopeNotes(report, fmt),
          {
            kind: 'table',
            columns: [
              { title: fmt.t('metric'), share: 26 },
              { title: fmt.t('value'), align: 'end' },
              ...(previous
                ? [{ title: fmt.period(previous.period), align: 'end' } as const, { title: fmt.t('trend') }]
                : []),
              { title: fmt.t('basis'), align: 'end' },
            ],
            rows: informativeFigures(report.figures).map((figure) => [
              fmt.localized(metrics[figure.metric].name),
              figure.value === null ? { text: textOf(figure, fmt), tone: 'open' } : textOf(figure, fmt),
              ...(previous ? comparison(figure, previous, fmt) : []),
              basisOf(figure, fmt),
            ]),
          },
        ],
});

export const dictionarySection = ({ figures }: QuarterlyReport, fmt: Formatter): Section => ({
  title: fmt.t('dictionary'),
  appendix: true,
  blocks:
    informativeFigures(figures).length === 0
      ? []
      : [
          {
            kind: 'table',
            columns: [
              { title: fmt.t('metric'), share: 18 },
              { title: fmt.t('definition'), share: 34 },
              { title: fmt.t('formula'), share: 32 },
              { title: fmt.t('source') },
            ],
            rows: metricIds
              .filter((id) =>
                figures.every((one) => one.metric !== id || informativeFigures(figures).includes(one)),
              )
              .map((id) => {
                const { name, definition, formula, source } = metrics[id];
                return [name, definition, formula, source].map(fmt.localized);
              }),
          },
        ],
});
