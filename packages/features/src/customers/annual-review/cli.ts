import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { readDocument } from '@perennial/cli-kit/files/read';
import { formatOf, reportFormats, reportSaved } from '@perennial/cli-kit/files/write';
import { download } from '@perennial/cli-kit/http/reporting';
import { locale } from '@perennial/cli-kit/language';
import { choice, integer, pagedCommand } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatMoney, formatTime, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, grid, heading, table } from '@perennial/cli-kit/output/table';
import type { AnnualReview } from '@perennial/client/client';
import { coveredShare } from '@perennial/compose/unmeasured';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { annualMessages } from './messages.ts';
import { whatIfRows } from './report/what-if.ts';
import { offeredOptions } from './rules.ts';

const words = () => annualMessages(locale());

const rowOf = ({ no, year, state, openedAt }: AnnualReview) => ({
  no,
  period: year,
  state: words()(`state.${state}`),
  opened: formatTime(openedAt),
});

const sheet = (review: AnnualReview): string => {
  const [t, { choice: chosen, signers, remark, renewal, currency }] = [words(), review];
  const money = (amount: number | undefined): string =>
    amount === undefined ? '–' : formatMoney(amount, currency);
  return paragraphs(
    facts({
      ...rowOf(review),
      approval: (chosen ?? review).approval,
      signer: signers.map(({ name }) => name).join(', '),
      reason: remark,
    }),
    grid(
      [t('option'), t('attainment'), t('ticketCredits'), t('nextFee')],
      offeredOptions(renewal.options).map(({ name = t('option.keep'), pct, credits, fee, option }) => [
        `${option}. ${name}${review.state === 'accepted' && chosen?.option === option ? ` (${t('chosen')})` : ''}`,
        pct === null ? '–' : coveredShare(pct, review.coverage, locale()),
        money(credits),
        money(fee),
      ]),
    ),
  );
};

type Target = { level: (typeof levels)[number]; clock: string; target: string };

/** `P1.response=30m` */
const withTarget = (text: string, earlier: Target[] = []): Target[] => {
  const [, given, clock, target] = /^(\w+)\.([\w-]+)=(.+)$/.exec(text) ?? [];
  const level = levels.find((one) => one === given?.toUpperCase());
  if (!level || !clock || !target) throw new InvalidArgumentError(words()('cli.target'));
  return [...earlier, { level, clock, target }];
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('annual-review');
  const command = (name: string) => parent.command(name).argument('<no>');
  parent
    .command('what-if')
    .argument('<year>')
    .addOption(integer('--target-percent <n>'))
    .option('--round-the-clock')
    .option('--whole-system <phase>')
    .option('--target <level.clock=time>', '', withTarget)
    .action((id, { target: targets, ...scenario }) =>
      cli.print(
        intake.post('/v1/contract-years/{id}/what-if', { id, body: { ...scenario, targets } }),
        (result) =>
          grid(
            [heading('clock'), heading('target'), words()('actual'), words()('scenario')],
            whatIfRows(result, locale()),
          ),
      ),
    );
  parent
    .command('submit')
    .argument('<year>')
    .argument('[file]')
    .action(async (year, name) => {
      const content = name === undefined ? { body: {} } : { file: await readDocument(cli, name) };
      await cli.print(intake.post('/v1/contract-years/{id}/annual-reviews', { id: year, ...content }), sheet);
    });
  pagedCommand(parent, 'list')
    .option('--contract <id>')
    .action((query) =>
      cli.printPage(intake.get('/v1/annual-reviews', { query }), (items) => table(items.map(rowOf))),
    );
  command('show').action((no) => cli.print(intake.get('/v1/annual-reviews/{no}', { no }), sheet));
  parent
    .command('report')
    .argument('<no-or-year>')
    .addOption(choice('--format <format>', reportFormats))
    .option('--out <file>')
    .action(async (no, options) => {
      const format = formatOf(options, reportFormats);
      const file = options.out ?? `${no}-${locale()}.${format}`;
      await download(cli, `annual-review.${format}`, { no }, file);
      cli.printResult({ no, format, lang: locale(), file }, reportSaved);
    });
  command('accept')
    .addOption(integer('--option <n>'))
    .action((no, body) => cli.print(intake.post('/v1/annual-reviews/{no}/accept', { no, body }), sheet));
  command('decline')
    .option('--reason <text>')
    .action(async (no, { reason }) =>
      cli.print(
        intake.post('/v1/annual-reviews/{no}/decline', {
          no,
          body: { reason: await requireReason(cli, reason) },
        }),
        sheet,
      ),
    );
  command('draft').action(async (no) => {
    const { stringify } = await import('yaml');
    await cli.print(intake.get('/v1/annual-reviews/{no}/draft', { no }), ({ file }) =>
      stringify(file, { aliasDuplicateObjects: false }).trimEnd(),
    );
  });
};
