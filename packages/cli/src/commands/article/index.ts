import type { AddCommands } from '@perennial/cli-kit/cli';
import { choice } from '@perennial/cli-kit/options/common';
import { visibilities } from '@perennial/domain/desk/article/rules';

/** The converters are loaded on demand, so that every other command starts faster. */
export const addArticleImport: AddCommands = (parent, cli) => {
  parent
    .command('articles')
    .argument('<folder>')
    .addOption(choice('--visibility <visibility>', visibilities))
    .option('--submit')
    .option('--source <name>')
    .option('--encoding <name>')
    .action(async (folder, options) => (await import('./import.ts')).importArticles(cli, folder, options));
};

export const addArticles: AddCommands = (program, cli) => {
  program
    .command('article')
    .command('publish')
    .requiredOption('--source <name>')
    .action(async ({ source }) => (await import('./publish.ts')).publishArticles(cli, source));
};
