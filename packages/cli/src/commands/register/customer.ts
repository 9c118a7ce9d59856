import { Option } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { grid, heading } from '@perennial/cli-kit/output/table';
import { createdText } from './rows.ts';

export const addCustomers: AddCommands = (program, cli) => {
  program
    .command('customer')
    .command('add')
    .option('--id <id>')
    .option('--name <name>')
    .option('--site <id>')
    .option('--site-name <name>')
    .option('--time-zone <zone>')
    .option('--locale <locale>')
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
