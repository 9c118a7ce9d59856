import { changeKinds, riskClasses } from '@perennial/domain/change/rules';
import type { changeBody } from '@perennial/domain/change/schema';
import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import type { Io } from '../../io.ts';
import { readerOf } from '../../output/reader.ts';
import { type BodyOption, bodyOptions } from '../body.ts';
import { groundOptions } from './ground.ts';
import { changeSheet } from './sheet.ts';

const options: readonly BodyOption<(typeof changeBody)['_input']>[] = [
  {
    to: 'kind',
    flags: '--kind <kind>',
    help: 'what is changed',
    choices: changeKinds.filter((kind) => kind !== 'upgrade'),
    required: true,
  },
  { to: 'risk', flags: '--risk <class>', help: 'who has to sign', choices: riskClasses, required: true },
  { to: 'title', flags: '--title <text>', help: 'one line', required: true },
  { to: 'reason', flags: '--reason <text>', help: 'why', required: true },
  { to: 'sites', flags: '--site <id>', help: 'may be repeated', repeat: true, required: true },
  { to: 'modules', flags: '--module <id>', help: 'may be repeated', repeat: true },
  { to: 'items', flags: '--item <id>', help: 'configuration item; may be repeated', repeat: true },
  { to: 'impact', flags: '--impact <text>', help: 'what users will notice', required: true },
  { to: 'rollbackPlan', flags: '--rollback-plan <text>', help: 'the way back', required: true },
  {
    to: 'repeatable',
    flags: '--repeatable',
    help: 'the signers agree to repeats, too: `change repeat`, signed by a lead alone',
  },
  ...groundOptions,
];

/** POST /v1/changes */
export const addChangeOpen = (change: Command, io: Io): void => {
  const command = change.command('open').description('enter a change before it is made');
  const body = bodyOptions(command, options, io.now);
  command.action(async () => {
    const flags = globalFlags(command);
    const answer = await call(io, flags, 'intake', { method: 'POST', path: '/v1/changes', json: body() });
    print(io, flags, answer, () => changeSheet(answer.json ?? null, readerOf(io, flags)));
  });
};
