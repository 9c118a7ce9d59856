import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { readUpload, tableTypes } from '@perennial/cli-kit/files/read';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { download } from '@perennial/cli-kit/http/reporting';
import { t } from '@perennial/cli-kit/language';
import { bodyOptions, required } from '@perennial/cli-kit/options/body';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { number, repeated, yesOrNo } from '@perennial/cli-kit/options/kinds';
import { instant } from '@perennial/cli-kit/options/parse';
import { withRequiredReason } from '@perennial/cli-kit/options/reason';
import { formatTime, joined, lines, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Standing, TrainingRecord, TrainingSession } from '@perennial/client/client';
import {
  effectMethods,
  effectResults,
  trainingMethods,
} from '@perennial/domain/platform/people/training/rules';
import { dateText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { addCourses } from './cli/courses.ts';
import { addHeld } from './cli/held.ts';
import { words } from './cli/options.ts';
import { sessionStates } from './rules.ts';

const session = {
  startsAt: { flags: '--at <when>', parse: instant },
  minutes: number('--minutes <n>'),
  method: { flags: '--method <method>', choices: trainingMethods },
  location: '--location <text>',
  trainer: '--trainer <person>',
  attendees: repeated('--attendee <person>'),
  upcoming: yesOrNo('--upcoming'),
} as const;

const resultOf = (text: string) => {
  const [, person, score] = /^([^=]+)=(absent|\d+(?:\.\d+)?)$/.exec(text) ?? [];
  if (person === undefined) throw new InvalidArgumentError(words()('cli.result'));
  return { person, score: score === 'absent' ? null : Number(score) };
};

const rowOf = ({ no, title, customer, startsAt, state }: TrainingSession) => ({
  no,
  time: formatTime(startsAt),
  customer,
  state: words()(`session.${state}`),
  title,
});

const sessionSheet = (one: TrainingSession): string =>
  paragraphs(
    facts({ ...rowOf(one), details: joined(' · ', one.trainerName, one.location) }),
    table(
      one.attendees.map(({ person, name, attended, score, record }) => ({
        person,
        name,
        result: attended === false ? words()('cli.absent') : score,
        record,
      })),
      ['person', 'record'],
    ),
  );

const recordSheet = ({ id, person, course, effect, confirmedAt }: TrainingRecord): string =>
  facts({
    record: id,
    person,
    training: course,
    result: effect && words()(`effect.${effect.result}`),
    acknowledged: formatTime(confirmedAt),
  });

const standingsTable = (items: Standing[]): string =>
  table(
    items.map(({ person, item, kind, state, reason, dueOn, record }) => ({
      person,
      id: item,
      state: words()(`standing.${state}`),
      reason: reason && words()(`reason.${reason}`),
      due: dueOn,
      expires: kind === 'course' && record && dateText(record.expiresAt, defaultTimeZone),
      record: record?.id,
    })),
    ['person', 'id', 'record'],
  );

export const commands: AddCommands = (program, cli) => {
  addCourses(program, cli);
  const { intake } = cli;
  const parent = program.command('training');
  addHeld(parent, cli);
  const command = (name: string) => parent.command(name).argument('<no>');

  const plan = parent.command('plan').argument('<course>');
  const planned = bodyOptions<BodyOf<'/v1/training-sessions'>>(plan, cli, {
    customer: '--customer <id>',
    ...session,
    ticket: '--ticket <no>',
    contract: '--contract <id>',
    startsAt: { ...session.startsAt, required: true },
  });
  plan.action((course) =>
    cli.print(intake.post('/v1/training-sessions', { body: { ...planned(), course } }), sessionSheet),
  );

  pagedCommand(parent, 'list')
    .option('--course <id>')
    .option('--customer <id>')
    .addOption(choice('--state <state>', sessionStates))
    .action((query) =>
      cli.printPage(intake.get('/v1/training-sessions', { query }), (items) => table(items.map(rowOf))),
    );
  command('show').action((no) => cli.print(intake.get('/v1/training-sessions/{no}', { no }), sessionSheet));

  const update = command('update');
  const changed = bodyOptions<BodyOf<'/v1/training-sessions/{no}'>>(update, cli, {
    ...session,
    reason: '--reason <text>',
  });
  update.action(async (no) =>
    cli.print(
      intake.post('/v1/training-sessions/{no}', { no, body: await withRequiredReason(cli, changed()) }),
      sessionSheet,
    ),
  );
  command('cancel')
    .option('--reason <text>')
    .action(async (no, options) =>
      cli.print(
        intake.post('/v1/training-sessions/{no}/cancel', {
          no,
          body: await withRequiredReason(cli, options),
        }),
        sessionSheet,
      ),
    );

  const results = command('results');
  const scores = bodyOptions<BodyOf<'/v1/training-sessions/{no}/results'>>(results, cli, {
    results: required('--score <result>', { repeat: true, parse: resultOf }),
  });
  results.action((no) =>
    cli.print(intake.post('/v1/training-sessions/{no}/results', { no, body: scores() }), sessionSheet),
  );

  command('import')
    .argument('<file>')
    .option('--dry-run')
    .option('--sheet <name>')
    .option('--encoding <name>')
    .action(async (no, name, query) => {
      const file = await readUpload(cli, name, tableTypes);
      await cli.print(intake.post('/v1/training-sessions/{no}/results/import', { no, file, query }), (read) =>
        lines(
          table(
            read.results.map(({ score, ...who }) => ({ ...who, result: score ?? words()('cli.absent') })),
            ['person'],
          ),
          ...read.ignored,
          read.dryRun && t('output.dryRun'),
        ),
      );
    });

  const ofRecord = (name: string) => parent.command(name).argument('<record>');
  ofRecord('confirm').action((id) =>
    cli.print(intake.post('/v1/training/{id}/confirm', { id }), recordSheet),
  );
  ofRecord('evaluate')
    .addOption(choice('--method <method>', effectMethods).makeOptionMandatory())
    .addOption(choice('--result <result>', effectResults).makeOptionMandatory())
    .requiredOption('--note <text>')
    .action((id, body) => cli.print(intake.post('/v1/training/{id}/effect', { id, body }), recordSheet));
  ofRecord('certificate')
    .addOption(choice('--format <format>', ['pdf', 'html', 'json']).default('pdf'))
    .option('--out <file>')
    .action((record, { format, out }) =>
      download(cli, `certificate.${format}`, { record }, out ?? `${record}.${format}`),
    );

  const filtered = (name: string) =>
    parent
      .command(name)
      .option('--date <date>')
      .option('--customer <id>')
      .option('--staff')
      .option('--person <id>')
      .option('--item <id>');
  const ofStaff = (staff: true | undefined): { staff?: 'true' } => (staff ? { staff: 'true' } : {});
  filtered('matrix').action(({ staff, ...query }) =>
    cli.printPage(intake.get('/v1/competence', { query: { ...query, ...ofStaff(staff) } }), standingsTable),
  );
  filtered('export')
    .addOption(choice('--format <format>', ['xlsx', 'csv', 'json']))
    .option('--out <file>')
    .action(({ staff, out, format = /\.(csv|json)$/.exec(out ?? '')?.[1] ?? 'xlsx', ...query }) =>
      download(cli, `training.${format}`, { ...query, ...ofStaff(staff) }, out ?? `training.${format}`),
    );
};
