import type { AddCommands } from '@perennial/cli-kit/cli';
import { attach } from '@perennial/cli-kit/files/attach';
import { locale } from '@perennial/cli-kit/language';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { joined } from '@perennial/cli-kit/output/format';
import type { AmendmentAcknowledgement, ContractPaper } from '@perennial/client/client';
import { amendmentMessages } from './messages.ts';

const amendmentsText = (items: AmendmentAcknowledgement[]): string =>
  items
    .map(({ version, state, approval }) =>
      joined('  ', amendmentMessages(locale())(`state.${state}`, { version }), approval),
    )
    .join('\n');

const paperText = ({ no, name, version }: ContractPaper): string =>
  `${no}  ${amendmentMessages(locale())('ofVersion', { name, version })}`;

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const [amendment, paper] = [program.command('amendment'), program.command('paper')];
  amendment
    .command('list')
    .argument('<contract>')
    .action((id) => cli.printPage(intake.get('/v1/contracts/{id}/amendments', { id }), amendmentsText));
  amendment
    .command('request')
    .argument('<contract>')
    .argument('<version>')
    .action((id, version) => {
      const body = { version: Number(version) };
      return cli.printPage(
        intake.post('/v1/contracts/{id}/amendments/request', { id, body }),
        amendmentsText,
      );
    });
  paper
    .command('list')
    .argument('<contract>')
    .action((id) =>
      cli.printPage(intake.get('/v1/contracts/{id}/papers', { id }), (items) =>
        items.map(paperText).join('\n'),
      ),
    );
  paper
    .command('add')
    .argument('<contract>')
    .argument('<file>')
    .action(async (id, file) => {
      const { sha256 } = (await attach(cli, file)).body;
      await cli.print(intake.post('/v1/contracts/{id}/papers', { id, body: { sha256 } }), paperText);
    });
  paper
    .command('remove')
    .argument('<contract>')
    .argument('<paper>')
    .option('--reason <text>')
    .action(async (id, no, { reason }) => {
      const body = { no, reason: await requireReason(cli, reason) };
      await cli.print(intake.post('/v1/contracts/{id}/papers/remove', { id, body }), paperText);
    });
};
