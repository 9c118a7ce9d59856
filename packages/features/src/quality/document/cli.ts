import type { AddCommands } from '@perennial/cli-kit/cli';
import { attach } from '@perennial/cli-kit/files/attach';
import { decode, readBytes } from '@perennial/cli-kit/files/read';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { download } from '@perennial/cli-kit/http/reporting';
import { bodyOptions, required } from '@perennial/cli-kit/options/body';
import { choice, integer } from '@perennial/cli-kit/options/common';
import { number, repeated, yesOrNo } from '@perennial/cli-kit/options/kinds';
import { wholeNumber } from '@perennial/cli-kit/options/parse';
import { withRequiredReason } from '@perennial/cli-kit/options/reason';
import { formatTime, joined, labelled, paragraphs, shortHash } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { ControlledDocument } from '@perennial/client/client';
import { audienceOptions, audienceText, words } from '../training/cli/options.ts';
import { documentStates, documentTypes, signerRoles } from './rules.ts';

const content = {
  title: '--title <text>',
  language: { flags: '--language <language>', choices: ['zh-CN', 'en'] },
  text: '--text <file>',
  file: '--file <file>',
  summary: '--summary <text>',
  causes: repeated('--cause <cause>'),
  retraining: yesOrNo('--retraining'),
  effectiveOn: '--effective <date>',
} as const;

const settings = {
  type: { flags: '--type <type>', choices: documentTypes },
  owner: '--owner <person>',
  ...audienceOptions,
  dueDays: number('--due-days <n>'),
  reviewMonths: number('--review-months <n>'),
  keepYears: number('--keep-years <n>'),
} as const;

const sheet = ({ no, title, type, state, control, revisions }: ControlledDocument): string =>
  paragraphs(
    facts({
      no,
      title,
      kind: words()(`type.${type}`),
      state: words()(`state.${state}`),
      owner: control?.owner,
      recipient: control && audienceText(control.audience),
      review: joined(' ', control?.reviewOn, ...(control?.openCauses ?? [])),
      awaitingApproval: revisions.at(-1)?.waitsFor,
    }),
    table(
      revisions.map(({ number, state, effectiveAt, effectiveOn, review, approval, sha256, summary }) => ({
        revision: number,
        state: words()(`state.${state}`),
        effectiveFrom: formatTime(effectiveAt) || effectiveOn,
        signatures: joined(', ', review?.name, approval?.name),
        id: shortHash(sha256),
        description: summary,
      })),
    ),
  );

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('document');
  const command = (name: string) => parent.command(name).argument('<no>');
  /** The options name local files, but the API takes a text and a hash. */
  const withFiles = async <Body extends { text?: string; file?: string }>(body: Body): Promise<Body> => ({
    ...body,
    ...(body.text !== undefined && { text: decode(await readBytes(cli, body.text)) }),
    ...(body.file !== undefined && { file: (await attach(cli, body.file)).body.sha256 }),
  });

  const add = parent.command('add');
  const added = bodyOptions<BodyOf<'/v1/documents'>>(add, cli, {
    ...content,
    ...settings,
    title: required(content.title),
    type: { ...settings.type, required: true },
  });
  add.action(async () => cli.print(intake.post('/v1/documents', { body: await withFiles(added()) }), sheet));

  parent
    .command('list')
    .addOption(choice('--type <type>', documentTypes))
    .addOption(choice('--state <state>', documentStates))
    .action((query) =>
      cli.printPage(intake.get('/v1/documents', { query }), (items) =>
        table(
          items.map(({ no, title, revision, revisions, control }) => ({
            no,
            revision,
            state: revisions.map(({ state }) => words()(`state.${state}`)).join(', '),
            review: control?.reviewOn,
            title,
          })),
        ),
      ),
    );
  command('show').action((no) => cli.print(intake.get('/v1/documents/{no}', { no }), sheet));

  const edit = command('edit');
  const edited = bodyOptions<BodyOf<'/v1/documents/{no}/draft'>>(edit, cli, content);
  edit.action(async (no) =>
    cli.print(intake.post('/v1/documents/{no}/draft', { no, body: await withFiles(edited()) }), sheet),
  );

  command('submit')
    .addOption(choice('--reviewer <role>', signerRoles))
    .addOption(choice('--approver <role>', signerRoles))
    .action((no, body) => cli.print(intake.post('/v1/documents/{no}/submit', { no, body }), sheet));

  for (const step of ['recall', 'discard', 'review', 'withdraw'] as const)
    command(step)
      .option('--reason <text>')
      .action(async (no, options) =>
        cli.print(
          intake.post(`/v1/documents/{no}/${step}`, { no, body: await withRequiredReason(cli, options) }),
          sheet,
        ),
      );

  const set = command('set');
  const changed = bodyOptions<BodyOf<'/v1/documents/{no}/settings'>>(set, cli, {
    ...settings,
    reason: '--reason <text>',
  });
  set.action(async (no) =>
    cli.print(
      intake.post('/v1/documents/{no}/settings', { no, body: await withRequiredReason(cli, changed()) }),
      sheet,
    ),
  );

  command('destroy')
    .argument('<revision>', '', wholeNumber)
    .option('--reason <text>')
    .action(async (no, revision, options) => {
      const body = { revision, ...(await withRequiredReason(cli, options)) };
      await cli.print(intake.post('/v1/documents/{no}/destroy', { no, body }), sheet);
    });

  command('confirm')
    .argument('<revision>', '', wholeNumber)
    .action((no, revision) =>
      cli.print(intake.post('/v1/documents/{no}/read', { no, body: { revision } }), () =>
        labelled(`${no} ${words()('revision', { number: revision })}`, words()('standing.read')),
      ),
    );

  command('export')
    .addOption(integer('--revision <n>'))
    .addOption(choice('--format <format>', ['pdf', 'html']).default('pdf'))
    .option('--out <file>')
    .action((no, { revision, format, out }) =>
      download(
        cli,
        `document.${format}`,
        { no, ...(revision && { revision: `${revision}` }) },
        out ?? `${no}.${format}`,
      ),
    );
};
