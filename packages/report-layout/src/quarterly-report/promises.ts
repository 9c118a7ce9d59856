/** What was promised, and what became of it. */
import { levelsWithNothingDue } from '@perennial/domain/contracts/attainment/idle-levels';
import { keptBy, type QuarterlyReport } from '@perennial/domain/contracts/quarterly-report/rules';
import type { Block, Section } from '../page/model.ts';
import { tableOr } from '../page/sections.ts';
import type { Formatter } from './format.ts';

/** Promises by month, module and group; the table above has the levels. */
const cuts = ({ kept }: Pick<QuarterlyReport, 'kept'>, fmt: Formatter): Block[] =>
  keptBy
    .filter((by) => by !== 'level')
    .flatMap((by): Block[] => {
      const rows = kept?.[by] ?? [];
      if (rows.length === 0) return [];
      return [
        {
          kind: 'bars',
          caption: fmt.t(`attainmentBy.${by}`),
          legend: [fmt.t('met'), fmt.t('breached')],
          bars: rows.map(({ key, due, met, pct }) => ({
            label: key === '' ? fmt.t('noGroup') : fmt.name(by, key),
            parts: [met, due - met],
            value: `${pct === null ? '–' : fmt.attainment(pct)} (${met}/${due})`,
          })),
        },
      ];
    });

export const attainmentSection = (
  report: Pick<QuarterlyReport, 'attainment' | 'kept' | 'unmeasured'>,
  fmt: Formatter,
): Section => ({
  title: fmt.t('attainment'),
  blocks: [
    tableOr(fmt.none(fmt.t('noTargets')), {
      columns: [
        { title: fmt.t('level'), share: 12 },
        { title: fmt.t('slaTarget'), share: 28 },
        ...(['due', 'met', 'breached', 'rate'] as const).map(
          (code) => ({ title: fmt.t(code), align: 'end' }) as const,
        ),
      ],
      rows:
        report.attainment.length === 0
          ? []
          : [
              ...report.attainment.map(({ level, clock, due, met, breached, pct }) => [
                level,
                fmt.clock(clock),
                ...[due, met, breached].map(fmt.count),
                pct === null ? fmt.none(fmt.t('nothingDue')) : fmt.attainment(pct),
              ]),
              ...(report.unmeasured?.coverage ? [] : levelsWithNothingDue(report.attainment)).map((level) => [
                level,
                fmt.none(fmt.t('nothingDue')),
                '0',
                '0',
                '0',
                '–',
              ]),
            ],
    }),
    ...cuts(report, fmt),
  ],
});

export const breachesSection = ({ breaches }: QuarterlyReport, fmt: Formatter): Section => ({
  title: fmt.t('breaches'),
  appendix: true,
  blocks: [
    tableOr(fmt.none(fmt.t('noBreaches')), {
      columns: (['ticket', 'level', 'module', 'slaTarget', 'dueAt', 'overrun'] as const).map((code) => ({
        title: fmt.t(code),
      })),
      rows: breaches.map(({ ticket, level, module, clock, dueAt, overrunMs }) => [
        ticket,
        level,
        fmt.name('module', module),
        fmt.clock(clock),
        dueAt === null ? '–' : fmt.at(dueAt),
        fmt.span(overrunMs),
      ]),
    }),
  ],
});
