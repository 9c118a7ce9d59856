/** How many values were changed on their way, and how many only remarked on: what nobody sees in the rows themselves. */
import type { MigrationReport } from '@perennial/domain/migration/report/rules';
import type { Section } from '../document/model.ts';
import type { Sayer } from './say.ts';

/** None for a report that was sealed without these figures: it has to stay the same document. */
export const ruleSections = ({ rules }: MigrationReport, say: Sayer): Section[] => {
  if (rules === undefined) return [];
  const figures = (['fixed', 'warned', 'rejectedValues'] as const).map(
    (word) => ({ title: say.word(word), align: 'end' }) as const,
  );
  return [
    {
      title: say.word('ruleCounts'),
      lead: say.word('ruleCountsLead'),
      blocks: [
        rules.length === 0
          ? { kind: 'text', text: say.word('noRuleCounts') }
          : {
              kind: 'table',
              columns: [
                { title: say.word('table'), share: 20 },
                { title: say.word('rule'), share: 26 },
                { title: say.word('column'), share: 20 },
                ...figures,
              ],
              rows: rules.map(({ table, rule, column, fixed, warned, rejected }) => [
                { text: table, code: true },
                { text: rule, code: true },
                column === '' ? say.word('wholeRow') : { text: column, code: true },
                ...[fixed, warned, rejected].map(say.count),
              ]),
            },
      ],
    },
  ];
};
