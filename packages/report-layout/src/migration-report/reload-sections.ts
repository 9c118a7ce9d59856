/** The files that a run read, and how its load differs from the one that it replaced. */
import type { MigrationReport } from '@perennial/domain/delivery/migration/report/rules';
import { reloadMessages, replacedCounts } from '@perennial/messages/delivery/reload';
import type { Cell, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

export const sourceFileSections = ({ sourceFiles }: MigrationReport, fmt: Formatter): Section[] => {
  if (!sourceFiles) return [];
  const t = reloadMessages(fmt.lang);
  const columns = [
    { title: t('file'), share: 30 },
    { title: t('bytes'), align: 'end' as const, share: 15 },
    { title: 'SHA-256', share: 55 },
  ];
  const rows = sourceFiles.map(({ name, bytes, sha256 }): Cell[] => [
    name,
    fmt.count(bytes),
    { text: sha256, code: true },
  ]);
  return [{ title: t('files'), blocks: [{ kind: 'table', columns, rows }] }];
};

export const replacedSections = ({ replaces }: MigrationReport, fmt: Formatter): Section[] => {
  if (!replaces?.tables.length) return [];
  const t = reloadMessages(fmt.lang);
  const columns = [
    { title: t('table'), share: 40 },
    ...replacedCounts.map((name) => ({ title: t(name), align: 'end' as const, share: 15 })),
  ];
  const rows = replaces.tables.map((one) => [
    one.table,
    ...replacedCounts.map((name) => fmt.count(one[name])),
  ]);
  return [
    {
      title: t('changes'),
      lead: t('replaces', { no: replaces.no }),
      blocks: [{ kind: 'table', columns, rows }],
    },
  ];
};
