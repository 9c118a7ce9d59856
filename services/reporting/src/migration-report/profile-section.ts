/** What the source was found to hold before anything was loaded. */
import type { MigrationReport, ProfiledColumn } from '@perennial/domain/migration/report/rules';
import type { Block, Cell, Section } from '../document/model.ts';
import type { Sayer } from './say.ts';

type Profile = NonNullable<MigrationReport['profile']>;

const tablesBlock = (profile: Profile, say: Sayer): Block => ({
  kind: 'table',
  columns: [
    { title: say.word('table'), share: 32 },
    ...(['rows', 'wouldReject', 'repeatedKeys', 'orphans'] as const).map(
      (word) => ({ title: say.word(word), align: 'end' }) as const,
    ),
  ],
  rows: profile.map(({ table, rows, rejected, repeatedKeys, orphans }) => [
    { text: table, code: true },
    ...[rows, rejected, repeatedKeys, orphans].map(say.count),
  ]),
});

/** A year has no thousands. */
const rangeOf = ({ range, type = '' }: ProfiledColumn, say: Sayer): string => {
  if (range === undefined) return '–';
  return range.map((bound) => (/date|time/i.test(type) ? `${bound}` : say.count(bound))).join(' – ');
};

const columnsBlock = (profile: Profile, say: Sayer): Block => ({
  kind: 'table',
  columns: [
    { title: say.word('column'), share: 24 },
    { title: say.word('type'), share: 18 },
    { title: say.word('nulls'), align: 'end', share: 11 },
    { title: say.word('empty'), align: 'end', share: 10 },
    { title: say.word('longest'), align: 'end', share: 8 },
    { title: say.word('range'), align: 'end', share: 16 },
    { title: say.word('faults'), align: 'end' },
  ],
  rows: profile.flatMap(({ table, columns }) =>
    columns.map((one): Cell[] => [
      { text: `${table}.${one.column}`, code: true },
      one.type ?? '–',
      ...[one.nulls, one.empty, one.longest].map(say.count),
      rangeOf(one, say),
      {
        text: `${say.count(one.undecodable)} / ${say.count(one.control)}`,
        ...(one.undecodable + one.control > 0 ? { tone: 'bad' as const } : {}),
      },
    ]),
  ),
});

/** None for a report that was sealed without it: it has to stay the same document. */
export const profileSections = ({ profile }: MigrationReport, say: Sayer): Section[] =>
  profile === undefined
    ? []
    : [
        {
          title: say.word('profile'),
          lead: say.word('profileLead'),
          blocks: [tablesBlock(profile, say), columnsBlock(profile, say)],
        },
      ];
