import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import { CliFailure, exitCode } from '../../failure.ts';
import type { Io } from '../../io.ts';
import { numberAt } from '../../json.ts';
import { langOf } from '../../output/page.ts';
import { say } from '../../output/words.ts';
import { wantsReason } from '../../reason.ts';
import { type BodyOption, bodyOptions } from '../body.ts';

type NewPerson = { name: string; contacts: { email: string }; customer?: string; locale?: string };

const options: readonly BodyOption<NewPerson>[] = [
  { to: 'name', flags: '--name <name>', help: "the person's name", required: true },
  { to: 'contacts.email', flags: '--email <address>', help: 'email address', required: true },
  { to: 'customer', flags: '--customer <id>', help: "for a customer's employee" },
  { to: 'locale', flags: '--locale <locale>', help: 'language of emails', choices: ['zh-CN', 'en'] },
];

/** PUT /v1/registers/people. It sends no reason, so the API refuses to overwrite an existing person. */
export const addUserAdd = (user: Command, io: Io): void => {
  const command = user
    .command('add')
    .description('add a person, who can then be invited')
    .argument('<person>', 'a new id, e.g. li-wei');
  const body = bodyOptions(command, options, io.now);
  command.action(async (id: string) => {
    const flags = globalFlags(command);
    const request = {
      method: 'PUT',
      path: '/v1/registers/people',
      json: { rows: [{ id, ...body() }] },
    } as const;
    const answer = await call(io, flags, 'intake', request).catch((error: unknown) => {
      if (!wantsReason(error)) throw error;
      throw new CliFailure(exitCode.conflict, [
        `Person ${id} already exists; change it with \`perennial register import people\``,
      ]);
    });
    const state = numberAt(answer.json, 'created') === 1 ? 'rowCreated' : 'rowExists';
    print(io, flags, answer, () => `${id}: ${say(langOf(io, flags), state)}`);
  });
};
