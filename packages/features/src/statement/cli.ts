import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { formatOf, reportFormats, reportSaved } from '@perennial/cli-kit/files/write';
import { download } from '@perennial/cli-kit/http/reporting';
import { locale, t } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatMoney, paragraphs } from '@perennial/cli-kit/output/format';
import { facts, grid } from '@perennial/cli-kit/output/table';
import type { AccountStatement, Payment } from '@perennial/client/client';
import { accountMessages } from './messages.ts';
import { accountHeadings, accountRows } from './report/lines.ts';

const formats = [...reportFormats, 'xlsx'] as const;

const sheet = (statement: AccountStatement): string => {
  const { no, contract, period, state, approval, currency } = statement;
  const rows = accountRows(statement, locale()).map(({ date, item, about = '', amount, balance }) => [
    date,
    item,
    about,
    formatMoney(amount, currency),
    formatMoney(balance, currency),
  ]);
  return paragraphs(
    facts({
      no,
      contract,
      period: period.name,
      state: accountMessages(locale())(`state.${state}`),
      approval,
    }),
    grid(accountHeadings(locale()), rows),
  );
};

const paymentText = ({ no, paidOn, amount, currency, reference, reversedOn }: Payment): string =>
  [
    no,
    paidOn,
    formatMoney(amount, currency),
    reference,
    reversedOn && accountMessages(locale())('reversed', { date: reversedOn }),
  ]
    .filter(Boolean)
    .join('  ');

const minorUnits = (text: string): number => {
  if (/^-?\d+$/.test(text)) return Number(text);
  throw new InvalidArgumentError(t('statement.amountFormat'));
};

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('statement');
  const command = (name: string) => parent.command(name).argument('<contract>');
  command('show')
    .option('--period <period>')
    .action((id, query) => cli.print(intake.get('/v1/contracts/{id}/statement', { id, query }), sheet));
  command('export')
    .option('--period <period>')
    .addOption(choice('--format <format>', formats))
    .option('--out <file>')
    .action(async (contract, { period, ...options }) => {
      const format = formatOf(options, formats);
      const file = options.out ?? `${[contract, 'statement', period].filter(Boolean).join('-')}.${format}`;
      await download(cli, `statement.${format}`, { contract, ...(period && { period }) }, file);
      cli.printResult({ contract, period, format, file }, reportSaved);
    });
  command('submit')
    .requiredOption('--period <period>')
    .action((id, body) => cli.print(intake.post('/v1/contracts/{id}/statement', { id, body }), sheet));
  command('payments').action((id) =>
    cli.printPage(intake.get('/v1/contracts/{id}/payments', { id }), (items) =>
      items.map(paymentText).join('\n'),
    ),
  );
  command('record-payment')
    .requiredOption('--amount <minor-units>', '', minorUnits)
    .requiredOption('--paid-on <date>')
    .requiredOption('--reference <text>')
    .action((id, body) => cli.print(intake.post('/v1/contracts/{id}/payments', { id, body }), paymentText));
  command('reverse-payment')
    .argument('<payment>')
    .option('--reason <text>')
    .action(async (id, no, { reason }) => {
      const body = { no, reason: await requireReason(cli, reason) };
      await cli.print(intake.post('/v1/contracts/{id}/payments/reverse', { id, body }), paymentText);
    });
};
