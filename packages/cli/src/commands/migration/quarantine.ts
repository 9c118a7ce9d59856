import { heldRowStates } from '@perennial/domain/migration/row/rules';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import { CliFailure, exitCode, usage } from '../../failure.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { listAt, textAt } from '../../json.ts';
import { heldTable, rejectionLine } from '../../output/migration.ts';
import { langOf, printPage } from '../../output/page.ts';
import { readerOf } from '../../output/reader.ts';
import { say } from '../../output/words.ts';
import { addReason, reasonFor } from '../../reason.ts';
import { wholeNumber } from '../read.ts';
import { rowOf } from './held-rows.ts';
import { addSettleRows } from './settle-rows.ts';

type Query = {
  table?: string;
  rule?: string;
  state?: string;
  rehearsal?: number;
  limit?: number;
  cursor?: string;
};

type Values = Record<string, string | null>;

const setting = (text: string, before: Values): Values => {
  const end = text.indexOf('=');
  if (end < 1) throw new InvalidArgumentError('Write COLUMN=VALUE.');
  return { ...before, [text.slice(0, end)]: text.slice(end + 1) };
};

/** GET /v1/migrations/{no}/quarantine */
const addList = (quarantine: Command, io: Io): void => {
  const command = quarantine
    .command('list')
    .description('rows that are held back, with rule and values')
    .argument('<no>', 'e.g. M-1001')
    .option('--table <name>', 'as the plan names it')
    .option('--rule <id>', 'held back by this rule')
    .addOption(new Option('--state <state>', 'state').choices(heldRowStates))
    .option('--rehearsal <number>', 'unless given the load, and before it the last rehearsal', wholeNumber)
    .option('--limit <n>', 'rows per page', wholeNumber)
    .option('--cursor <cursor>', 'next page, as the page before says');
  command.action(async (no: string, query: Query) => {
    const flags = globalFlags(command);
    const of = { method: 'GET', path: path('v1', 'migrations', no, 'quarantine'), query } as const;
    const answer = await call(io, flags, 'intake', of);
    const reader = readerOf(io, flags);
    printPage(io, flags, answer, (items) => heldTable(items, reader));
    const [, rehearsal] = /^rehearsal-(\d+)$/.exec(textAt(answer.json, 'load')) ?? [];
    // Beside the rows, which may go into a pipe.
    if (rehearsal !== undefined && !flags.json)
      io.err(`${say(reader.lang, 'ofRehearsal')} ${rehearsal}: ${say(reader.lang, 'mendRules')}\n`);
  });
};

/** POST /v1/migrations/{no}/quarantine/fix */
const addFix = (quarantine: Command, io: Io): void => {
  const command = quarantine
    .command('fix')
    .description('correct values of one row and write it; no other row is touched')
    .argument('<no>', 'e.g. M-1001')
    .argument('<row>', 'as `quarantine list` shows it: items/3/17')
    .option('--set <column=value>', 'a corrected value by the source’s column; may be repeated', setting, {})
    .option('--null <column...>', 'columns that hold nothing', []);
  addReason(command);
  type Typed = { set: Values; null: string[]; reason?: string };
  command.action(async (no: string, name: string, { set, null: empty, reason }: Typed) => {
    const values: Values = { ...set, ...Object.fromEntries(empty.map((column) => [column, null])) };
    if (Object.keys(values).length === 0)
      throw usage('say what is corrected: --set COLUMN=VALUE or --null COLUMN');
    const row = rowOf(name);
    const flags = globalFlags(command);
    const json = { row, values, reason: await reasonFor(io, flags, command, reason) };
    const of = { method: 'POST', path: path('v1', 'migrations', no, 'quarantine', 'fix'), json } as const;
    const answer = await call(io, flags, 'intake', of);
    const rejections = listAt(answer.json, 'rejections').map(
      (one) => `  ${textAt(one, 'rule')} ${rejectionLine(one, langOf(io, flags))}`,
    );
    print(io, flags, answer, () => [`${name}: ${textAt(answer.json, 'kind')}`, ...rejections].join('\n'));
    if (textAt(answer.json, 'kind') !== 'fixed')
      throw new CliFailure(exitCode.other, [`${name} is still held back`]);
  });
};

export const addQuarantine = (migrate: Command, io: Io): void => {
  const quarantine = migrate.command('quarantine').description('rows that were not written, and why');
  for (const add of [addList, addFix, addSettleRows]) add(quarantine, io);
};
