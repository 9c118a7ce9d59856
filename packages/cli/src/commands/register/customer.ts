import { Option } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale } from '@perennial/cli-kit/language';
import { choice } from '@perennial/cli-kit/options/common';
import { grid, heading } from '@perennial/cli-kit/output/table';
import { workbookTemplate } from '@perennial/messages/customers/onboarding';
import { addHeldCustomers } from './held.ts';
import { importRegister, registerImportCommand } from './import.ts';
import { createdText } from './rows.ts';

export const addCustomers: AddCommands = (program, cli) => {
  const parent = program.command('customer');
  addHeldCustomers(parent, cli);

  registerImportCommand(parent)
    .argument('<file>')
    .action((file, options) => importRegister(cli, 'customers', file, { ...options, workbook: true }));

  parent.command('template').action(() => cli.out(workbookTemplate(locale(), cli.now())));

  parent
    .command('add')
    .option('--id <id>')
    .option('--name <name>')
    .option('--site <id>')
    .option('--site-name <name>')
    .option('--time-zone <zone>')
    .option('--locale <locale>')
    .option('--owner-name <name>')
    .option('--owner-email <address>')
    .option('--plan <plan>')
    .option('--from <date>')
    .option('--to <date>')
    .option('--fee <amount>')
    .addOption(choice('--extra-day <answer>', ['drop', 'keep']))
    .addOption(new Option('--reason <text>').default('New customer'))
    .action(async (options) => {
      const { createCustomer } = await import('./create-customer.ts');
      cli.printResult(await createCustomer(cli, options), ({ customer, site, contract }) =>
        grid(
          [],
          [
            [heading('customer'), customer.id, createdText(customer.created)],
            [heading('site'), site.id, createdText(site.created)],
            [
              heading('contract'),
              `${contract.id} (${contract.from} – ${contract.to})`,
              createdText(contract.created),
            ],
          ],
        ),
      );
    });
};
