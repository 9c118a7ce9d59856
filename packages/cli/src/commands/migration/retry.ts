import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import type { Answer } from '../../http/send.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { at, listAt, textAt } from '../../json.ts';
import { runSheet } from '../../output/migration.ts';
import { readerOf } from '../../output/reader.ts';

type Typed = { table?: string; note?: string };

/** POST /v1/migrations/{no}/retry, once for each table that is in the way. */
export const addMigrateRetry = (migrate: Command, io: Io): void => {
  const command = migrate
    .command('retry')
    .description('take up again whatever stands in the way, or one table of it')
    .argument('<no>', 'e.g. M-1001')
    .option('--table <name>', 'this one alone, as the plan names it')
    .option('--note <text>', 'a word on it');
  command.action(async (no: string, { table, note }: Typed) => {
    const flags = globalFlags(command);
    const retry = (of: string | undefined, own = flags): Promise<Answer> => {
      const json = { ...(of ? { table: of } : {}), ...(note === undefined ? {} : { note }) };
      return call(io, own, 'intake', { method: 'POST', path: path('v1', 'migrations', no, 'retry'), json });
    };
    const inTheWay = async (): Promise<string[]> => {
      const run = await call(io, flags, 'intake', { method: 'GET', path: path('v1', 'migrations', no) });
      return [...new Set(listAt(run.json, 'blockers').map((one) => textAt(one, 'table')))];
    };
    const [first, ...more] = table === undefined ? await inTheWay() : [table];
    let answer = await retry(first);
    // A key that was given stands for one request.
    const { idempotencyKey: _, ...own } = flags;
    for (const one of more) {
      // A check of all tables loses all of its blockers with the first retry.
      const left = at(answer.json, 'blockers');
      if (Array.isArray(left) && left.every((blocker) => textAt(blocker, 'table') !== one)) continue;
      answer = await retry(one, own);
    }
    print(io, flags, answer, () => runSheet(answer.json ?? null, readerOf(io, flags)));
  });
};
