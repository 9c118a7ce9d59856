/** A customer's payments, prices, and the vendor's bank account. */
import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale, t } from '@perennial/cli-kit/language';
import type { Payee } from '@perennial/client/client';
import { accountMessages, priceText } from '../messages.ts';
import type { Share } from '../model.ts';
import { payeeLines } from '../report/lines.ts';
import { enteredText, recordedText } from './render.ts';

export const minorUnits = (text: string): number => {
  if (/^-?\d+$/.test(text)) return Number(text);
  throw new InvalidArgumentError(t('statement.amountFormat'));
};

const addShare = (text: string, earlier: Share[] = []): Share[] => {
  const [, contract, amount] = /^(.+)=(.+)$/.exec(text) ?? [];
  if (!contract || !amount) throw new InvalidArgumentError(accountMessages(locale())('shareFormat'));
  return [...earlier, { contract, amount: minorUnits(amount) }];
};

const payeeText = (payee: Payee): string =>
  payeeLines(payee, locale()).join('\n') || accountMessages(locale())('noBankDetails');

export const addMoneyCommands: AddCommands = (parent, cli) => {
  const { intake } = cli;
  const command = (name: string) => parent.command(name).argument('<customer>');
  command('receive')
    .requiredOption('--amount <minor-units>', '', minorUnits)
    .requiredOption('--paid-on <date>')
    .option('--reference <text>')
    .option('--currency <code>')
    .option('--to <contract=amount>', '', addShare)
    .option('--separate')
    .action((id, { to, ...body }) =>
      cli.print(
        intake.post('/v1/customers/{id}/payments', { id, body: { ...body, allocation: to } }),
        recordedText,
      ),
    );
  command('received').action((id) =>
    cli.printPage(intake.get('/v1/customers/{id}/payments', { id }), (items) =>
      items.map(enteredText).join('\n'),
    ),
  );
  command('allocate')
    .argument('<payment>')
    .option('--to <contract=amount>', '', addShare)
    .action((id, no, { to = [] }) =>
      cli.print(
        intake.post('/v1/customers/{id}/payments/allocate', { id, body: { no, allocation: to } }),
        enteredText,
      ),
    );
  parent
    .command('price')
    .argument('<work>')
    .requiredOption('--amount <minor-units>', '', minorUnits)
    .action((no, { amount }) => {
      const body = { price: amount };
      const trainings = no.startsWith('HT-') ? 'held-trainings' : 'training-sessions';
      const priced = /-V\d+$/.test(no)
        ? intake.post('/v1/visits/{id}/price', { id: no, body })
        : intake.post(`/v1/${trainings}/{no}/price`, { no, body });
      return cli.print(priced, (price) => priceText(price, locale()));
    });
  parent.command('payee').action(() => cli.print(intake.get('/v1/payee'), payeeText));
  parent
    .command('set-payee')
    .requiredOption('--account-name <text>')
    .requiredOption('--bank <text>')
    .requiredOption('--account <number>')
    .option('--tax-number <number>')
    .action(async (given) => {
      const { taxNumber } = (await intake.get('/v1/payee')).body;
      await cli.print(intake.post('/v1/payee', { body: { taxNumber, ...given } }), payeeText);
    });
};
