import type { AddCommands } from '@perennial/cli-kit/cli';
import { formatOf, reportFormats, reportSaved } from '@perennial/cli-kit/files/write';
import { download } from '@perennial/cli-kit/http/reporting';
import { locale } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { addMoneyCommands, minorUnits } from './cli/money.ts';
import { accountText, enteredText, entriesText, receivablesText, recordedText, sheet } from './cli/render.ts';
import { accountMessages } from './messages.ts';

const formats = [...reportFormats, 'xlsx'] as const;

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('statement');
  const command = (name: string) => parent.command(name).argument('<contract>');
  addMoneyCommands(parent, cli);
  command('show')
    .option('--period <period>')
    .option('--currency <code>')
    .action((id, query) => cli.print(intake.get('/v1/contracts/{id}/statement', { id, query }), sheet));
  command('export')
    .option('--period <period>')
    .option('--currency <code>')
    .addOption(choice('--format <format>', formats))
    .option('--out <file>')
    .action(async (contract, { period, currency, ...options }) => {
      const format = formatOf(options, formats);
      const file = options.out ?? `${[contract, 'statement', period].filter(Boolean).join('-')}.${format}`;
      await download(
        cli,
        `statement.${format}`,
        { contract, ...(period && { period }), ...(currency && { currency }) },
        file,
      );
      cli.printResult({ contract, period, format, file }, reportSaved);
    });
  command('submit')
    .requiredOption('--period <period>')
    .option('--currency <code>')
    .action(async (id, body) => {
      const submitted = intake.post('/v1/contracts/{id}/statement', { id, body });
      await cli.print(submitted, sheet);
      if ((await submitted).body.hasNoSigner && !cli.flags.json)
        cli.note(accountMessages(locale())('noSigner'));
    });
  command('payments').action((id) =>
    cli.printPage(intake.get('/v1/contracts/{id}/payments', { id }), (items) =>
      items.map(enteredText).join('\n'),
    ),
  );
  command('record-payment')
    .requiredOption('--amount <minor-units>', '', minorUnits)
    .requiredOption('--paid-on <date>')
    .requiredOption('--reference <text>')
    .option('--currency <code>')
    .option('--separate')
    .action((id, body) => cli.print(intake.post('/v1/contracts/{id}/payments', { id, body }), recordedText));
  command('reverse-payment')
    .argument('<payment>')
    .option('--reason <text>')
    .action(async (id, no, { reason }) => {
      const body = { no, reason: await requireReason(cli, reason) };
      await cli.print(intake.post('/v1/contracts/{id}/payments/reverse', { id, body }), enteredText);
    });
  command('items').action((id) =>
    cli.printPage(intake.get('/v1/contracts/{id}/account-items', { id }), (items) =>
      items.map(enteredText).join('\n'),
    ),
  );
  command('record-item')
    .addOption(choice('--kind <kind>', ['charge', 'discount', 'invoice'] as const).makeOptionMandatory())
    .requiredOption('--amount <minor-units>', '', minorUnits)
    .requiredOption('--date <date>')
    .option('--due-on <date>')
    .requiredOption('--reference <text>')
    .option('--separate')
    .action((id, body) =>
      cli.print(intake.post('/v1/contracts/{id}/account-items', { id, body }), recordedText),
    );
  command('reverse-item')
    .argument('<item>')
    .option('--reason <text>')
    .action(async (id, no, { reason }) => {
      const body = { no, reason: await requireReason(cli, reason) };
      await cli.print(intake.post('/v1/contracts/{id}/account-items/reverse', { id, body }), enteredText);
    });
  command('confirm-debt').action((id) =>
    cli.print(intake.post('/v1/contracts/{id}/confirm-debt', { id }), accountText),
  );
  parent
    .command('balance')
    .argument('<customer>')
    .action((id) => cli.print(intake.get('/v1/customers/{id}/account', { id }), accountText));
  parent
    .command('ledger')
    .argument('<customer>')
    .action((id) => cli.printPage(intake.get('/v1/customers/{id}/ledger', { id }), entriesText));
  parent
    .command('receivables')
    .option('--out <file>')
    .action(async ({ out }) => {
      if (out) await download(cli, 'receivables.xlsx', {}, out);
      await cli.print(intake.get('/v1/receivables'), receivablesText);
    });
};
