/** The figures of the dictionary, and the dictionary itself. */
import { metrics } from '@perennial/domain/metrics/dictionary';
import { metricIds } from '@perennial/domain/metrics/rules';
import type { Figure, QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Cell, Section } from '../document/model.ts';
import type { Sayer } from './say.ts';

/** The number itself, or why there is none. */
export const textOf = ({ metric, value, missing, currency }: Figure, say: Sayer): string => {
  if (value === null) return say.word(missing === 'not-measured' ? 'notMeasured' : 'nothingDue');
  return say.value(metrics[metric].unit, value, currency);
};

const basisOf = ({ of, spread, evidence }: Figure, say: Sayer): Cell => {
  if (of) return `${say.count(of.part)} / ${say.count(of.whole)}`;
  if (spread?.median === null || spread?.p90 === null) return '–';
  if (spread)
    return {
      text: `${say.word('median')} ${say.span(spread.median)}`,
      note: `${say.word('p90')} ${say.span(spread.p90)}`,
    };
  return evidence.length === 0 ? '–' : say.count(evidence.length);
};

export const measuresSection = ({ figures }: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('measures'),
  lead: say.word('measuresLead'),
  blocks: [
    {
      kind: 'table',
      columns: [
        { title: say.word('measure'), share: 36 },
        { title: say.word('value'), align: 'end', share: 28 },
        { title: say.word('basis'), align: 'end' },
      ],
      rows: figures.map((figure) => [
        say.of(metrics[figure.metric].name),
        figure.value === null ? { text: textOf(figure, say), tone: 'open' } : textOf(figure, say),
        basisOf(figure, say),
      ]),
    },
  ],
});

export const dictionarySection = (_: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('dictionary'),
  blocks: [
    {
      kind: 'table',
      columns: [
        { title: say.word('measure'), share: 18 },
        { title: say.word('definition'), share: 34 },
        { title: say.word('formula'), share: 32 },
        { title: say.word('source') },
      ],
      rows: metricIds.map((id) => {
        const { name, definition, formula, source } = metrics[id];
        return [name, definition, formula, source].map(say.of);
      }),
    },
  ],
});
