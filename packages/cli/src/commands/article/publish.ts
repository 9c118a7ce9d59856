/** Publishes a folder's articles that are in review. The API applies the review rules to each. */
import type { Cli } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import { importedArticles } from './imported.ts';
import { t } from './messages.ts';
import { failed, printResults, type Result } from './results.ts';

const publish = async (cli: Cli, file: string, no: string): Promise<Result> => {
  const { editorial } = (await cli.intake.get('/v1/articles/{no}', { no })).body;
  if (editorial?.latest.state !== 'in-review')
    return { file, no, outcome: 'skipped', notes: [t('article.notInReview')] };
  const { rev, findings, latest } = editorial;
  // Personal details are accepted one article at a time, by somebody who has seen them.
  if (latest.content.visibility === 'public' && findings.length > 0)
    throw failure(t('article.hasFindings', { details: findings.map(({ text }) => text).join(', ') }));
  await cli.intake.post('/v1/articles/{no}/publish', { no, body: { rev } });
  return { file, no, outcome: 'published', notes: [] };
};

export const publishArticles = async (cli: Cli, source: string): Promise<void> => {
  const prefix = `${source.normalize()}/`;
  const articles = [...(await importedArticles(cli))].filter(([path]) => path.startsWith(prefix));
  if (articles.length === 0) throw failure(t('article.unknownSource', { source }));
  const results: Result[] = [];
  for (const [path, { no, pending }] of articles.toReversed()) {
    const file = path.slice(prefix.length);
    if (pending) results.push(await publish(cli, file, no).catch((error) => failed(cli, file, error, no)));
  }
  printResults(cli, results);
};
