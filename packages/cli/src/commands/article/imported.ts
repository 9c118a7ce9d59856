import type { Cli } from '@perennial/cli-kit/cli';
import { allPages } from '@perennial/cli-kit/http/api';
import type { ArticleSummary } from '@perennial/client/client';

/** Every article that came from a file, by its `source.path`. Withdrawn ones count, so that no import revives them. */
export const importedArticles = async (cli: Cli): Promise<Map<string, ArticleSummary>> => {
  const list = (state?: 'withdrawn'): Promise<ArticleSummary[]> =>
    allPages((cursor) => cli.intake.get('/v1/articles', { query: { state, cursor, limit: 200 } }));
  const all = [...(await list('withdrawn')), ...(await list())];
  return new Map(all.flatMap((article) => (article.source ? [[article.source.path, article]] : [])));
};
