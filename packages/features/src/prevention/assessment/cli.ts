import type { AddCommands } from '@perennial/cli-kit/cli';
import { readData } from '@perennial/cli-kit/files/data';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { download } from '@perennial/cli-kit/http/reporting';
import { locale } from '@perennial/cli-kit/language';
import { choice, integer, pagedCommand } from '@perennial/cli-kit/options/common';
import { paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { SiteAssessment } from '@perennial/client/client';
import { assessmentMessages, figureText } from './messages.ts';
import { assessmentKinds, assessmentStates, figuresOf, siteFigures } from './rules.ts';

const words = () => assessmentMessages(locale());

const rowOf = ({ no, kind, site, state, approval }: SiteAssessment) => ({
  no,
  kind: words()(`kind.${kind}`),
  site,
  state: words()(`state.${state}`),
  approval,
});

const sheet = (one: SiteAssessment): string => {
  const t = words();
  return paragraphs(
    facts(rowOf(one)),
    one.summary ?? '',
    table(
      one.topics.map(({ id, rating }) => ({
        id,
        result: rating && t(`rating.${rating}`),
        details: figuresOf(id)
          .map(
            (figure) =>
              `${t(`figure.${figure}`)} ${figureText(t, siteFigures[figure], one.figures[figure] ?? null)}`,
          )
          .join(' · '),
      })),
    ),
    table(
      one.findings.map(({ risk, recommendation, decision }, i) => ({
        no: i + 1,
        risk: t(`risk.${risk}`),
        state: t(`verdict.${decision?.verdict ?? 'open'}`),
        action: decision?.action,
        details: recommendation,
      })),
    ),
  );
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('assessment');
  const numbered = (name: string) => parent.command(name).argument('<no>');
  parent
    .command('open')
    .argument('<site>')
    .addOption(choice('--kind <kind>', assessmentKinds).makeOptionMandatory())
    .option('--assessor <person>')
    .addOption(integer('--days <n>'))
    .addOption(integer('--hours <n>'))
    .option('--ticket <no>')
    .action((site, given) => cli.print(intake.post('/v1/assessments', { body: { site, ...given } }), sheet));
  pagedCommand(parent, 'list')
    .option('--contract <id>')
    .addOption(choice('--state <state>', assessmentStates))
    .action((query) =>
      cli.printPage(intake.get('/v1/assessments', { query }), (items) => table(items.map(rowOf))),
    );
  numbered('show').action((no) => cli.print(intake.get('/v1/assessments/{no}', { no }), sheet));
  numbered('write')
    .argument('<file>')
    .action(async (no, file) =>
      cli.print(
        intake.post('/v1/assessments/{no}', {
          no,
          body: await readData<BodyOf<'/v1/assessments/{no}'>>(cli, file),
        }),
        sheet,
      ),
    );
  numbered('submit').action((no) => cli.print(intake.post('/v1/assessments/{no}/submit', { no }), sheet));
  numbered('withdraw')
    .requiredOption('--reason <text>')
    .action((no, body) => cli.print(intake.post('/v1/assessments/{no}/withdraw', { no, body }), sheet));
  for (const [name, verdict] of [
    ['accept', 'accepted'],
    ['decline', 'declined'],
  ] as const)
    numbered(name)
      .addOption(integer('--finding <n>').makeOptionMandatory())
      .option('--reason <text>')
      .action((no, given) =>
        cli.print(intake.post('/v1/assessments/{no}/decisions', { no, body: { verdict, ...given } }), sheet),
      );
  numbered('report')
    .addOption(choice('--format <format>', ['pdf', 'html', 'json']).default('pdf'))
    .option('--out <file>')
    .action((no, { format, out }) => download(cli, `assessment.${format}`, { no }, out ?? `${no}.${format}`));
};
