import { InvalidArgumentError } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { usage } from '@perennial/cli-kit/failure';
import { t } from '@perennial/cli-kit/language';
import { pagedCommand, parsed } from '@perennial/cli-kit/options/common';
import { withRequiredReason } from '@perennial/cli-kit/options/reason';
import { creditCommands, creditStates } from '@perennial/domain/contracts/credit/rules';
import { creditSheet, creditsTable } from './render.ts';

const states = (text: string): string => {
  if (text.split(',').every((given) => creditStates.some((state) => state === given))) return text;
  throw new InvalidArgumentError(t('credit.stateFormat', { states: creditStates.join(', ') }));
};

/** Checks the form only: the calendar library would slow down every command's start, and intake checks the dates. */
const periodForm = /^20\d{2}(-(Q[1-4]|0[1-9]|1[0-2])|-\d{2}-\d{2}\.\.20\d{2}-\d{2}-\d{2})?$/;

const period = (text: string): string => {
  if (periodForm.test(text)) return text;
  throw new InvalidArgumentError(t('credit.periodFormat'));
};

export const addCredits: AddCommands = (program, cli) => {
  const { intake } = cli;
  const credit = program.command('credit');

  pagedCommand(credit, 'list')
    .option('--contract <id>')
    .addOption(parsed('--period <period>', period))
    .addOption(parsed('--state <state>', states))
    .action((query) => cli.printPage(intake.get('/v1/credits', { query }), creditsTable));

  credit
    .command('show')
    .argument('<id>')
    .action((id) => cli.print(intake.get('/v1/credits/{id}', { id }), creditSheet));

  for (const name of creditCommands) {
    const command = credit.command(name).argument('<id>').option('--reason <text>');
    const decide = async (id: string, options: { reason?: string; invoice?: string; nextFee?: true }) => {
      const body = await withRequiredReason(cli, options);
      await cli.print(intake.post(`/v1/credits/{id}/${name}`, { id, body }), creditSheet);
    };
    if (name !== 'apply' && name !== 'reverse') command.action(decide);
    else
      command
        .option('--invoice <no>')
        .option('--next-fee')
        .action((id, options) => {
          if ((options.invoice === undefined) === (options.nextFee === undefined))
            throw usage(t('usage.eitherOr', { name: '--invoice NO', other: '--next-fee' }));
          return decide(id, options);
        });
  }
};
