import type { AddCommands } from '@perennial/cli-kit/cli';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { locale } from '@perennial/cli-kit/language';
import { bodyOptions } from '@perennial/cli-kit/options/body';
import { pagedCommand } from '@perennial/cli-kit/options/common';
import { number, repeated, yesOrNo } from '@perennial/cli-kit/options/kinds';
import { formatDate, formatTime, joined, labelled, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Survey, SurveyPlan } from '@perennial/client/client';
import { surveyMessages } from './messages.ts';
import { questions, surveyIntervals, surveyKinds } from './rules.ts';

const words = () => surveyMessages(locale());

const settings = {
  people: repeated('--person <id>'),
  openDays: number('--open-days <n>'),
  lowScore: number('--low-score <n>'),
  owner: '--owner <person>',
} as const;

const percent = (value: number | null): string => (value === null ? '–' : `${value}%`);

const figuresText = (figures: Survey['figures']): string | undefined =>
  figures &&
  joined(
    ' · ',
    labelled(words()('responseRate'), `${percent(figures.responsePct)} (${words()('responses', figures)})`),
    labelled(words()('mean'), figures.mean?.toFixed(2) ?? '–'),
    labelled(words()('satisfied'), percent(figures.satisfiedPct)),
  );

const rowOf = ({ no, contract, kind, state, closesAt, figures }: Survey) => ({
  no,
  contract,
  kind: words()(`kind.${kind}`),
  state: words()(`state.${state}`),
  expires: formatTime(closesAt),
  result: figuresText(figures),
});

const sheet = (survey: Survey): string =>
  paragraphs(
    facts(rowOf(survey)),
    table(
      survey.invitations.map(({ person, answer, followUp }) => ({
        person,
        time: formatTime(answer?.at),
        result: answer?.scores.overall,
        action: followUp,
        note: answer?.comment,
      })),
    ),
  );

const plansTable = (plans: SurveyPlan[]): string =>
  table(
    plans.map(({ id, every, annual, owner, next }) => ({
      contract: id,
      period: joined(' + ', words()(`every.${every}`), annual && words()('kind.annual')),
      owner,
      due: next?.date,
    })),
  );

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('survey');

  const send = parent.command('send').argument('<contract>');
  const sent = bodyOptions<BodyOf<'/v1/surveys'>>(send, cli, {
    kind: { flags: '--kind <kind>', choices: surveyKinds },
    ...settings,
  });
  send.action((contract) => cli.print(intake.post('/v1/surveys', { body: { ...sent(), contract } }), sheet));

  pagedCommand(parent, 'list')
    .option('--contract <id>')
    .action((query) =>
      cli.printPage(intake.get('/v1/surveys', { query }), (items) => table(items.map(rowOf))),
    );
  parent
    .command('show')
    .argument('<no>')
    .action((no) => cli.print(intake.get('/v1/surveys/{no}', { no }), sheet));

  const answer = parent.command('answer').argument('<no>');
  const answered = bodyOptions<BodyOf<'/v1/surveys/{no}/answer'>>(answer, cli, {
    ...Object.fromEntries(
      questions.map((name) => [
        `scores.${name}`,
        { ...number(`--${name} <score>`), required: name === 'overall' },
      ]),
    ),
    comment: '--comment <text>',
  });
  answer.action((no) => cli.print(intake.post('/v1/surveys/{no}/answer', { no, body: answered() }), sheet));

  parent
    .command('trend')
    .argument('<contract>')
    .option('--from <date>')
    .option('--to <date>')
    .action((contract, dates) =>
      cli.print(intake.get('/v1/satisfaction', { query: { contract, ...dates } }), (all) =>
        paragraphs(
          table(
            all.surveys.map((one) => ({
              no: one.no,
              date: formatDate(one.openedAt),
              result: figuresText(one),
            })),
          ),
          facts({ total: figuresText(all), trend: all.change }),
        ),
      ),
    );

  const plan = parent.command('plan').argument('<contract>');
  const planned = bodyOptions<Omit<SurveyPlan, 'id' | 'customer' | 'next'> & { reason?: string }>(plan, cli, {
    every: { flags: '--every <interval>', choices: surveyIntervals },
    annual: yesOrNo('--annual'),
    ...settings,
    reason: '--reason <text>',
  });
  plan.action((id) =>
    cli.print(intake.put('/v1/survey-plans/{id}', { id, body: planned() }), (one) => plansTable([one])),
  );
  parent.command('plans').action(() => cli.printPage(intake.get('/v1/survey-plans'), plansTable));
};
