/** How many values were changed on their way, and how many only remarked on: what nobody sees in the rows themselves. */

import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import type { Section } from '../page/model.ts';
import { emptyText } from '../page/sections.ts';
import type { Formatter } from './format.ts';

/** None for a report that was sealed without these figures: it has to stay the same document. */
export const ruleSections = ({ rules }: MigrationReport, fmt: Formatter): Section[] => {
  if (rules === undefined) return [];
  const figures = (['fixed', 'warned', 'rejectedValues'] as const).map(
    (code) => ({ title: fmt.t(code), align: 'end' }) as const,
  );
  return [
    {
      title: fmt.t('ruleCounts'),
      lead: fmt.t('ruleCountsLead'),
      blocks: [
        rules.length === 0
          ? emptyText(fmt.t('noRuleCounts'))
          : {
              kind: 'table',
              columns: [
                { title: fmt.t('table'), share: 20 },
                { title: fmt.t('rule'), share: 26 },
                { title: fmt.t('column'), share: 20 },
                ...figures,
              ],
              rows: rules.map(({ table, rule, column, fixed, warned, rejected }) => [
                { text: table, code: true },
                { text: rule, code: true },
                column === '' ? fmt.t('wholeRow') : { text: column, code: true },
                ...[fixed, warned, rejected].map(fmt.count),
              ]),
            },
      ],
    },
  ];
};
