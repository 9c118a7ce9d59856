import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import type { BodyOf } from '@perennial/cli-kit/http/api';
import { locale } from '@perennial/cli-kit/language';
import { type BodyOptions, bodyOptions, required } from '@perennial/cli-kit/options/body';
import { choice, pagedCommand } from '@perennial/cli-kit/options/common';
import { instant, wholeNumber } from '@perennial/cli-kit/options/parse';
import { formatDate, formatTime } from '@perennial/cli-kit/output/format';
import { facts, grid, table } from '@perennial/cli-kit/output/table';
import type { ProblemRecord, ProblemSummary } from '@perennial/client/client';
import { problemMessages } from './messages.ts';
import { causeCategories, problemActionKinds, problemStates, type stepNeeds } from './rules.ts';

const rowOf = ({ no, state, owner, incidents, title }: ProblemSummary) => ({
  no,
  state: problemMessages(locale())(`state.${state}`),
  owner,
  count: incidents.length,
  title,
});

const sheet = (problem: ProblemRecord): string => {
  const t = problemMessages(locale());
  const {
    category,
    cause,
    workaround,
    knownError,
    statement,
    incidents,
    timeline,
    actions,
    checks,
    checkDueAt,
  } = problem;
  const section = (title: string, text: string): string => text && `${title}\n${text}`;
  const analysis = [
    [t('rootCause'), category && [t(`category.${category}`), cause?.summary].filter(Boolean).join(': ')],
    ...(cause?.whys ?? []).map((why, i) => [t('why', { n: i + 1 }), why]),
    ...(cause?.factors ?? []).map((factor) => [t(`category.${factor.category}`), factor.text]),
    [t('workaround'), workaround],
    [t('knownError'), knownError?.no],
    [t('statement'), statement],
    ...checks.map(({ at, result, reason }) => [
      t('effect'),
      [formatDate(at), t(`result.${result}`), reason && t(`reason.${reason}`)].filter(Boolean).join(' · '),
    ]),
    [t('effect'), checkDueAt && t('checkDue', { date: formatDate(checkDueAt) })],
  ].flatMap(([name = '', value]) => (value ? [[name, value]] : []));
  return [
    facts({ ...rowOf(problem), count: undefined, reason: problem.outcome }),
    grid([], analysis),
    section(
      t('incidents'),
      table(incidents.map(({ no, level, site, title }) => ({ ticket: no, level, site, title }))),
    ),
    section(
      t('timeline'),
      table(
        timeline.map(({ at, event, ticket, text }) => ({
          time: formatTime(at),
          event: t(`event.${event}`),
          ticket,
          details: text,
        })),
      ),
    ),
    section(
      t('actions'),
      table(
        actions.map(({ no, kind, state, owner, dueOn, what }) => ({
          no,
          kind: t(`action.${kind}`),
          state: t(`actionState.${state}`),
          owner,
          due: dueOn,
          action: what,
        })),
      ),
    ),
  ]
    .filter((part) => part.trim() !== '')
    .join('\n\n');
};

const factor = (text: string): { category: string; text: string } => {
  const [, category, rest] = /^([a-z]+):\s*(.+)$/s.exec(text) ?? [];
  if (!category || !rest) throw new InvalidArgumentError(problemMessages(locale())('factorSyntax'));
  return { category, text: rest };
};

const tickets = { flags: '--ticket <no>', repeat: true };
const reasoned = { reason: required('--reason <text>') };

const steps: { [Name in keyof typeof stepNeeds]: BodyOptions<BodyOf<`/v1/problems/{no}/${Name}`>> } = {
  'accept': { owner: '--owner <person>' },
  'edit': {
    title: '--title <text>',
    owner: '--owner <person>',
    workaround: '--workaround <text>',
    statement: '--statement <text>',
  },
  'link': { tickets: { ...tickets, required: true } },
  'unlink': { ticket: required('--ticket <no>'), ...reasoned },
  'note': { at: required('--at <time>', { parse: instant }), text: required('--text <text>') },
  'cause': {
    category: required('--category <category>', { choices: causeCategories }),
    summary: required('--summary <text>'),
    whys: { flags: '--why <text>', repeat: true },
    factors: { flags: '--factor <category:text>', repeat: true, parse: factor },
  },
  'known-error': {
    title: required('--title <text>'),
    symptoms: required('--symptoms <text>'),
    workaround: required('--workaround <text>'),
    language: { flags: '--language <language>', choices: ['zh-CN', 'en'] },
    visibility: { flags: '--visibility <visibility>', choices: ['public', 'internal'] },
  },
  'action': {
    kind: required('--kind <kind>', { choices: problemActionKinds }),
    what: required('--what <text>'),
    owner: required('--owner <person>'),
    dueOn: required('--due <date>'),
    contract: '--contract <id>',
  },
  'resolve': { observeDays: { flags: '--observe-days <n>', parse: wholeNumber } },
  'close': reasoned,
  'dismiss': reasoned,
  'reopen': reasoned,
};

export const commands: AddCommands = (program, cli) => {
  const parent = program.command('problem');
  pagedCommand(parent, 'list')
    .addOption(choice('--state <state>', problemStates))
    .action((query) =>
      cli.printPage(cli.intake.get('/v1/problems', { query }), (items) => table(items.map(rowOf))),
    );
  parent
    .command('show')
    .argument('<no>')
    .action((no) => cli.print(cli.intake.get('/v1/problems/{no}', { no }), sheet));
  const open = parent.command('open');
  const opened = bodyOptions<BodyOf<'/v1/problems'>>(open, cli, {
    title: required('--title <text>'),
    owner: '--owner <person>',
    tickets,
  });
  open.action(() => cli.print(cli.intake.post('/v1/problems', { body: opened() }), sheet));
  for (const [name, options] of Object.entries(steps)) {
    const command = parent.command(name).argument('<no>');
    // The table above has checked each step's options against its own route.
    const body = bodyOptions<BodyOf<'/v1/problems/{no}/edit'>>(command, cli, options as object);
    const path = `/v1/problems/{no}/${name}` as '/v1/problems/{no}/edit';
    command.action((no) => cli.print(cli.intake.post(path, { no, body: body() }), sheet));
  }
};
