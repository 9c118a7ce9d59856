/** Options that several commands share. Their descriptions come from the help catalogue. */

import { type Command, Option } from '@commander-js/extra-typings';
import { rollbackParties } from '@perennial/domain/contracts/entitlement/rules';
import { dayAt } from '@perennial/domain/time/china';
import type { Cli } from '../cli.ts';
import { instant, wholeNumber } from './parse.ts';

export const choice = <Flags extends string, const Choices extends readonly string[]>(
  flags: Flags,
  choices: Choices,
) => new Option(flags).choices(choices);

export const parsed = <Flags extends string, Value>(flags: Flags, parse: (text: string) => Value) =>
  new Option(flags).argParser(parse);

export const integer = <Flags extends string>(flags: Flags) => parsed(flags, wholeNumber);

export const time = <Flags extends string>(flags: Flags, cli: Cli) =>
  parsed(flags, (text) => instant(text, cli.now()));

export const causedBy = () => choice('--caused-by <party>', rollbackParties);

/** A subcommand that prints one page of a list. */
export const pagedCommand = (parent: Command, name: string) =>
  parent.command(name).addOption(integer('--limit <n>')).option('--cursor <cursor>');

/** By the date in China, and without the calendar library, which would slow down every command's start. */
const quarterBefore = (at: number): string => {
  const today = new Date(dayAt(at));
  const [year, quarter] = [today.getUTCFullYear(), Math.floor(today.getUTCMonth() / 3)];
  return quarter === 0 ? `${year - 1}-Q4` : `${year}-Q${quarter}`;
};

export const reportPeriod = (cli: Cli) =>
  parsed('--period <period>', (text) =>
    text === 'last-quarter' ? quarterBefore(cli.now()) : text,
  ).makeOptionMandatory();

const lastQuarterOf = async (cli: Cli, id: string): Promise<string> => {
  const { lastEndedPeriod } = await import('@perennial/domain/contracts/contract/periods');
  const { body: contract } = await cli.intake.get('/v1/contracts/{id}', { id });
  // A contract's first quarter has none before it.
  return lastEndedPeriod(contract, 'quarter', cli.now())?.name ?? quarterBefore(cli.now());
};

/** A subcommand about one contract in one period. `last-quarter` is that contract's own. */
export const periodCommand = (parent: Command, name: string, cli: Cli) =>
  parent
    .command(name)
    .requiredOption('--contract <id>')
    .requiredOption('--period <period>')
    .hook('preAction', async (command) => {
      const { contract, period } = command.opts();
      if (period === 'last-quarter') command.setOptionValue('period', await lastQuarterOf(cli, contract));
    });
