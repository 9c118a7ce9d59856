import type { AddCommands } from '@perennial/cli-kit/cli';
import { importCommand } from '@perennial/cli-kit/files/read';
import { choice } from '@perennial/cli-kit/options/common';
import { addArticleImport } from '../article/index.ts';
import { addWithdrawal } from './withdraw.ts';

export const addTicketImport: AddCommands = (program, cli) => {
  const parent = program.command('import');
  importCommand(parent, 'tickets')
    .argument('<file>')
    .option('--dry-run')
    .option('--map <file>')
    .option('--source <name>')
    .option('--customer <id>')
    .option('--site <id>')
    .option('--module <id>')
    .option('--time-zone <zone>')
    .option('--attachments <dir>')
    .option('--sheet <name>')
    .addOption(choice('--format <format>', ['ndjson', 'csv', 'xlsx', 'jira']))
    // The readers are loaded on demand, so that every other command starts faster.
    .action(async (file, options) => (await import('./import.ts')).importTickets(cli, file, options));

  addArticleImport(parent, cli);
  addWithdrawal(parent, cli);

  program
    .command('export')
    .command('tickets')
    .option('--out <file>')
    .action(async ({ out }) => (await import('./export.ts')).exportTickets(cli, out));
};
