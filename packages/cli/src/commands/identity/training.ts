import type { Command } from 'commander';
import { call, globalFlags, print } from '../../call.ts';
import type { Io } from '../../io.ts';
import { textAt } from '../../json.ts';
import { shownInstant } from '../../output/time.ts';
import { type BodyOption, bodyOptions } from '../body.ts';
import { instant } from '../read.ts';

type Training = { course: string; version: string; date: string; expiresAt: string };

const options: readonly BodyOption<Training>[] = [
  { to: 'course', flags: '--course <id>', help: 'default: signing' },
  { to: 'version', flags: '--course-version <text>', help: 'default: 1' },
  { to: 'date', flags: '--date <when>', help: 'when it was passed, an instant; default: now', read: instant },
  { to: 'expiresAt', flags: '--expires <when>', help: 'an instant, or +365d', required: true, read: instant },
];

/** The API refuses a date in its future, and this machine's clock may be slightly ahead. */
const skewMs = 60_000;

/** POST /v1/training */
export const addUserTraining = (user: Command, io: Io): void => {
  const command = user
    .command('training')
    .description('record a passed course; the roles lead, engineer, qa and customer-owner require `signing`')
    .argument('<person>');
  const body = bodyOptions(command, options, io.now);
  command.action(async (person: string) => {
    const flags = globalFlags(command);
    const json = {
      person,
      course: 'signing',
      version: '1',
      date: new Date(io.now() - skewMs).toISOString(),
      ...body(),
    };
    const answer = await call(io, flags, 'intake', { method: 'POST', path: '/v1/training', json });
    const until = shownInstant(textAt(answer.json, 'expiresAt'), io.timeZone);
    print(io, flags, answer, () => `${person} ${json.course} -> ${until}`);
  });
};
