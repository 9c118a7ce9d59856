import type { MigrationCommandName } from '@perennial/domain/migration/run/commands/rules';
import type { Command } from 'commander';
import { call, type GlobalFlags, globalFlags, print } from '../../call.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { runSheet } from '../../output/migration.ts';
import { readerOf } from '../../output/reader.ts';
import { addReason, reasonFor } from '../../reason.ts';
import { addCausedBy } from '../caused-by.ts';
import { wholeNumber } from '../read.ts';

type Typed = {
  reason?: string;
  note?: string;
  table?: string;
  finding?: string;
  approval?: string;
  done?: string[];
  lanes?: number;
  rowsPerSecond?: number;
  off?: true;
};
type Step = { help: string; why?: true; options?: (command: Command) => unknown };

const table = (command: Command) => command.option('--table <name>', 'as the plan names it');
const note = (command: Command) => command.option('--note <text>', 'a word on it');

const wayBack = `
Rows written in the new system go into the old one first. Only when both are found to be the same is anybody sent
back; whatever goes wrong before that calls it off, and the new system stays in service. Rows the old system does not
take are named by table: accept that by signature, and call again. Once the reverse window has closed, a second
approval is asked for. Follow it with \`perennial migrate watch NO\`.`;

/** `start` takes a plan as well, `edit-plan` a file, and `retry` is several: they stand for themselves. */
const steps: Record<Exclude<MigrationCommandName, 'start' | 'edit-plan' | 'retry'>, Step> = {
  'pause': { help: 'begin no new step; copies under way stop within half a minute', why: true },
  'resume': { help: 'go on', options: note },
  'throttle': {
    help: 'limit the copy while it is under way, or let it go on as planned',
    options: (c) =>
      note(c)
        .option('--lanes <n>', 'at work at once, over all tables', wholeNumber)
        .option('--rows-per-second <n>', 'read by all lanes together', wholeNumber)
        .option('--off', 'as the plan says again'),
  },
  'abort': { help: 'before the flip: undo everything and end', why: true },
  'accept-risk': {
    help: 'accept one finding: asks for the signatures that the plan wants; given again once it is signed, it counts',
    options: (c) =>
      table(c)
        .requiredOption('--finding <id>', 'as `migrate show` lists it')
        .option('--approval <no>', 'one that was asked for elsewhere'),
  },
  'cutover': {
    help: 'begin the countdown to the cut-over',
    options: (c) => c.option('--done <id...>', 'items of the checklist that are done, each by its id', []),
  },
  'rollback': {
    help: 'after the flip: go back, with what was written since',
    why: true,
    options: (c) => addCausedBy(c).addHelpText('after', wayBack),
  },
  'finish-hypercare': { help: 'end the run well', options: note },
  'add-issue': { help: 'note a ticket that belongs to the run' },
};

const bodyOf = async (
  io: Io,
  flags: GlobalFlags,
  command: Command,
  { why }: Step,
  { done, reason, ...typed }: Typed,
): Promise<object> => ({
  ...typed,
  ...(done === undefined ? {} : { checklist: done }),
  ...(why ? { reason: await reasonFor(io, flags, command, reason) } : {}),
});

/** POST /v1/migrations/{no}/{command} */
export const addMigrateSteps = (migrate: Command, io: Io): void => {
  for (const [name, step] of Object.entries(steps)) {
    const command = migrate.command(name).description(step.help).argument('<no>', 'e.g. M-1001');
    if (name === 'add-issue') command.argument('<ticket>', 'e.g. T-1042');
    if (step.why) addReason(command);
    step.options?.(command);
    command.action(async (no: string, ...rest: unknown[]) => {
      const flags = globalFlags(command);
      const [ticket] = rest;
      const json = {
        ...(await bodyOf(io, flags, command, step, command.opts<Typed>())),
        ...(typeof ticket === 'string' ? { ticket } : {}),
      };
      const request = { method: 'POST', path: path('v1', 'migrations', no, name), json } as const;
      const answer = await call(io, flags, 'intake', request);
      print(io, flags, answer, () => runSheet(answer.json ?? null, readerOf(io, flags)));
    });
  }
};
