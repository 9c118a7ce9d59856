import type { AddCommands } from '@perennial/cli-kit/cli';
import { t } from '@perennial/cli-kit/language';
import { choice, integer } from '@perennial/cli-kit/options/common';
import { table } from '@perennial/cli-kit/output/table';
import { searchKinds } from '@perennial/domain/platform/search/rules';

export const addSearch: AddCommands = (program, cli) => {
  program
    .command('search')
    .argument('<words...>')
    .addOption(choice('--kind <kind>', searchKinds))
    .addOption(integer('--limit <n>'))
    .action(async (words, options) => {
      const reply = await cli.intake.get('/v1/search', { query: { q: words.join(' '), ...options } });
      await cli.print(
        reply,
        ({ items }) =>
          table(items.map(({ no, title, snippet }) => ({ no, title, match: snippet }))) || t('search.empty'),
      );
      if (reply.body.indexing) cli.note(t('search.indexing'));
    });
};
