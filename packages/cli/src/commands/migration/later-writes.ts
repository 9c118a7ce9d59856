/** Post-cutover writes: rows that users wrote in the new system and that the old one lacks. */

import type { AddCommands } from '@perennial/cli-kit/cli';
import { writeOut } from '@perennial/cli-kit/files/write';
import { allPages } from '@perennial/cli-kit/http/api';
import { named, t } from '@perennial/cli-kit/language';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { formatTime } from '@perennial/cli-kit/output/format';
import { heading, table } from '@perennial/cli-kit/output/table';
import type { LaterWrite } from '@perennial/client/client';
import { laterWriteStates } from '@perennial/domain/delivery/migration/back/rules';
import { rejectionText } from './quarantine.ts';

const changeText = ({ row, key }: LaterWrite): string => {
  if (row !== null) return t('migration.rowWritten');
  return t(Object.keys(key).length === 0 ? 'migration.tableTruncated' : 'migration.rowDeleted');
};

const columns = ['table', 'state', 'change', 'time', 'reason'] as const;

const rowOf = (write: LaterWrite): Record<(typeof columns)[number], string> => ({
  table: write.table,
  state: named('postCutoverWrite', write.state),
  change: changeText(write),
  time: formatTime(write.notedAt),
  reason:
    write.state === 'listed' ? t('migration.notReplicated') : write.reasons.map(rejectionText).join('; '),
});

/** The key may wrap: a row without one is identified by all its values. */
const writesTable = (writes: LaterWrite[]): string =>
  table(
    writes.map((write) => ({
      key: Object.entries(write.key)
        .map(([column, value]) => `${column}=${value ?? ''}`)
        .join(' '),
      ...rowOf(write),
    })),
    ['time'],
  );

/** Adds a column for each of the tables' own. A deleted row has only its key. */
const csvOf = async (writes: LaterWrite[]): Promise<string> => {
  const { stringify } = await import('csv-stringify/sync');
  const valuesOf = ({ row, key }: LaterWrite) => new Map(Object.entries(row ?? key));
  const names = [...new Set(writes.flatMap((write) => [...valuesOf(write).keys()]))];
  const rows = writes.map((write) => {
    const values = valuesOf(write);
    return [...Object.values(rowOf(write)), ...names.map((name) => values.get(name) ?? '')];
  });
  return stringify([[...columns.map(heading), ...names], ...rows], { bom: true, escape_formulas: true });
};

export const addLaterWrites: AddCommands = (migrate, cli) => {
  pagedCommand(migrate, 'later-writes')
    .argument('<no>')
    .option('--table <name>')
    .addOption(choice('--state <state>', laterWriteStates))
    .option('--csv <file>')
    .action(async (no, { csv, ...query }) => {
      const page = (paging = {}) =>
        cli.intake.get('/v1/migrations/{no}/later-writes', { no, query: { ...query, ...paging } });
      if (csv === undefined) return cli.printPage(page(), writesTable);
      await writeOut(
        cli,
        csv,
        await csvOf(await allPages((cursor) => page({ limit: 500, cursor }), query.cursor)),
      );
    });
};
