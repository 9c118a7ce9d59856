import type { Caveats } from '@perennial/domain/delivery/migration/coverage/rules';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { evidenceIn } from '@perennial/messages/message';
import { findingIn } from '@perennial/messages/stored/finding';
import type { Block, Cell, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

const figures = ['total', 'compared', 'derived', 'excluded', 'unverified'] as const;

/** For the first page, so that nobody takes a limited proof for a whole one. */
export const coverageFacts = ({ scope }: MigrationReport, fmt: Formatter): [string, Cell][] => {
  const count = scope?.coverage?.limits.length ?? 0;
  return count === 0
    ? []
    : [[fmt.t('coverage'), { text: fmt.t('coverage.limited', { count }), tone: 'open' }]];
};

export const coverageSections = ({ scope }: MigrationReport, fmt: Formatter): Section[] => {
  if (scope?.coverage === undefined) return [];
  const { counts, limits, notices } = scope.coverage;
  const part = (text: string, caveats: Caveats['limits']): Block[] =>
    caveats.length === 0
      ? []
      : [
          { kind: 'heading', text },
          ...caveats.map(
            (caveat): Block => ({ kind: 'text', text: findingIn(fmt.lang, evidenceIn(caveat)) }),
          ),
        ];
  const table: Block = {
    kind: 'table',
    columns: [
      { title: fmt.t('objectKind'), share: 28 },
      ...figures.map((name) => ({ title: fmt.t(`coverage.${name}`), align: 'end' as const })),
    ],
    rows: counts.map((count) => [
      fmt.name('databaseObject', count.kind),
      ...figures.map((name) => fmt.count(count[name] ?? 0)),
    ]),
  };
  const blocks = [
    table,
    ...part(fmt.t('coverage.limits'), limits),
    ...part(fmt.t('coverage.notices'), notices),
  ];
  return [{ title: fmt.t('coverage'), lead: fmt.t('coverage.lead'), blocks }];
};
