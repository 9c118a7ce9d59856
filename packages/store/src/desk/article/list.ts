/** Lists articles, most recently changed first. */

import { isWithin, platformVersion } from '@perennial/domain/delivery/release/versions';
import { type Article, currentOf, needsReview, stateOf } from '@perennial/domain/desk/article/rules';
import type { ArticleQuery } from '@perennial/domain/desk/article/schema';
import { todayAt } from '@perennial/domain/desk/article/steps';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { pageOf, pairCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import type { ArticleRows } from './row.ts';

/** A customer's user reads only what is published for customers. */
export const readable = ({ tenant, customer }: Scope): object => ({
  tenant,
  ...(customer !== undefined && { 'article.published.content.visibility': 'public' }),
});

/** An empty list of modules or roles means all of them. */
const covers = (values: readonly string[], wanted: string | undefined): boolean =>
  wanted === undefined || values.length === 0 || values.includes(wanted);

const matches = (article: Article, query: ArticleQuery, today: string): boolean => {
  const { modules, roles, versions, language, visibility } = currentOf(article).content;
  const state = stateOf(article);
  const isPending = query.state !== 'withdrawn' && query.state === article.latest.state;
  const version = platformVersion(query.version ?? '');
  return (
    (query.state === undefined ? state !== 'withdrawn' : query.state === state || isPending) &&
    covers(modules, query.module) &&
    covers(roles, query.role) &&
    (versions === undefined ||
      query.version === undefined ||
      (version !== undefined && isWithin(version, versions))) &&
    (query.language ?? language) === language &&
    (query.visibility ?? visibility) === visibility &&
    (query.release === undefined || article.releases.includes(query.release)) &&
    (query.needsReview === undefined || needsReview(article, today))
  );
};

/** Without their bodies. Version ranges cannot be queried, so the filters run here; a vendor has few articles. */
export const listArticles = async (
  { rows, now }: StoreContext,
  scope: Scope,
  query: ArticleQuery,
): Promise<Page<Article>> => {
  const after = pairCursor(query.cursor);
  const at = 'article.updatedAt';
  const found = rows.articles
    .find({
      ...readable(scope),
      ...(after && { $or: [{ [at]: { $lt: after[0] } }, { [at]: after[0], _id: { $lt: after[1] } }] }),
    })
    .sort({ [at]: -1, _id: -1 })
    .project<ArticleRows['articles']>({
      'article.latest.content.body': 0,
      'article.published.content.body': 0,
    });
  // Filters must not reveal drafts or flags to a customer.
  const wanted =
    scope.customer === undefined
      ? query
      : { ...query, state: undefined, release: undefined, needsReview: undefined };
  const today = todayAt(now());
  const kept: ArticleRows['articles'][] = [];
  for await (const row of found) {
    if (matches(row.article, wanted, today)) kept.push(row);
    if (kept.length > query.limit) break;
  }
  return pageOf(
    kept,
    query.limit,
    ({ article }) => article,
    ({ article, _id }) => [article.updatedAt, _id],
  );
};
