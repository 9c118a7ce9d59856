/** What the source was found to hold before anything was loaded. */
import type { MigrationReport, ProfiledColumn } from '@perennial/domain/delivery/migration/report/rules';
import type { Block, Cell, Section } from '../page/model.ts';
import type { Formatter } from './format.ts';

type Profile = NonNullable<MigrationReport['profile']>;

const tablesBlock = (profile: Profile, fmt: Formatter): Block => ({
  kind: 'table',
  columns: [
    { title: fmt.t('table'), share: 32 },
    ...(['rows', 'wouldReject', 'repeatedKeys', 'orphans'] as const).map(
      (code) => ({ title: fmt.t(code), align: 'end' }) as const,
    ),
  ],
  rows: profile.map(({ table, rows, rejected, repeatedKeys, orphans }) => [
    { text: table, code: true },
    ...[rows, rejected, repeatedKeys, orphans].map(fmt.count),
  ]),
});

/** A year has no thousands. */
const rangeOf = ({ range, type = '' }: ProfiledColumn, fmt: Formatter): string => {
  if (range === undefined) return '–';
  return range.map((bound) => (/date|time/i.test(type) ? `${bound}` : fmt.count(bound))).join(' – ');
};

const columnsBlock = (profile: Profile, fmt: Formatter): Block => ({
  kind: 'table',
  columns: [
    { title: fmt.t('column'), share: 24 },
    { title: fmt.t('type'), share: 18 },
    { title: fmt.t('nulls'), align: 'end', share: 11 },
    { title: fmt.t('empty'), align: 'end', share: 10 },
    { title: fmt.t('longest'), align: 'end', share: 8 },
    { title: fmt.t('range'), align: 'end', share: 16 },
    { title: fmt.t('faults'), align: 'end' },
  ],
  rows: profile.flatMap(({ table, columns }) =>
    columns.map((one): Cell[] => [
      { text: `${table}.${one.column}`, code: true },
      one.type ?? '–',
      ...[one.nulls, one.empty, one.longest].map(fmt.count),
      rangeOf(one, fmt),
      {
        text: `${fmt.count(one.undecodable)} / ${fmt.count(one.control)}`,
        ...(one.undecodable + one.control > 0 ? { tone: 'bad' as const } : {}),
      },
    ]),
  ),
});

/** None for a report that was sealed without it: it has to stay the same document. */
export const profileSections = ({ profile }: MigrationReport, fmt: Formatter): Section[] =>
  profile === undefined
    ? []
    : [
        {
          title: fmt.t('profile'),
          lead: fmt.t('profileLead'),
          blocks: [tablesBlock(profile, fmt), columnsBlock(profile, fmt)],
        },
      ];
