import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { runSheet } from '../../output/migration.ts';
import { readerOf } from '../../output/reader.ts';
import { ruleCountsSheet } from '../../output/rule-counts.ts';

/** GET /v1/migrations/{no} */
export const addMigrateShow = (migrate: Command, io: Io): void => {
  const command = migrate
    .command('show')
    .description('one run: phase, tables, what stands in the way, what the rules did to the values')
    .argument('<no>', 'e.g. M-1001')
    .option('--all-tables', 'list every table; by default at most 50, those that need attention first');
  command.action(async (no: string, { allTables }: { allTables?: boolean }) => {
    const flags = globalFlags(command);
    const answer = await call(io, flags, 'intake', { method: 'GET', path: path('v1', 'migrations', no) });
    const [run, reader] = [answer.json ?? null, readerOf(io, flags)];
    print(io, flags, answer, () =>
      [runSheet(run, reader, allTables), ruleCountsSheet(run, reader)].filter(Boolean).join('\n\n'),
    );
  });
};
