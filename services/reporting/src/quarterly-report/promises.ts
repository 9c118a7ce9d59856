/** What was promised, and what became of it. */
import { keptBy, type QuarterlyReport } from '@perennial/domain/quarterly-report/rules';
import type { Block, Section } from '../document/model.ts';
import { tableOr } from './blocks.ts';
import type { Sayer } from './say.ts';

/** Promises by month, module and group; the table above has the levels. */
const cuts = ({ kept }: QuarterlyReport, say: Sayer): Block[] =>
  keptBy
    .filter((by) => by !== 'level')
    .flatMap((by): Block[] => {
      const rows = kept?.[by] ?? [];
      if (rows.length === 0) return [];
      return [
        {
          kind: 'bars',
          caption: say.word(`keptBy.${by}`),
          legend: [say.word('met'), say.word('breached')],
          bars: rows.map(({ key, due, met, pct }) => ({
            label: key === '' ? say.word('noGroup') : say.name(by, key),
            parts: [met, due - met],
            value: `${pct === null ? '–' : say.percent(pct)} (${met}/${due})`,
          })),
        },
      ];
    });

export const attainmentSection = (report: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('attainment'),
  blocks: [
    tableOr(say.word('noPromises'), {
      columns: [
        { title: say.word('level'), share: 12 },
        { title: say.word('promise'), share: 28 },
        ...(['due', 'met', 'breached', 'rate'] as const).map(
          (word) => ({ title: say.word(word), align: 'end' }) as const,
        ),
      ],
      rows: report.attainment.map(({ level, clock, due, met, breached, pct }) => [
        level,
        say.clock(clock),
        ...[due, met, breached].map(say.count),
        pct === null ? say.word('nothingDue') : say.percent(pct),
      ]),
    }),
    ...cuts(report, say),
  ],
});

export const breachesSection = ({ breaches }: QuarterlyReport, say: Sayer): Section => ({
  title: say.word('breaches'),
  blocks: [
    tableOr(say.word('noBreaches'), {
      columns: (['ticket', 'level', 'module', 'promise', 'dueAt', 'overrun'] as const).map((word) => ({
        title: say.word(word),
      })),
      rows: breaches.map(({ ticket, level, module, clock, dueAt, overrunMs }) => [
        ticket,
        level,
        say.name('module', module),
        say.clock(clock),
        dueAt === null ? '–' : say.at(dueAt),
        say.span(overrunMs),
      ]),
    }),
  ],
});
