/** The figures of the dictionary, and the dictionary itself. */
import { metrics } from '@perennial/domain/metrics/dictionary';
import { metricIds } from '@perennial/domain/metrics/rules';
import type { Figure, QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Cell, Section } from '../document/model.ts';
import type { Formatter } from './format.ts';

/** The number itself, or why there is none. */
export const textOf = ({ metric, value, missing, currency }: Figure, fmt: Formatter): string => {
  if (value === null) return fmt.t(missing === 'not-measured' ? 'notMeasured' : 'noData');
  return fmt.value(metrics[metric].unit, value, currency);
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

export const measuresSection = ({ figures }: QuarterlyReport, fmt: Formatter): Section => ({
  title: fmt.t('metrics'),
  lead: fmt.t('metricsLead'),
  blocks: [
    {
      kind: 'table',
      columns: [
        { title: fmt.t('metric'), share: 36 },
        { title: fmt.t('value'), align: 'end', share: 28 },
        { title: fmt.t('basis'), align: 'end' },
      ],
      rows: figures.map((figure) => [
        fmt.localized(metrics[figure.metric].name),
        figure.value === null ? { text: textOf(figure, fmt), tone: 'open' } : textOf(figure, fmt),
        basisOf(figure, fmt),
      ]),
    },
  ],
});

export const dictionarySection = (_: QuarterlyReport, fmt: Formatter): Section => ({
  title: fmt.t('dictionary'),
  blocks: [
    {
      kind: 'table',
      columns: [
        { title: fmt.t('metric'), share: 18 },
        { title: fmt.t('definition'), share: 34 },
        { title: fmt.t('formula'), share: 32 },
        { title: fmt.t('source') },
      ],
      rows: metricIds.map((id) => {
        const { name, definition, formula, source } = metrics[id];
        return [name, definition, formula, source].map(fmt.localized);
      }),
    },
  ],
});
