import { searchKinds } from '@perennial/domain/search/rules';
import type { AddCommands } from '../../cli.ts';
import { t } from '../../language.ts';
import { choice, integer } from '../../options/common.ts';
import { table } from '../../output/table.ts';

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
