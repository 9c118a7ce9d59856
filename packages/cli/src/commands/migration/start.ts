import { randomUUID } from 'node:crypto';
import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import { usage } from '../../failure.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { runSheet } from '../../output/migration.ts';
import { langOf } from '../../output/page.ts';
import { readerOf } from '../../output/reader.ts';
import { say } from '../../output/words.ts';
import { migrationPlans } from './check.ts';

const isNumber = (text: string): boolean => /^M-\d+$/.test(text);

/** POST /v1/migrations/{no}/start */
export const addMigrateStart = (migrate: Command, io: Io): void => {
  const command = migrate
    .command('start')
    .description('open a run by a plan and begin it; or begin one that was opened')
    .argument('<plan>', 'a .yaml, .yml or .json file, or the number of a run: M-1001')
    .option('--ticket <no>', 'the service request that ordered it and draws on the contract instead')
    .option('--open-only', 'leave the beginning to somebody else');
  command.action(async (what: string, { openOnly, ticket }: { openOnly?: boolean; ticket?: string }) => {
    if (ticket !== undefined && isNumber(what))
      throw usage('--ticket goes with a plan file, not with a run that is already open');
    // One key for both requests: repeated after an outage, neither happens twice.
    const flags = { idempotencyKey: randomUUID(), ...globalFlags(command) };
    const no = isNumber(what)
      ? what
      : await migrationPlans.openRun(io, flags, what, ticket === undefined ? undefined : { ticket });
    const of = { path: path('v1', 'migrations', no, ...(openOnly ? [] : ['start'])) };
    const request = openOnly
      ? ({ method: 'GET', ...of } as const)
      : ({ method: 'POST', ...of, json: {} } as const);
    const answer = await call(io, flags, 'intake', request);
    print(io, flags, answer, () => runSheet(answer.json ?? null, readerOf(io, flags)));
    if (!openOnly && !flags.json)
      io.err(`${say(langOf(io, flags), 'follow')}: perennial migrate watch ${no}\n`);
  });
};
