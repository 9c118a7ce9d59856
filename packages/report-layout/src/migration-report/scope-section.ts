import { exclusionReason } from '@perennial/compose/migration-statement';
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import type { Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

/** What the signed plan excludes, and the code in the source that a migration does not move. */
export const scopeSections = ({ scope }: MigrationReport, fmt: Formatter): Section[] => {
  if (scope === undefined) return [];
  const rows = [
    ...scope.excluded,
    ...scope.notCarried.map((one) => ({ ...one, reason: fmt.t('notMigrated') })),
  ];
  const columns = [
    { title: fmt.t('objectKind'), share: 16 },
    { title: fmt.t('objectNames'), share: 52 },
    { title: fmt.t('reason') },
  ];
  return [
    {
      title: fmt.t('scope'),
      lead: fmt.t(scope.coverage?.limits.length ? 'scopeLeadLimited' : 'scopeLead'),
      blocks: [
        rows.length === 0
          ? { kind: 'text', text: fmt.t('nothingLeft') }
          : {
              kind: 'table',
              columns,
              rows: rows.map(({ kind, names, reason }) => [
                fmt.name('databaseObject', kind),
                { text: names.join(', ') || '–', code: true },
                exclusionReason(fmt.lang, kind, reason),
              ]),
            },
      ],
    },
  ];
};
