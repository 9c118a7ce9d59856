import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import type { OutsideWork } from '@perennial/client/client';
import { categories, categoryName } from './categories.ts';

const workText = ({ no, on, category, title }: OutsideWork): string =>
  [no, on, categoryName(category, locale()), title].join('  ');

export const commands: AddCommands = (program, cli) => {
  const { intake } = cli;
  const parent = program.command('outside-work');
  const command = (name: string) => parent.command(name).argument('<contract>');
  command('add')
    .requiredOption('--title <text>')
    .requiredOption('--on <date>')
    .addOption(choice('--category <category>', categories))
    .action((id, body) => cli.print(intake.post('/v1/contracts/{id}/outside-work', { id, body }), workText));
  command('list').action((id) =>
    cli.printPage(intake.get('/v1/contracts/{id}/outside-work', { id }), (items) =>
      items.map(workText).join('\n'),
    ),
  );
  command('remove')
    .argument('<no>')
    .action((id, no) =>
      cli.print(intake.post('/v1/contracts/{id}/outside-work/remove', { id, body: { no } }), workText),
    );
};
