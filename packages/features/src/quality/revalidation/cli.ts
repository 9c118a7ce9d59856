import type { AddCommands } from '@perennial/cli-kit/cli';
import { attach } from '@perennial/cli-kit/files/attach';
import { download } from '@perennial/cli-kit/http/reporting';
import { locale } from '@perennial/cli-kit/language';
import { choice, integer, pagedCommand } from '@perennial/cli-kit/options/common';
import { formatTime, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, table } from '@perennial/cli-kit/output/table';
import type { Revalidation, RevalidationDetail } from '@perennial/client/client';
import { validationMessages } from '@perennial/messages/quality/validation';
import { conclusionText, editionText, packMessages, packPages, performerText } from './messages.ts';
import { revalidationStates } from './rules.ts';

const rowOf = ({ no, site, version, state, progress, isValidated, isInstalled, editions }: Revalidation) => {
  const t = packMessages(locale());
  return {
    no,
    site,
    version: isValidated ? t('validatedAt', { version }) : version,
    state: t(`state.${state}`),
    result:
      state === 'planned' || state === 'cancelled' || !progress
        ? undefined
        : conclusionText(t, { state, isInstalled }, progress.conclusion),
    approval: state === 'open' ? undefined : editions.at(-1)?.approval,
  };
};

const sheet = (one: RevalidationDetail): string => {
  const [t, s, v] = [packMessages(locale()), packPages(locale()), validationMessages(locale())];
  const lang = locale() === 'en' ? 'en' : 'zh';
  const tests = one.tests.map(({ id, risk, result, runs, method, expected, criterion = expected }) => {
    const last = result === 'missing' ? undefined : runs.at(-1);
    return {
      id,
      risk: t(`risk.${risk}`),
      result: v(result),
      source: last && performerText(t, last),
      details: last?.observed[lang] ?? `${method[lang]} → ${criterion[lang]}`,
    };
  });
  const deviations = one.deviations.map(({ no, test, title, since, outcomes, isOpen }) => ({
    no,
    title: test ?? title[lang],
    state: t(`since.${since}`),
    details: isOpen ? v('noOutcome') : outcomes.at(-1)?.text,
  }));
  return paragraphs(
    facts(rowOf(one)),
    one.isStale ? s('stale') : '',
    one.repeatAt ? s('repeating') : '',
    one.editions
      .map(
        (edition) => `${t('edition', { number: edition.number })} · ${editionText(t, edition, formatTime)}`,
      )
      .join('\n'),
    table(tests),
    deviations.length > 0 ? table(deviations) : v('noDeviations'),
  );
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('revalidation');
  const numbered = (name: string) => parent.command(name).argument('<no>');
  pagedCommand(parent, 'list')
    .option('--site <id>')
    .option('--upgrade <no>')
    .addOption(choice('--state <state>', revalidationStates))
    .action((query) =>
      cli.printPage(intake.get('/v1/revalidations', { query }), (items) => table(items.map(rowOf))),
    );
  numbered('show').action((no) => cli.print(intake.get('/v1/revalidations/{no}', { no }), sheet));
  numbered('result')
    .argument('<test>')
    .addOption(choice('--verdict <verdict>', ['passed', 'failed']).makeOptionMandatory())
    .requiredOption('--observed <text>')
    .option('--test-system <name>')
    .option('--attach <files...>')
    .action(async (no, test, { attach: names = [], ...given }) => {
      const files = await Promise.all(names.map((name) => attach(cli, name)));
      const body = { ...given, test, attachments: files.map((file) => file.body.sha256) };
      await cli.print(intake.post('/v1/revalidations/{no}/results', { no, body }), sheet);
    });
  numbered('repeat').action((no) =>
    cli.print(intake.post('/v1/revalidations/{no}/repeat', { no, body: {} }), sheet),
  );
  numbered('resolve')
    .argument('<deviations...>')
    .requiredOption('--outcome <text>')
    .action((no, deviations, { outcome }) =>
      cli.print(intake.post('/v1/revalidations/{no}/outcomes', { no, body: { deviations, outcome } }), sheet),
    );
  numbered('submit')
    .option('--remark <text>')
    .action((no, body) => cli.print(intake.post('/v1/revalidations/{no}/submit', { no, body }), sheet));
  numbered('pack')
    .addOption(choice('--format <format>', ['pdf', 'xlsx', 'html', 'json']).default('pdf'))
    .addOption(integer('--edition <n>'))
    .option('--out <file>')
    .action((no, { format, edition, out }) =>
      download(
        cli,
        `revalidation.${format}`,
        { no, ...(edition !== undefined && { edition: String(edition) }) },
        out ?? `${no}.${format}`,
      ),
    );
};
