import type { AddCommands } from '@perennial/cli-kit/cli';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { bodyOptions, required } from '@perennial/cli-kit/options/body';
import { number, repeated, yesOrNo } from '@perennial/cli-kit/options/kinds';
import { withRequiredReason } from '@perennial/cli-kit/options/reason';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Course } from '@perennial/client/client';
import { audienceOptions, audienceText, words } from './options.ts';

const fields = {
  title: '--title <text>',
  description: '--description <text>',
  owner: '--owner <person>',
  ...audienceOptions,
  documents: repeated('--document <no>'),
  passMark: number('--pass-mark <n>'),
  validMonths: number('--valid-months <n>'),
  minutes: number('--minutes <n>'),
  dueDays: number('--due-days <n>'),
} as const;

const rowOf = ({ id, title, version, documents, passMark, validMonths, control, retired }: Course) => ({
  id,
  title,
  version,
  document: documents.join(', '),
  details: words()('cli.course', { passMark, validMonths }),
  recipient: retired ? words()('cli.retired') : control && audienceText(control.audience),
  openItems: control?.openCauses.join(', '),
});

const sheet = (course: Course): string => facts(rowOf(course));

export const addCourses: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('course');

  const add = parent.command('add').argument('<id>');
  const added = bodyOptions<BodyOf<'/v1/courses'>>(add, cli, { ...fields, title: required(fields.title) });
  add.action((id) => cli.print(intake.post('/v1/courses', { body: { ...added(), id } }), sheet));

  parent
    .command('list')
    .action(() => cli.printPage(intake.get('/v1/courses'), (items) => table(items.map(rowOf))));
  parent
    .command('show')
    .argument('<id>')
    .action((id) => cli.print(intake.get('/v1/courses/{id}', { id }), sheet));

  const update = parent.command('update').argument('<id>');
  const changed = bodyOptions<BodyOf<'/v1/courses/{id}'>>(update, cli, {
    ...fields,
    retraining: yesOrNo('--retraining'),
    causes: repeated('--cause <cause>'),
    retired: yesOrNo('--retired'),
    reason: '--reason <text>',
  });
  update.action(async (id) =>
    cli.print(intake.post('/v1/courses/{id}', { id, body: await withRequiredReason(cli, changed()) }), sheet),
  );
};
