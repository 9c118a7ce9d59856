import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale } from '@perennial/cli-kit/language';
import { integer, pagedCommand } from '@perennial/cli-kit/options/common';
import { joined } from '@perennial/cli-kit/output/format';
import type { CustomerLoss, Renewal } from '@perennial/client/client';
import { renewalLines, renewalMessages } from './messages.ts';

const renewalText = (renewal: Renewal): string =>
  joined('  ', renewal.no, renewal.contract, ...renewalLines(renewal, locale()));

const lossText = ({ isLost }: CustomerLoss): string => renewalMessages(locale())(isLost ? 'lost' : 'notLost');

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('renewal');
  const command = (name: string) => parent.command(name).argument('<contract>');
  for (const name of ['offer', 'record'])
    command(name)
      .addOption(integer('--fee <minor-units>').makeOptionMandatory())
      .option('--from <date>')
      .option('--to <date>')
      .option('--title <text>')
      .action((id, terms) => {
        const body = { ...terms, onPaper: name === 'record' };
        return cli.print(intake.post('/v1/contracts/{id}/renewal', { id, body }), renewalText);
      });
  command('withdraw').action((id) =>
    cli.print(intake.post('/v1/contracts/{id}/renewal/withdraw', { id }), ({ latest }) =>
      latest ? renewalText(latest) : renewalMessages(locale())('state.withdrawn'),
    ),
  );
  command('request').action((id) =>
    cli.print(intake.post('/v1/contracts/{id}/renewal/request', { id }), renewalText),
  );
  pagedCommand(parent, 'list')
    .option('--contract <id>')
    .action((query) =>
      cli.printPage(intake.get('/v1/renewals', { query }), (items) => items.map(renewalText).join('\n')),
    );
  parent
    .command('lost')
    .argument('<customer>')
    .option('--note <text>')
    .option('--undo')
    .action((id, { note, undo }) =>
      cli.print(
        undo
          ? intake.post('/v1/customers/{id}/loss/remove', { id })
          : intake.post('/v1/customers/{id}/loss', { id, body: { note } }),
        lossText,
      ),
    );
};
